package dev.ordeal.language;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.VirtualAddressPlan;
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
      case Target.ByRole(var role) ->
          found.addAll(
              plan.offers(Need.of(role)) || before.mayHaveEnabled(Need.of(role))
                  ? byRole(role)
                  : List.of());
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
    return switch (role) {
      case LEADER, FIRST_LEADER, EVERY_NODE, ANY_REPLICA, ANOTHER_REPLICA -> names(plan.nodes());
      case EVERY_REPLICA, SYNCHRONOUS_STANDBY, ASYNCHRONOUS_STANDBY -> names(plan.nodes());
      case DCS_LEADER, DCS_MAJORITY, EVERY_DCS_MEMBER, DCS_FOLLOWER, DCS_MINORITY ->
          names(plan.store().members());
      case PROXY -> names(plan.route().calledProxy());
      case ADDRESS_HOLDER -> names(VirtualAddressPlan.candidates(plan));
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
