package dev.ordeal.language;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.LinkList;
import dev.ordeal.promises.Capability;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Scalars;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks that a network fault in a scenario has at least one link between its two ends. */
final class LinkRules {
  private static final String ALL_LINKS =
      "links exist from nodes to nodes and the store, between store members, from the proxy to"
          + " nodes, and from clients to the proxy and to nodes";

  private static final String LINKS_OF_COPY =
      "clients have links only to the nodes and to where they enter the route, and store members"
          + " only to each other";

  private LinkRules() {}

  /** Reports ends that are never linked, whichever members match them. */
  static void check(
      StepAction action,
      WrittenStep written,
      EnvironmentPlan plan,
      EarlierFaults before,
      Problems problems) {
    switch (action) {
      case StepAction.OnLinks each -> check(each.links(), false, written, plan, before, problems);
      case StepAction.OnFlows each -> check(each.links(), true, written, plan, before, problems);
      default -> {}
    }
  }

  /**
   * @param includesResponses whether one way means all bytes in that direction, not only
   *     connections opened in that direction
   */
  private static void check(
      StepAction.Links links,
      boolean includesResponses,
      WrittenStep written,
      EnvironmentPlan plan,
      EarlierFaults before,
      Problems problems) {
    var possible = new PossibleMembers(plan, before);
    Set<String> from = possible.of(links.from());
    Set<String> to = possible.of(links.to());
    List<Link> between =
        LinkList.of(plan).stream()
            .filter(link ->
                connects(link, from, to)
                    || ((includesResponses || !links.oneWay()) && connects(link, to, from)))
            .toList();
    // Another rule reports targets without members.
    if (from.isEmpty() || to.isEmpty()) {
      return;
    }
    if (leavesStoreReachable(links, plan, possible)) {
      problems.add(
          written.value(links.oneWay() ? "to" : "and"),
          "`everything-else` would not include the agents' store, which has no members in this"
              + " environment",
          "name the other end instead, such as `[every-node, clients]`");
    } else if (between.isEmpty()) {
      problems.add(
          written.value(links.oneWay() ? "to" : "and"),
          "there is no link from `%s` to `%s`%s"
              .formatted(
                  TargetSyntax.written(links.from()),
                  TargetSyntax.written(links.to()),
                  links.oneWay() ? "" : " or back"),
          !plan.offers(Capability.KNOWN_CONNECTIONS) ? LINKS_OF_COPY : ALL_LINKS);
    } else if (!links.services().isEmpty()
        && between.stream()
            .noneMatch(link ->
                links.services().stream()
                    .anyMatch(service -> service.isOn(link, plan.store().members())))) {
      problems.add(
          written.value("services"),
          "no link between `%s` and `%s` carries this service"
              .formatted(TargetSyntax.written(links.from()), TargetSyntax.written(links.to())),
          "use one of "
              + java.util.Arrays.stream(StepAction.Service.values())
                  .filter(service ->
                      between.stream().anyMatch(link -> service.isOn(link, plan.store().members())))
                  .map(Scalars::word)
                  .collect(Collectors.joining(", ")));
    }
  }

  /** In a copy, traffic to a store such as Consul passes no link. */
  private static boolean leavesStoreReachable(
      StepAction.Links links, EnvironmentPlan plan, PossibleMembers possible) {
    return !plan.offers(Capability.NO_OUTSIDE_STORE)
        && (links.services().isEmpty() || links.services().contains(StepAction.Service.DCS))
        && (isolatesNode(links.from(), links.to(), plan, possible)
            || isolatesNode(links.to(), links.from(), plan, possible));
  }

  private static boolean isolatesNode(
      Target one, Target other, EnvironmentPlan plan, PossibleMembers possible) {
    return Targets.flat(other).contains(new Target.ByRole(Target.RoleWord.EVERYTHING_ELSE))
        && plan.nodes().stream().anyMatch(node -> possible.of(one).contains(node.value()));
  }

  private static boolean connects(Link link, Set<String> from, Set<String> to) {
    return from.contains(link.source()) && to.contains(link.destination());
  }
}
