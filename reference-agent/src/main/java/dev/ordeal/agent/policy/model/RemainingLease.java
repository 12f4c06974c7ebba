package dev.ordeal.agent.policy.model;

import static dev.ordeal.agent.policy.model.Comparables.max;
import static dev.ordeal.agent.policy.model.Comparables.min;

import dev.ordeal.agent.policy.model.DynamicSettings.Timing;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.Optional;

/**
 * Bounds on the remaining time of another leader's lease, from the store's answers.
 *
 * @param lease lease id in the store
 * @param asked when the store was last asked
 * @param until earliest possible end
 * @param atMost latest possible end without a renewal
 */
public record RemainingLease(LeaseId lease, Moment asked, Moment until, Moment atMost) {
  /** The store answers in whole seconds, rounded down. */
  private static final Duration PRECISION = Duration.ofSeconds(1);

  /** The least {@code ttl}: a renewal leaves at least this much, whatever the setting is now. */
  private static final Duration SHORTEST_LEASE = Duration.ofSeconds(2);

  /** Allowance for cycles delayed by busy CPUs. */
  private static final Duration SOONER = Duration.ofMillis(200);

  /**
   * @param seconds the answer
   * @param asked when the question was sent
   * @param answered when the answer had come
   */
  public static RemainingLease ofAnswer(
      LeaseId lease, Duration seconds, Moment asked, Moment answered) {
    return new RemainingLease(
        lease, asked, asked.plus(seconds), answered.plus(seconds).plus(PRECISION));
  }

  /**
   * The bounds after {@code seen}. After a missed renewal every answer narrows them, until one
   * shows a late renewal.
   */
  public static Optional<RemainingLease> after(Observation seen) {
    Optional<LeaseId> lease =
        seen.store().leader().filter(key -> !key.name().equals(seen.me())).map(LeaderKey::lease);
    Optional<RemainingLease> before =
        seen.memory()
            .lastLeader()
            .leaseLeft()
            .filter(known -> lease.equals(Optional.of(known.lease)));
    return seen.fromStore()
        .leaderLease()
        .map(now -> before.map(known -> now.after(known, seen.settings().timing())).orElse(now))
        .or(() -> before);
  }

  /** Answers from before the missed renewal do not limit the latest end. */
  private RemainingLease after(RemainingLease before, Timing timing) {
    // The store answers 0 for an expired lease until it revokes it, up to half a second later.
    boolean isTooShort = atMost.isBefore(before.asked.plus(SHORTEST_LEASE));
    boolean renewed = !until.isBefore(before.atMost) && !isTooShort;
    boolean narrows = !renewed && before.isOverdue(timing);
    return new RemainingLease(
        lease, asked, max(until, before.until), narrows ? min(atMost, before.atMost) : atMost);
  }

  /**
   * When the store has to be asked again. Later than {@code until}, a lease that was renewed and
   * then ended early looks the same as one that has expired.
   */
  public Moment askAgainBy() {
    return until.minus(SOONER);
  }

  /** The time between two renewals after which the second has to be recorded in the store. */
  public static Duration lateAfter(Duration timeToLive) {
    return Duration.ofSeconds(timeToLive.toSeconds() / 2);
  }

  /** Whether the next renewal is certain to be {@linkplain #lateAfter late}. */
  boolean isHalfOver(Duration timeToLive) {
    return until.since(asked).plus(PRECISION).compareTo(timeToLive.minus(lateAfter(timeToLive)))
        <= 0;
  }

  /** Whether the remaining time shows that the leader has missed a renewal. */
  public boolean isOverdue(Timing timing) {
    return until.since(asked).compareTo(leastLeft(timing)) < 0;
  }

  /**
   * Minimum remaining time, in whole seconds, of a lease renewed on schedule: reference agents
   * renew after a sixth of it, Patroni after a cycle.
   */
  static Duration leastLeft(Timing timing) {
    Duration ttl = timing.timeToLive();
    Duration pause = max(ttl.dividedBy(6), timing.loopWait());
    return Duration.ofSeconds(ttl.minus(pause).toSeconds());
  }
}
