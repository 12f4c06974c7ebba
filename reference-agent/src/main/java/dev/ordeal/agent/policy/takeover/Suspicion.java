package dev.ordeal.agent.policy.takeover;

import static dev.ordeal.agent.policy.model.Comparables.max;

import dev.ordeal.agent.policy.model.BallotMemory;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.synchronous.SynchronousStandbyExit;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.Optional;

/**
 * In fast failover, a synchronous standby's suspicion that the silent leader has failed. It opens a
 * ballot after half of the timeout, so that a leader which is alive has the other half to close it.
 *
 * @param since when the leader's server fell silent
 */
public record Suspicion(Moment since, Duration timeout) {
  /** Between two ballots, while the leader reaches the store but not this standby. */
  private static final Duration LEAST_PAUSE = Duration.ofSeconds(1);

  private static final Duration URGENCY = Duration.ofSeconds(2);
  private static final int CYCLES_IN_TIMEOUT = 2;

  /** A cycle this long before the vote spares it a read of the store. */
  private static final Duration BEFORE_VOTE = Duration.ofMillis(35);

  /** Empty unless this node may act on it. A leader that it has accepted in failsafe mode stays. */
  static Optional<Suspicion> of(Observation seen) {
    boolean mayVote =
        seen.fromPeers().leaderContact().silentSince().isPresent()
            && FastFailover.isAvailable(seen)
            && seen.store().sync().isStandby(seen.me())
            && seen.server().isReplica()
            && seen.fromPeers().failsafeLeader().isEmpty();
    return seen.fromPeers()
        .leaderContact()
        .silentSince()
        .filter(_ -> mayVote)
        .flatMap(since -> FastFailover.timeout(seen).map(timeout -> new Suspicion(since, timeout)));
  }

  /**
   * Whether a cycle postpones its upkeep, so that the next step of the ballot follows at once. A
   * suspicion can last, so this is true only at its start. A standby that leaves has to publish
   * that in time.
   */
  public static boolean isUrgent(Observation seen) {
    return of(seen)
        .filter(_ -> !SynchronousStandbyExit.isLeaving(seen))
        .filter(it -> seen.now().isBefore(it.since.plus(it.timeout).plus(URGENCY)))
        .isPresent();
  }

  /** Whether this node may have to vote, which must not wait behind anything else. */
  public static boolean exists(Observation seen) {
    return of(seen).isPresent();
  }

  Moment opensAt(Observation seen) {
    Moment half = since.plus(timeout.dividedBy(2));
    return BallotMemory.after(seen)
        .lastSeen()
        .map(last -> max(half, last.plus(max(timeout, LEAST_PAUSE))))
        .orElse(half);
  }

  Moment votesAt(Observation seen) {
    Moment opened = BallotMemory.after(seen).openSince().orElse(seen.now());
    return max(since.plus(timeout), opened.plus(timeout.dividedBy(2)));
  }

  private Moment beforeVote(Observation seen) {
    Moment early = votesAt(seen).minus(BEFORE_VOTE);
    return seen.now().isBefore(early.minus(BEFORE_VOTE.dividedBy(2))) ? early : votesAt(seen);
  }

  /** When the next cycle is due because of a suspicion or a ballot. */
  public static Optional<Moment> nextCycle(Observation seen) {
    boolean isOpen = seen.store().ballot().isPresent();
    Optional<Moment> step =
        of(seen)
            .map(it -> isOpen ? it.beforeVote(seen) : it.opensAt(seen))
            .filter(seen.now()::isBefore);
    Optional<Moment> poll =
        FastFailover.timeout(seen)
            .filter(_ -> isOpen || FastFailover.awaitsVoters(seen))
            .map(timeout -> seen.now().plus(timeout.dividedBy(CYCLES_IN_TIMEOUT)));
    return step.or(() -> poll);
  }
}
