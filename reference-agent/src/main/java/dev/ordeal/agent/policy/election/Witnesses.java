package dev.ordeal.agent.policy.election;

import dev.ordeal.agent.policy.model.ClusterRecord;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.PeerAnswer;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The members that must be heard when the store cannot tell what the cluster has done. Pure. */
final class Witnesses {
  private Witnesses() {}

  /** The last leader by the leader key and by {@code sync}, as this node has recorded them. */
  static SortedSet<String> lastLeaders(Observation seen) {
    ClusterRecord record = seen.record();
    SortedSet<String> leaders = new TreeSet<>();
    record.leaderName().ifPresent(leaders::add);
    record.sync().leader().filter(_ -> record.sync().isValid()).ifPresent(leaders::add);
    return leaders;
  }

  /** Every member that this node or the store knows, unless it has shown that it has no data. */
  static SortedSet<String> all(Observation seen) {
    SortedSet<String> all = lastLeaders(seen);
    all.addAll(seen.record().members().keySet());
    all.addAll(seen.record().sync().standbys());
    seen.store().members().values().stream()
        .filter(member -> !member.apiUrl().isEmpty())
        .forEach(member -> all.add(member.name()));
    seen.store().members().values().stream()
        .filter(member -> member.written().containsKey(Member.WITHOUT_DATA))
        .map(Member::name)
        .filter(name ->
            seen.answer(name)
                .filter(answer -> answer.reachable() && answer.position().isEmpty())
                .isPresent())
        .forEach(all::remove);
    return all;
  }

  /** The other witnesses that have not given such an answer. */
  static SortedSet<String> without(Observation seen, Predicate<PeerAnswer> answer) {
    SortedSet<String> missing = all(seen);
    missing.removeIf(
        name -> name.equals(seen.me()) || seen.answer(name).filter(answer).isPresent());
    return missing;
  }
}
