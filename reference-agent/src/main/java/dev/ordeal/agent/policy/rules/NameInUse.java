package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.NameHolder;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.model.StopMode;
import java.util.Optional;

/**
 * Two nodes with one name would each take the other's leadership and acknowledgements as theirs.
 */
public final class NameInUse extends Rule {

  /** The message of an agent that exits because of its name, as in Patroni. */
  public static String refusal(String name) {
    return "Can't start; there is already a node named '" + name + "' running";
  }

  NameInUse() {
    super(
        "name-in-use",
        "While another running node may have this node's name, do not touch its keys and do not"
            + " accept writes. Exit once the duplicate is confirmed.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    if (seen.hasItsName()) {
      return Optional.empty();
    }
    if (LeadershipLost.mayTakeWrites(seen) && !seen.settings().paused()) {
      return decide(
          "demoting self because another node named '" + seen.me() + "' may be running",
          new Action.Demote(StopMode.IMMEDIATE, false));
    }
    return seen.node().nameHolder() == NameHolder.ANOTHER_NODE
        ? decide(refusal(seen.me()), new Action.Exit(1))
        : decide(
            "waiting for the keys of '"
                + seen.me()
                + "' to expire: another running node may have this name");
  }
}
