package dev.ordeal.engine;

import dev.ordeal.environment.fault.Fault;
import dev.ordeal.environment.fault.FaultType;
import dev.ordeal.language.StepAction;
import dev.ordeal.language.StepAction.Links;
import dev.ordeal.names.NodeName;
import java.util.List;
import java.util.function.Function;

/** Turns the action of a step into faults on running members and existing links. */
record FaultMaker(TargetResolver resolver, LinkFinder finder) {

  /** A fault and the members it affects, to which later steps may refer. */
  record Planned(Fault fault, List<String> members) {}

  /**
   * The faults of a step, to be applied together.
   *
   * @throws UnresolvedTarget when no running member or link matches a target
   */
  List<Planned> faults(StepAction.Injection action) throws UnresolvedTarget {
    return switch (action) {
      case StepAction.OnNodes each when each.type() == FaultType.POWER_OFF ->
          resolver.components(StepAction.Part.WHOLE, each.target()).stream()
              .map(member -> planned(each.fault().apply(member.host()), member.host()))
              .toList();
      case StepAction.OnNodes each ->
          resolver.nodes(each.target()).stream()
              .map(node -> planned(each.fault().apply(node), node))
              .toList();
      case StepAction.OnComponents each ->
          resolver.components(each.part(), each.target()).stream()
              .map(component -> planned(each.fault().apply(component), component.host()))
              .toList();
      case StepAction.OnLinks each -> onLinks(each.links(), finder::links, each.fault());
      case StepAction.OnFlows each -> onLinks(each.links(), finder::flows, each.fault());
      case StepAction.OnKeys each -> List.of(new Planned(each.fault(), List.of()));
    };
  }

  private static Planned planned(Fault fault, NodeName member) {
    return new Planned(fault, List.of(member.value()));
  }

  /** Finds links, or their directions, between two sets of members. */
  private interface Search<T> {
    List<T> between(Links requested, List<String> from, List<String> to);
  }

  private <T> List<Planned> onLinks(
      Links requested, Search<T> search, Function<List<T>, Fault> fault) throws UnresolvedTarget {
    var ends = resolver.ends(requested.from(), requested.to());
    List<T> found = search.between(requested, ends.getFirst(), ends.getLast());
    if (found.isEmpty()) {
      throw new UnresolvedTarget(
          "there is no such link between %s and %s"
              .formatted(String.join(", ", ends.getFirst()), String.join(", ", ends.getLast())));
    }
    return List.of(new Planned(fault.apply(found), ends.getFirst()));
  }
}
