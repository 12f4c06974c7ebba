package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.Ballot;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;

/**
 * Closes the ballot that follows the end of the leader's server, while the cycle is busy starting
 * it again. Closing is always safe. Later ballots are left to the cycle, so that one which hangs
 * does not prevent a fast failover.
 */
final class BallotAfterCrash {
  /** The standbys wait at least as long before they open another. */
  private static final Duration AFTER_END = Duration.ofSeconds(1);

  private final AgentParts parts;
  private final CycleChannel cycle;
  private final TaskGroup group;
  private final Mailbox<Boolean> changes;
  private volatile Moment until;

  BallotAfterCrash(AgentParts parts, CycleChannel cycle, TaskGroup group) {
    this.parts = parts;
    this.cycle = cycle;
    this.group = group;
    this.changes = parts.world().mailbox();
    this.until = parts.world().monotonic();
  }

  void start() {
    group.spawn("close a ballot after a crash", this::run);
  }

  void serverEnded() {
    if (cycle.store().isLeader(parts.identity().name())) {
      until = parts.world().monotonic().plus(AFTER_END);
    }
  }

  void storeChanged(String key) {
    if (key.equals(Ballot.KEY) && parts.world().monotonic().isBefore(until)) {
      changes.put(true);
    }
  }

  private void run() {
    while (true) {
      changes.take(Duration.ofDays(1)).ifPresent(_ -> close());
    }
  }

  private void close() {
    try {
      StoreView store = parts.dcs().read();
      if (store.isLeader(parts.identity().name()) && store.ballot().isPresent()) {
        parts.log().info("closing the ballot: this leader is alive [ballot-closed]");
        parts.dcs().closeBallot(store.ballot().get());
      }
    } catch (PortFailure e) {
      parts.log().warning(e.getMessage());
    }
  }
}
