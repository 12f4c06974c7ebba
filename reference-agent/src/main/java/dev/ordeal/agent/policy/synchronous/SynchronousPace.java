package dev.ordeal.agent.policy.synchronous;

import dev.ordeal.agent.policy.model.Observation;
import java.time.Duration;
import java.util.Optional;

/**
 * How soon the leader's next cycle is due while the synchronous state is incomplete. Until the key
 * {@code sync} contains a standby no member may take over, and no event tells the agent that a
 * standby has connected or caught up, or that new names have taken effect. Pure.
 */
public final class SynchronousPace {
  /** Standbys connect to a new leader within seconds; after that the pace is slower. */
  private static final Duration ARRIVAL = Duration.ofSeconds(10);

  private static final Duration SOON = Duration.ofMillis(100);
  private static final Duration CALM = Duration.ofMillis(350);

  private SynchronousPace() {}

  /**
   * The longest time to the next cycle; empty if the state is complete or this node is not the
   * leader.
   */
  public static Optional<Duration> of(Observation seen) {
    if (!seen.isNamedLeader() || !seen.settings().isSynchronous()) {
      return Optional.empty();
    }
    if (seen.memory().synchronous().pending(seen.server()).isPresent()) {
      return Optional.of(SOON);
    }
    boolean lately =
        seen.server().isPrimary()
            && seen.memory()
                .synchronous()
                .namesSince()
                .filter(since -> seen.now().since(since).compareTo(ARRIVAL) < 0)
                .isPresent();
    if ((lately && isShort(seen))
        || ExpectedStandbys.delayCheckpoint(seen)
        || ExpectedStandbys.areAwaited(seen)) {
      return Optional.of(SOON);
    }
    return isAgreed(seen) ? Optional.empty() : Optional.of(lately ? SOON : CALM);
  }

  /** Whether the key describes exactly the standbys that commits wait for. */
  private static boolean isAgreed(Observation seen) {
    Quorum now = SynchronousPlanner.present(seen);
    return now.voters().equals(now.names())
        && now.quorum() == Math.max(0, now.names().size() - now.count());
  }

  /**
   * Whether the key could contain more standbys. Once it has as many as commits need, only those
   * count that have connected: the member key of a dead leader remains for a whole lease after a
   * fast failover.
   */
  private static boolean isShort(Observation seen) {
    boolean hasEnough =
        seen.store().sync().standbys().size()
            >= Math.max(1, seen.settings().synchronous().nodeCount());
    long possible =
        seen.store().membersBut(seen.me()).stream()
            .filter(member -> member.isRunning() && !member.tags().noSync())
            .filter(member ->
                !hasEnough
                    || (!member.tags().noFailover()
                        && seen.server().replication().standbys().stream()
                            .anyMatch(standby -> standby.isOf(member.name()))))
            .count();
    long wanted =
        seen.settings().isQuorum()
            ? possible
            : Math.min(possible, Math.max(1, seen.settings().synchronous().nodeCount()));
    return seen.store().sync().standbys().size() < wanted;
  }
}
