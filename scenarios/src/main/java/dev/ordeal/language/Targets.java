package dev.ordeal.language;

import java.util.List;

/** Lists the targets that the action of a step names. */
final class Targets {
  private Targets() {}

  static List<Target> of(StepAction action) {
    return switch (action) {
      case StepAction.OnNodes each -> List.of(each.target());
      case StepAction.OnComponents each -> List.of(each.target());
      case StepAction.OnLinks each -> ends(each.links());
      case StepAction.OnFlows each -> ends(each.links());
      case StepAction.RunCommand each -> List.of(each.target());
      case StepAction.Remember each -> List.copyOf(each.names().values());
      case StepAction.Heal each -> List.of(each.target());
      case StepAction.Failover each -> List.of(each.to());
      case StepAction.RestartServer each -> List.of(each.target());
      case StepAction.Rolling _, StepAction.TakeBackup _, StepAction.RestorePoint _ -> List.of();
      case StepAction.Reinitialize each -> List.of(each.target());
      case StepAction.ReplaceAgent each -> List.of(each.target());
      case StepAction.Schedule each -> of(each.request());
      case StepAction.Switchover each -> each.to().map(List::of).orElse(List.of());
      case StepAction.Expect expect ->
          expect.expectation() instanceof StepAction.Expectation.LeaderIs leader
              ? leader.target().map(List::of).orElse(List.of())
              : List.of();
      case StepAction.OnKeys _,
          StepAction.HealEverything _,
          StepAction.Reconfigure _,
          StepAction.Maintenance _,
          StepAction.DisableSensor _,
          StepAction.Wait _ ->
          List.of();
    };
  }

  static boolean hasLinks(StepAction action) {
    return action instanceof StepAction.OnLinks || action instanceof StepAction.OnFlows;
  }

  /** The single targets of a group, nested groups included. */
  static List<Target> flat(Target target) {
    return target instanceof Target.Group group
        ? group.members().stream().flatMap(member -> flat(member).stream()).toList()
        : List.of(target);
  }

  private static List<Target> ends(StepAction.Links links) {
    return List.of(links.from(), links.to());
  }
}
