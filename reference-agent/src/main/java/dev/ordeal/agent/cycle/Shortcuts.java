package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import java.util.List;
import java.util.Optional;

/**
 * Tells when an event can be handled with the last observation instead of a new one, because the
 * watch has reported no change and the last cycle has made none. That is as safe as a cycle that is
 * delayed after its read: requests to the store are conditional, and deadlines use the present
 * time.
 */
final class Shortcuts {
  private Optional<Observation> unchanged = Optional.empty();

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
    return unchanged.filter(
        _ -> reasons.stream().allMatch(WakeReason.ContactChanged.class::isInstance));
  }

  /** Whether nothing has happened except that the server of this leader has ended. */
  boolean isOnlyEndOfPrimary(List<WakeReason> reasons) {
    return reasons.equals(List.of(new WakeReason.ServerEnded()))
        && unchanged
            .filter(seen -> seen.leads() && seen.server().isPrimary() && !seen.settings().paused())
            .isPresent();
  }
}
