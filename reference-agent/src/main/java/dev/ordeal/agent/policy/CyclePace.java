package dev.ordeal.agent.policy;

import static dev.ordeal.agent.policy.model.Comparables.max;
import static dev.ordeal.agent.policy.model.Comparables.min;

import dev.ordeal.agent.policy.model.LeaseView;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.RemainingLease;
import dev.ordeal.agent.policy.model.TakeoverDelay;
import dev.ordeal.agent.policy.rules.LeaderToBePromoted;
import dev.ordeal.agent.policy.synchronous.SynchronousPace;
import dev.ordeal.agent.policy.takeover.Suspicion;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.Optional;

/** When the next cycle is due if no event starts it earlier. Pure. */
public final class CyclePace {
  private static final Duration WITHOUT_STORE = Duration.ofMillis(300);
  private static final Duration WITHOUT_LEADER = Duration.ofMillis(200);

  /** Frequent queries narrow down when the lease ends. */
  private static final Duration LEASE_OVERDUE = Duration.ofMillis(200);

  private static final Duration LEADER_PACE = Duration.ofSeconds(1);
  private static final Duration JOB_OVER = Duration.ofMillis(50);
  private static final Duration LEAST_SLEEP = Duration.ofMillis(5);

  private CyclePace() {}

  /**
   * When the cycle after {@code seen} is due.
   *
   * @param lease its present state: it may have been renewed since the cycle began
   * @param jobRunning whether a job still runs; one that ended during the cycle is followed up soon
   */
  public static Moment due(Observation seen, LeaseView lease, boolean jobRunning) {
    Duration sleep = seen.settings().timing().loopWait();
    if (!seen.storeReachable()) {
      sleep = min(sleep, WITHOUT_STORE);
    }
    if (seen.isNamedLeader()) {
      sleep = min(sleep, LEADER_PACE);
    }
    if (seen.job().isPresent() && !jobRunning) {
      sleep = min(sleep, JOB_OVER);
    }
    sleep = min(sleep, SynchronousPace.of(seen).orElse(sleep));
    if (seen.store().leader().isEmpty()) {
      sleep = min(sleep, WITHOUT_LEADER);
    }
    sleep =
        min(
            sleep,
            seen.fromStore().leaderLease().map(left -> untilNextQuery(left, seen)).orElse(sleep));
    Optional<Moment> vacant =
        TakeoverDelay.after(seen).map(TakeoverDelay::until).filter(seen.now()::isBefore);
    Moment due = sooner(seen.now().plus(sleep), vacant);
    due = sooner(due, LeaderToBePromoted.waitsUntil(seen));
    due = sooner(due, Suspicion.nextCycle(seen));
    if (seen.isNamedLeader() && seen.server().isPrimary()) {
      Moment demote = lease.demoteBy().plus(LEAST_SLEEP);
      due = demote.isAfter(seen.now()) && demote.isBefore(due) ? demote : due;
    }
    return due;
  }

  private static Duration untilNextQuery(RemainingLease left, Observation seen) {
    Duration inTime = left.askAgainBy().since(seen.now());
    return left.isOverdue(seen.settings().timing()) ? LEASE_OVERDUE : max(inTime, LEASE_OVERDUE);
  }

  private static Moment sooner(Moment due, Optional<Moment> other) {
    return other.filter(due::isAfter).orElse(due);
  }
}
