package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.model.StopMode;
import java.util.Optional;

/** The watchdog mode {@code required} means no leadership without the device. */
final class WatchdogMissing extends Rule {
  WatchdogMissing() {
    super(
        "watchdog-missing",
        "Demote the primary if the watchdog is required and cannot be activated.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    boolean wouldLead = seen.isNamedLeader() || seen.store().leader().isEmpty();
    if (!seen.node().watchdogFailed() || seen.settings().paused() || !wouldLead) {
      return Optional.empty();
    }
    return seen.server().isPrimary()
        ? decide(
            "demoting self because the watchdog could not be activated",
            new Action.Demote(StopMode.FAST, seen.isNamedLeader()))
        : Optional.empty();
  }
}
