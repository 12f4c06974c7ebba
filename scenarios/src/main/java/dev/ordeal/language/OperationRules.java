package dev.ordeal.language;

import dev.ordeal.environment.fault.FaultType;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.yaml.Problems;
import java.util.List;

/** Rejects targets of operations that the agent would always refuse. */
final class OperationRules {
  private OperationRules() {}

  /** Reports a target that is never valid for the operation. */
  static void check(Step step, WrittenStep written, EnvironmentPlan plan, Problems problems) {
    switch (step.action()) {
      case StepAction.Switchover switchover ->
          switchover.to().ifPresent(to -> candidate(to, step, written, plan, problems));
      case StepAction.Failover failover -> candidate(failover.to(), step, written, plan, problems);
      case StepAction.Reinitialize reinitialize ->
          notTheLeader(
              reinitialize.target(), step, "the leader cannot be reinitialized", written, problems);
      case StepAction.OnNodes promote when promote.type() == FaultType.PROMOTE_SERVER ->
          notTheLeader(
              promote.target(),
              step,
              "cannot promote the leader: it is already the primary",
              written,
              problems);
      default -> {}
    }
  }

  private static void candidate(
      Target to, Step step, WrittenStep written, EnvironmentPlan plan, Problems problems) {
    if (mostMembers(to, plan) > 1) {
      problems.add(
          written.value("to"),
          "the target matches more than one node",
          "name one candidate, such as any-replica");
    } else {
      notTheLeader(to, step, "the candidate is already the leader", written, problems);
    }
  }

  /** Operations in the background are exempt: a scenario may provoke the refusal. */
  private static void notTheLeader(
      Target target, Step step, String wrong, WrittenStep written, Problems problems) {
    if (step.inBackground()) {
      return;
    }
    for (Target each : Targets.flat(target)) {
      if (each.equals(new Target.ByRole(Target.RoleWord.LEADER))
          || each.equals(new Target.ByRole(Target.RoleWord.EVERY_NODE))) {
        problems.add(
            written.word(TargetSyntax.written(each)),
            wrong,
            "choose a replica, such as any-replica");
      }
    }
  }

  static int mostMembers(Target target, EnvironmentPlan plan) {
    List<Target> all = Targets.flat(target);
    int nodes = plan.nodes().size();
    return all.stream()
        .mapToInt(each ->
            switch (each) {
              case Target.ByRole(Target.RoleWord role) when role == Target.RoleWord.EVERY_NODE ->
                  nodes;
              case Target.ByRole(Target.RoleWord role) when role == Target.RoleWord.EVERY_REPLICA ->
                  nodes - 1;
              default -> 1;
            })
        .sum();
  }
}
