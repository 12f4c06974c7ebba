package dev.ordeal.language;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.names.NodeName;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/** The members of an environment that a target may match at run time. */
record PossibleMembers(EnvironmentPlan plan, EarlierFaults before) {
  /** All members that may match; empty if the environment has no such member. */
  SequencedSet<String> of(Target target) {
    SequencedSet<String> found = new LinkedHashSet<>();
    switch (target) {
      case Target.Named named -> found.add(plan.meantBy(named.name()));
      case Target.ByRole role -> found.addAll(byRole(role.role()));
      case Target.Group group -> group.members().forEach(member -> found.addAll(of(member)));
      case Target.ByFault _, Target.Remembered _ -> {
        List<Target> known = before.meantBy(target);
        known.forEach(each -> found.addAll(of(each)));
        if (known.isEmpty()) {
          found.addAll(everyMember());
        }
      }
    }
    return found;
  }

  private List<String> byRole(Target.RoleWord role) {
    List<NodeName> nodes = plan.nodes();
    List<NodeName> store = plan.store().members();
    return switch (role) {
      case LEADER, FIRST_LEADER, EVERY_NODE -> names(nodes);
      case ANY_REPLICA, ANOTHER_REPLICA, EVERY_REPLICA, SYNCHRONOUS_STANDBY, ASYNCHRONOUS_STANDBY ->
          nodes.size() > 1 ? names(nodes) : List.of();
      case DCS_LEADER, DCS_MAJORITY, EVERY_DCS_MEMBER -> names(store);
      case DCS_FOLLOWER, DCS_MINORITY -> store.size() > 1 ? names(store) : List.of();
      case PROXY -> names(plan.route().calledProxy());
      case CLIENTS -> List.of(Link.CLIENTS);
      case EVERYTHING_ELSE -> everyMember();
    };
  }

  private List<String> everyMember() {
    SequencedSet<String> all = new LinkedHashSet<>(names(plan.members()));
    all.add(Link.CLIENTS);
    return List.copyOf(all);
  }

  private static List<String> names(List<NodeName> members) {
    return members.stream().map(NodeName::value).toList();
  }
}
