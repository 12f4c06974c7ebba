package dev.ordeal.simulation.zookeeper;

import java.time.Duration;
import java.util.function.Consumer;

/**
 * The role of a simulated ZooKeeper member, leader or follower, in which it serves its clients. No
 * callback runs after the role has ended.
 */
interface EnsembleRole {
  /** Whether the member has caught up with the leader and accepts clients. */
  boolean serves();

  /** Notes that the client of a session is alive. */
  void touch(long session, Duration timeout);

  /** {@code answer} runs once this member has applied the transaction. */
  void submit(LoggedTransaction transaction, Consumer<Response> answer);

  /**
   * Has the leader touch a session and give it to this member; {@code valid} gets whether it is
   * live. No majority is asked.
   */
  void revalidate(long session, Duration timeout, Consumer<Boolean> valid);

  /** Runs {@code then} once this member has what the leader has applied. No majority is asked. */
  void sync(Runnable then);

  /** Closes the connections to other members. */
  void end();
}
