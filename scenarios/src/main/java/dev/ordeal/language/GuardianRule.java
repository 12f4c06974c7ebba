package dev.ordeal.language;

import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.util.List;

/**
 * Only the reference agent has a guardian process. A separate rule, because the agent may be chosen
 * after the file has been read.
 */
public final class GuardianRule {
  private GuardianRule() {}

  /**
   * Whether the agents of {@code plan} have every guardian that {@code steps} kill or pause;
   * reports each that is missing.
   */
  public static boolean holds(List<Step> steps, EnvironmentPlan plan, Problems problems) {
    int before = problems.size();
    steps.forEach(step -> check(step.action(), step.position(), plan, problems));
    return problems.size() == before;
  }

  /** Reports a fault of {@code action} on a guardian that does not exist. */
  static void check(StepAction action, Position place, EnvironmentPlan plan, Problems problems) {
    if (!(action instanceof StepAction.OnComponents fault)
        || fault.part() != StepAction.Part.GUARDIAN) {
      return;
    }
    if (!plan.agent().kinds().contains(AgentPlan.Kind.REFERENCE)) {
      problems.add(
          place,
          (plan.agent().kind() == AgentPlan.Kind.OTHER ? "the agent" : "Patroni")
              + " has no guardian process",
          "use an environment with the reference agent");
      return;
    }
    for (Target each : Targets.flat(fault.target())) {
      if (each instanceof Target.Named named
          && plan.agent().kindOf(new NodeName(named.name())) != AgentPlan.Kind.REFERENCE) {
        problems.add(
            place,
            "`%s` runs Patroni, which has no guardian process".formatted(named.name()),
            "choose a node with the reference agent");
      }
    }
  }
}
