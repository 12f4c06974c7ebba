package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.ClusterRecord;
import dev.ordeal.agent.policy.model.Impairment;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.PeerAnswer;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/** The REST API's interface to the agent. Safe for use from several tasks. */
public interface Requests {
  /** The last published snapshot. */
  NodeSnapshot snapshot();

  /** The newest state of the cluster that this node knows. */
  ClusterRecord record();

  /**
   * The next snapshot after {@code known}; {@code known} if none is published within {@code limit}.
   */
  NodeSnapshot snapshotAfter(NodeSnapshot known, Duration limit);

  /**
   * The member keys' values by name, as last read from the store: {@code GET /cluster} passes on
   * fields that no rule reads ({@code receive_lsn}, {@code pending_restart}, {@code
   * scheduled_restart}).
   */
  Map<String, Map<String, Object>> memberValues();

  /** The server's latest status, which requests share; empty if it does not answer. */
  Optional<ServerStatus> serverStatus();

  /**
   * The server's status as of this call or later; empty if it does not answer. An election needs
   * this: an earlier WAL position may lack commits that the server has confirmed since.
   */
  Optional<ServerStatus> currentServerStatus();

  /** What is wrong with the server now; a replica's snapshot may be {@code loop_wait} old. */
  Optional<Impairment> impairment();

  /** Starts the next cycle at once. */
  void wake();

  /** Reloads the agent's configuration files and the server's, changed or not. */
  void reload();

  /**
   * Restarts the server now and waits for the result.
   *
   * @param timeout instead of {@code primary_start_timeout}
   */
  Outcome restart(Map<String, Object> filters, Optional<Duration> timeout);

  /**
   * Restarts the server later, and returns once the member key shows it; false if another restart
   * is scheduled already.
   */
  boolean scheduleRestart(Instant when, Map<String, Object> filters);

  /** Cancels the scheduled restart, in the member key too; false if there is none. */
  boolean cancelScheduledRestart();

  /** Requests a new copy of this node's data directory. */
  Outcome reinitialize(boolean force, boolean fromLeader);

  /** Handles a leader's announcement that it is still the leader without the store. */
  Outcome failsafe(Map<String, Object> leader);

  /** Asks agents for their state in parallel; the agent itself may be among them. */
  Map<String, PeerAnswer> askPeers(Collection<Member> members, Duration limit);

  /**
   * The result of a request.
   *
   * @param done whether it was carried out or has begun
   * @param text the response, in Patroni's wording
   */
  record Outcome(boolean done, String text) {}
}
