package dev.ordeal.language;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.environment.plan.ExistingPlan;
import dev.ordeal.names.Internal;
import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.Problems;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Which steps can run on a cluster that already runs. Whatever is not listed here is refused. */
@Internal
public final class DrillSteps {
  private static final NodeName ANY = new NodeName("any");
  private static final Target REST = new Target.ByRole(Target.RoleWord.EVERYTHING_ELSE);

  private DrillSteps() {}

  /** What one run does, once for each step. */
  public static List<DrillFault> faults(Scenario scenario) {
    return Stream.concat(
            scenario.firstLeader().map(_ -> DrillFault.SWITCHOVER).stream(),
            scenario.steps().stream().flatMap(step -> fault(step.action()).stream()))
        .toList();
  }

  /** Reports a step that is refused, and returns whether it is. */
  static boolean refuses(Step step, ExistingPlan plan, Problems problems) {
    StepAction action = step.action();
    Optional<DrillFault> fault = fault(action);
    if (!(action instanceof StepAction.Injection
            || action instanceof StepAction.Request
            || action instanceof StepAction.RunCommand)
        || fault.filter(plan.allowed()::contains).isPresent()) {
      return false;
    }
    problems.add(
        step.position(),
        fault
            .map(kind -> "the environment file does not allow `" + kind.word() + "`")
            .orElse(
                "this `"
                    + step.text().split("[ :]", 2)[0]
                    + "` is refused on a cluster that already runs"),
        fault.isPresent()
            ? "switch it on under `existing.faults`"
            : "use an environment in containers");
    return true;
  }

  private static Optional<DrillFault> fault(StepAction action) {
    return switch (action) {
      case StepAction.Switchover _ -> Optional.of(DrillFault.SWITCHOVER);
      case StepAction.OnNodes step -> DrillFault.of(step.fault().apply(ANY));
      case StepAction.OnComponents step ->
          switch (step.part()) {
            case WHOLE -> DrillFault.of(step.fault().apply(new Component.Node(ANY)));
            case AGENT -> DrillFault.of(step.fault().apply(new Component.Agent(ANY)));
            case SERVER -> DrillFault.of(step.fault().apply(new Component.Server(ANY)));
            default -> Optional.empty();
          };
      case StepAction.OnFlows step ->
          DrillFault.of(step.fault().apply(List.of())).flatMap(_ -> cut(step.links()));
      default -> Optional.empty();
    };
  }

  private static Optional<DrillFault> cut(StepAction.Links links) {
    List<Target> ends = Targets.flat(new Target.Group(List.of(links.from(), links.to())));
    if (links.oneWay() || ends.contains(new Target.ByRole(Target.RoleWord.CLIENTS))) {
      return Optional.empty();
    }
    return ends.contains(REST)
        ? Optional.of(DrillFault.ISOLATE).filter(_ -> links.services().isEmpty())
        : Optional.of(DrillFault.CUT_REPLICATION)
            .filter(_ -> links.services().equals(Set.of(StepAction.Service.POSTGRESQL)));
  }
}
