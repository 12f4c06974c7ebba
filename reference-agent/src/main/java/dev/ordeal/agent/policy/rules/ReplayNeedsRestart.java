package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import java.util.Optional;

/**
 * A replica that replays nothing would be far behind when it has to take over, and no other member
 * detects that.
 */
final class ReplayNeedsRestart extends Rule {
  ReplayNeedsRestart() {
    super(
        "replay-needs-restart",
        "Request a restart of a replica whose replay is paused because a parameter is lower than on"
            + " the primary.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    boolean applies =
        seen.fromServer().replayNeedsRestart()
            && !seen.settings().paused()
            && seen.job().isEmpty()
            && !seen.wanted().restart();
    return applies
        ? decide(
            "restarting the replica: WAL replay is paused because a parameter is lower than on the"
                + " primary",
            new Action.RequestRestartOfReplica())
        : Optional.empty();
  }
}
