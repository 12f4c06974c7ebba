package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.NameHolder;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.StopMode;
import java.util.Optional;

/**
 * Two nodes with one name would each take the other's leadership and acknowledgements as theirs.
 */
public final class NameInUse implements Rule {
  NameInUse() {}

  /** The message of an agent that exits because of its name, as in Patroni. */
  public static String refusal(String name) {
    return "Can't start; there is already a node named '" + name + "' running";
  }

  @Override
  public String name() {
    return "name-in-use";
  }

  @Override
  public String sentence() {
    return "While another running node may have this node's name, its keys are left alone and no"
        + " writes are taken here; once that is certain, the agent exits.";
  }

  @Override
  public Optional<Decision> opinion(Observation seen) {
    if (seen.hasItsName()) {
      return silent();
    }
    if (LeadershipLost.mayTakeWrites(seen) && !seen.settings().paused()) {
      return say(
          "demoting self because another node named '" + seen.me() + "' may be running",
          new Action.Demote(StopMode.IMMEDIATE, false));
    }
    return seen.node().nameHolder() == NameHolder.ANOTHER_NODE
        ? say(refusal(seen.me()), new Action.Exit(1))
        : say(
            "waiting for the keys of '"
                + seen.me()
                + "' to expire: another running node may have this name");
  }
}
