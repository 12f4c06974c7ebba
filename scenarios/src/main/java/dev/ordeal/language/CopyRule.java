package dev.ordeal.language;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.fault.FaultType;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.util.List;

/** Rejects steps that a Compose environment does not support. */
final class CopyRule {
  private static final String OWN = "use an environment without `compose`";

  private CopyRule() {}

  static void check(StepAction action, Position place, EnvironmentPlan plan, Problems problems) {
    if (plan.compose().isEmpty()) {
      return;
    }
    ComposePlan copy = plan.compose().get();
    switch (action) {
      case StepAction.ReplaceAgent _ -> unsupported("replace-agent", place, problems);
      case StepAction.Request _ when !hasRestApi(copy) ->
          problems.add(
              place,
              "this operation needs Patroni's REST API, which these agents do not have",
              OWN);
      case StepAction.OnKeys _ when copy.keyPrefix().isEmpty() ->
          problems.add(
              place,
              "the prefix of the agents' keys in the store is unknown",
              "set `compose.keys` in the environment");
      case StepAction.Injection fault
          when List.of(
                  FaultType.SKEW,
                  FaultType.SLOW_DISK,
                  FaultType.WIPE,
                  FaultType.CUT_ARCHIVE,
                  FaultType.SLOW_ARCHIVE)
              .contains(fault.type()) ->
          unsupported(fault.type().yamlName(), place, problems);
      default -> {}
    }
  }

  private static void unsupported(String verb, Position place, Problems problems) {
    problems.add(place, "`" + verb + "` is not supported for Compose environments", OWN);
  }

  private static boolean hasRestApi(ComposePlan copy) {
    return copy.members().values().stream()
        .anyMatch(member -> member.ports().containsKey(ServicePorts.REST));
  }
}
