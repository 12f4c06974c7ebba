package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.ClusterStatus;
import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.ManualFailover;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.StoreView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Nearly empty stores, for tests of a cycle. */
final class Views {
  private Views() {}

  static StoreView ledBy(String name) {
    return ledBy(name, LeaseId.of(7));
  }

  static StoreView ledBy(String name, LeaseId lease) {
    return of(Optional.of(new LeaderKey(name, lease, 5)), new TreeMap<>(), Optional.empty());
  }

  /** A store with a configured cluster of which only {@code member} is known. */
  static StoreView ledBy(String name, Member member, ClusterStatus status) {
    StoreView rest = ledBy(name);
    return new StoreView(
        rest.leader(),
        new TreeMap<>(Map.of(member.name(), member)),
        new StoreView.Configuration(Optional.of(Map.of()), 1),
        Optional.of("71"),
        rest.failover(),
        rest.timelines(),
        rest.released(),
        status,
        rest.sync(),
        rest.failsafe());
  }

  /** A store in which a leader that hands over released its key at {@code revision}. */
  static StoreView freed(long revision) {
    var request = new ManualFailover(Optional.of("node2"), Optional.empty(), Optional.empty(), 1);
    return of(Optional.empty(), new TreeMap<>(), Optional.of(request), revision);
  }

  /** A store whose only member is {@code name}. */
  static StoreView withMember(String name) {
    return with(Member.unknown(name));
  }

  static StoreView with(Member member) {
    return of(Optional.empty(), new TreeMap<>(Map.of(member.name(), member)), Optional.empty());
  }

  /**
   * A store whose failsafe list names all {@code members}.
   *
   * @param settings of the cluster, besides {@code failsafe_mode}
   */
  static StoreView inFailsafeMode(
      String leader, Map<String, Object> settings, List<Member> members) {
    StoreView rest = StoreView.EMPTY;
    var configuration = new TreeMap<>(settings);
    configuration.put("failsafe_mode", true);
    var byName = new TreeMap<String, Member>();
    var failsafe = new TreeMap<String, String>();
    for (Member member : members) {
      byName.put(member.name(), member);
      failsafe.put(member.name(), "http://" + member.name() + ":8008/patroni");
    }
    return new StoreView(
        Optional.of(new LeaderKey(leader, LeaseId.of(7), 5)),
        byName,
        new StoreView.Configuration(Optional.of(configuration), 1),
        Optional.of("71"),
        rest.failover(),
        rest.timelines(),
        rest.released(),
        rest.status(),
        rest.sync(),
        failsafe);
  }

  private static StoreView of(
      Optional<LeaderKey> leader,
      SortedMap<String, Member> members,
      Optional<ManualFailover> failover) {
    return of(leader, members, failover, StoreView.EMPTY.released());
  }

  private static StoreView of(
      Optional<LeaderKey> leader,
      SortedMap<String, Member> members,
      Optional<ManualFailover> failover,
      long released) {
    StoreView rest = StoreView.EMPTY;
    return new StoreView(
        leader,
        members,
        rest.configuration(),
        rest.initialize(),
        failover,
        rest.timelines(),
        released,
        rest.status(),
        rest.sync(),
        rest.failsafe());
  }
}
