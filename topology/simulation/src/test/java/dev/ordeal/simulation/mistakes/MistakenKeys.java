package dev.ordeal.simulation.mistakes;

import dev.ordeal.agent.policy.model.ManualFailover;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.Tags;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Hides parts of the keys in the store from the policy of one agent. */
final class MistakenKeys {
  private MistakenKeys() {}

  static Observation of(Observation seen, Set<PlantedBug> planted) {
    StoreView store = seen.store();
    if (planted.contains(PlantedBug.LETS_NOFAILOVER_STANDBYS_VOTE) && store.isLeader(seen.me())) {
      SortedMap<String, Member> members = new TreeMap<>(store.members());
      members.replaceAll((_, member) -> promotable(member));
      store = Records.with(store, "members", members);
    }
    if (planted.contains(PlantedBug.TAKES_A_SCHEDULED_SWITCHOVER_FOR_DUE)
        && store.leader().isEmpty()) {
      store = Records.with(store, "failover", store.failover().map(MistakenKeys::due));
    }
    if (planted.contains(PlantedBug.TAKES_A_PAUSED_LEADER_FOR_FENCED) && store.leader().isEmpty()) {
      store = Records.with(store, "unfenced", Optional.empty());
    }
    return store.equals(seen.store())
        ? seen
        : Records.with(seen, "fromStore", Records.with(seen.fromStore(), "view", store));
  }

  /** Without its leader, the request also lifts the limits of its candidate. */
  private static ManualFailover due(ManualFailover request) {
    return request.scheduledAt().isEmpty()
        ? request
        : new ManualFailover(
            Optional.empty(), request.candidate(), Optional.empty(), request.revision());
  }

  private static Member promotable(Member member) {
    var tags = new LinkedHashMap<>(member.tags().written());
    tags.keySet().removeAll(List.of("nofailover", "failover_priority"));
    return Records.with(member, "tags", new Tags(tags));
  }
}
