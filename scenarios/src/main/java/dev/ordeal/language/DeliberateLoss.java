package dev.ordeal.language;

import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.promises.Capability;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Recognizes a drill that is built to lose commits of the cluster's users. */
public final class DeliberateLoss {
  private static final Set<Target.RoleWord> REPLICAS =
      EnumSet.of(
          Target.RoleWord.ANY_REPLICA,
          Target.RoleWord.ANOTHER_REPLICA,
          Target.RoleWord.EVERY_REPLICA,
          Target.RoleWord.SYNCHRONOUS_STANDBY,
          Target.RoleWord.ASYNCHRONOUS_STANDBY);

  /** The agents repair these by themselves, or they keep no replica behind. */
  private static final Set<DrillFault> HARMLESS_AFTERWARDS =
      EnumSet.of(
          DrillFault.KILL_SERVER,
          DrillFault.SWITCHOVER,
          DrillFault.ROLLING_RESTART,
          DrillFault.STOP_OPERATOR);

  private DeliberateLoss() {}

  /**
   * Whether it lets two nodes acknowledge writes, or causes a fault while another may keep an
   * asynchronous replica behind.
   */
  public static boolean isIn(Scenario scenario) {
    return DrillSteps.faults(scenario).contains(DrillFault.FREEZE_AGENT)
        || (!scenario.plan().offers(Capability.SYNCHRONOUS_MODE)
            && (scenario.steps().stream().anyMatch(DeliberateLoss::mayFreezeLeader)
                || mayOverlap(scenario)));
  }

  private static boolean mayFreezeLeader(Step step) {
    return DrillSteps.fault(step.action()).equals(Optional.of(DrillFault.FREEZE))
        && !targets(step).stream()
            .allMatch(
                target -> target instanceof Target.ByRole(var role) && REPLICAS.contains(role));
  }

  /** A fault that begins while none is in force waits for a healthy cluster. */
  private static boolean mayOverlap(Scenario scenario) {
    Optional<Step> inForce = Optional.empty();
    Duration age = Duration.ZERO;
    for (Step step : scenario.steps()) {
      age = age.plus(step.after().atLeast());
      if (inForce.isPresent() && hasEnded(inForce.get(), age, step.action())) {
        inForce = Optional.empty();
      }
      Optional<DrillFault> fault = DrillSteps.fault(step.action());
      if (fault.isPresent() && inForce.isPresent()) {
        return true;
      }
      if (fault.filter(kind -> !HARMLESS_AFTERWARDS.contains(kind)).isPresent()) {
        inForce = Optional.of(step);
        age = Duration.ZERO;
      }
    }
    return false;
  }

  /** Whether {@code fault} has certainly ended at that age, or is ended by {@code action}. */
  private static boolean hasEnded(Step fault, Duration age, StepAction action) {
    return fault.lasting().filter(time -> time.compareTo(age) < 0).isPresent()
        || action instanceof StepAction.HealEverything
        || (action instanceof StepAction.Heal(var by, var target)
            && fault.action() instanceof StepAction.Injection injection
            && injection.type().endsBy(by)
            && (target.equals(new Target.ByFault(injection.type()))
                || (target instanceof Target.Named && targets(fault).equals(List.of(target)))));
  }

  private static List<Target> targets(Step step) {
    return Targets.flat(new Target.Group(Targets.of(step.action())));
  }
}
