package dev.ordeal.language;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.fault.DrillPermission;
import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.environment.plan.EnvironmentKind;
import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.Problems;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Which steps can run on a cluster that already runs. Whatever is not listed here is refused. */
public final class DrillSteps {
  private static final NodeName ANY = new NodeName("any");
  private static final Target REST = new Target.ByRole(Target.RoleWord.EVERYTHING_ELSE);

  private DrillSteps() {}

  /** What one run does, once for each node that it can affect. */
  public static List<DrillFault> faults(Scenario scenario) {
    List<DrillFault> all = new ArrayList<>();
    for (Step step : scenario.steps()) {
      fault(step.action())
          .ifPresent(fault ->
              all.addAll(
                  Collections.nCopies(
                      fault.isOperation()
                              || fault == DrillFault.CUT_REPLICATION
                              || fault == DrillFault.STOP_OPERATOR
                          ? 1
                          : Math.min(
                              scenario.plan().nodes().size(),
                              Targets.flat(new Target.Group(Targets.of(step.action()))).stream()
                                  .filter(target -> !target.equals(REST))
                                  .mapToInt(
                                      target -> OperationRules.mostMembers(target, scenario.plan()))
                                  .sum()),
                      fault)));
    }
    return all;
  }

  /** Reports a step that is refused, and returns whether it is. */
  static boolean refuses(Step step, EnvironmentKind.AllowedFaults allowed, Problems problems) {
    StepAction action = step.action();
    Optional<DrillFault> fault = fault(action).filter(allowed.possible()::contains);
    if (fault.equals(Optional.of(DrillFault.ISOLATE)) && allowed.routesToMember()) {
      problems.add(
          step.position(),
          "`isolate` would not affect clients that use the members' own addresses",
          "use `power-off`");
      return true;
    }
    if (!(action instanceof StepAction.Injection
            || action instanceof StepAction.Request
            || action instanceof StepAction.RunCommand)
        || fault.filter(allowed.faults()::contains).isPresent()) {
      return false;
    }
    problems.add(
        step.position(),
        fault
            .map(kind -> "the environment file does not allow `" + kind.word() + "`")
            .orElse("this `" + step.verb() + "` is refused on a cluster that already runs"),
        fault.isPresent()
            ? "switch it on under `" + allowed.key() + "`"
            : "use an environment in containers");
    return true;
  }

  static Optional<DrillFault> fault(StepAction action) {
    return switch (action) {
      case StepAction.Switchover _ -> Optional.of(DrillFault.SWITCHOVER);
      case StepAction.RollingRestart _ -> Optional.of(DrillFault.ROLLING_RESTART);
      case StepAction.OnKeys step -> DrillPermission.of(step.fault());
      case StepAction.OnNodes step -> DrillPermission.of(step.fault().apply(ANY));
      case StepAction.OnComponents step ->
          switch (step.part()) {
            case WHOLE -> DrillPermission.of(step.fault().apply(new Component.Node(ANY)));
            case AGENT -> DrillPermission.of(step.fault().apply(new Component.Agent(ANY)));
            case SERVER -> DrillPermission.of(step.fault().apply(new Component.Server(ANY)));
            default -> Optional.empty();
          };
      case StepAction.OnFlows step ->
          DrillPermission.of(step.fault().apply(List.of())).flatMap(_ -> cut(step.links()));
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
