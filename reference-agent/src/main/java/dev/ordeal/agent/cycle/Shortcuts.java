package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Tells when an event can be handled with the last observation instead of a new one, because the
 * watch has reported no change and the last cycle has made none. That is as safe as a cycle that is
 * delayed after its read: requests to the store are conditional, and deadlines use the present
 * time.
 */
final class Shortcuts {
  /** A leader's cycles are a second apart. */
  private static final Duration OLDEST_FOR_START = Duration.ofMillis(1200);

  /** Commits block if a standby disconnects for a vote that the store no longer takes. */
  private static final Duration OLDEST_FOR_VOTE = Duration.ofMillis(50);

  private static final Duration DRIFT = Duration.ofMillis(100);

  private final World world;
  private Optional<Observation> unchanged = Optional.empty();

  Shortcuts(World world) {
    this.world = world;
  }

  /** Forgets the last observation, as at the start of a cycle that may fail. */
  void forget() {
    unchanged = Optional.empty();
  }

  void cycleEnded(Observation seen, Decision decision) {
    unchanged =
        Optional.of(seen)
            .filter(_ -> seen.storeReachable() && seen.job().isEmpty() && decision.isRoutine());
  }

  /** The observation for a step of a ballot, if only the time or a probe has ended the sleep. */
  Optional<Observation> forBallot(List<WakeReason> reasons) {
    return unchanged
        .filter(_ -> reasons.stream().allMatch(WakeReason.ContactChanged.class::isInstance))
        .filter(seen -> seen.store().ballot().isEmpty() || isYounger(seen, OLDEST_FOR_VOTE));
  }

  /** Whether nothing has happened except that the server of this leader has ended. */
  boolean isOnlyEndOfPrimary(List<WakeReason> reasons) {
    return reasons.equals(List.of(new WakeReason.ServerEnded()))
        && unchanged
            .filter(seen -> seen.leads() && seen.server().isPrimary() && !seen.settings().paused())
            .filter(seen -> isYounger(seen, OLDEST_FOR_START))
            .isPresent();
  }

  /**
   * Only the wall clock shows that the machine was suspended. The guardian may then have killed the
   * server because another node leads.
   */
  private boolean isYounger(Observation seen, Duration age) {
    Duration passed = world.monotonic().since(seen.now());
    Duration byWallClock = Duration.between(seen.wallClock(), world.wallClock());
    return passed.compareTo(age) <= 0 && byWallClock.minus(passed).abs().compareTo(DRIFT) <= 0;
  }
}
