package dev.ordeal.agent.policy.takeover;

import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.Settings;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.AgentMemory;
import dev.ordeal.agent.policy.model.Ballot;
import dev.ordeal.agent.policy.model.BallotMemory;
import dev.ordeal.agent.policy.model.LeaderContact;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.SynchronousMode;
import dev.ordeal.agent.policy.model.Tags;
import dev.ordeal.agent.policy.rules.HaPolicy;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Adds fast failover to the observations of {@link Seen}. Times are milliseconds before now. */
final class SeenBallot {
  private final Observation base;
  private final SortedMap<String, Member> members = new TreeMap<>();
  private Optional<Ballot> ballot = Optional.empty();
  private BallotMemory memory = BallotMemory.NONE;
  private LeaderContact contact = LeaderContact.NONE;

  SeenBallot(Seen seen) {
    base = seen.now();
    base.store()
        .members()
        .keySet()
        .forEach(name ->
            member(
                name,
                base.store().isLeader(name) ? MemberRole.PRIMARY : MemberRole.REPLICA,
                Map.of("agent", "ordeal", Member.FAST_FAILOVER, true)));
  }

  /** node1 and node3 are the voters of node2. */
  static Seen voter() {
    return quorum(Seen.replica())
        .sync("node2", Set.of("node1", "node3"), 1)
        .namesNow("ANY 1 (node3)");
  }

  /** The same after node1 has stopped its WAL receiver. */
  static Seen disconnected() {
    return voter().upstream(Optional.empty());
  }

  static Seen quorum(Seen seen) {
    return seen.settings(
        Settings.fastFailover(Settings.synchronous(SynchronousMode.QUORUM, false, 1)));
  }

  static Moment ago(long millis) {
    return Seen.NOW.minus(Duration.ofMillis(millis));
  }

  SeenBallot member(String name, MemberRole role, Map<String, Object> fields) {
    return member(name, role, base.store().member(name).orElseThrow().tags(), fields);
  }

  SeenBallot noFailover(String name) {
    Member old = Objects.requireNonNull(members.get(name));
    return member(name, old.role(), new Tags(Map.of("nofailover", true)), old.written());
  }

  private SeenBallot member(String name, MemberRole role, Tags tags, Map<String, Object> fields) {
    Member old = base.store().member(name).orElseThrow();
    members.put(
        name,
        new Member(
            name,
            old.connectUrl(),
            old.apiUrl(),
            old.state(),
            role,
            tags,
            old.replication(),
            fields,
            old.lease()));
    return this;
  }

  SeenBallot silentFor(long millis) {
    contact = new LeaderContact(Optional.of(ago(millis + 80)), Optional.of(ago(millis)));
    return this;
  }

  SeenBallot answered(long millis) {
    contact = new LeaderContact(Optional.of(ago(millis)), Optional.empty());
    return this;
  }

  /** A ballot that the watch has reported, and no earlier cycle has read. */
  SeenBallot reported(long millis) {
    ballot = Optional.of(new Ballot(new TreeMap<>(), 9, ago(millis)));
    return this;
  }

  SeenBallot openFor(long millis) {
    return reported(millis)
        .remembering(
            new BallotMemory(Optional.of(ago(millis)), Optional.of(ago(0)), Optional.empty()));
  }

  SeenBallot remembering(BallotMemory known) {
    memory = known;
    return this;
  }

  SeenBallot vote(String name, int timeline, long position, long priority) {
    var votes = new TreeMap<>(ballot.orElseThrow().votes());
    votes.put(name, new Ballot.Vote(timeline, new Lsn(position), priority));
    ballot = Optional.of(new Ballot(votes, 9, ballot.orElseThrow().seen()));
    return this;
  }

  Observation now() {
    StoreView keys = base.store();
    AgentMemory known = base.memory();
    var store =
        new StoreView(
            keys.leader(),
            members,
            keys.configuration(),
            keys.initialize(),
            keys.failover(),
            keys.timelines(),
            keys.released(),
            keys.status(),
            keys.sync(),
            keys.failsafe(),
            keys.renewal(),
            keys.statusSeen(),
            keys.unreadable(),
            keys.bootstrapping(),
            ballot,
            keys.acquired(),
            keys.epoch(),
            keys.unfenced());
    return new Observation(
        base.now(),
        base.wallClock(),
        base.node(),
        base.settings(),
        new Observation.StoreReport(
            base.storeReachable(),
            store,
            base.lease(),
            Optional.empty(),
            base.fromStore().capabilities()),
        base.fromServer(),
        new Observation.PeerReport(
            base.fromPeers().answers(),
            Seen.NOW,
            base.fromPeers().failsafeLeader(),
            false,
            contact),
        base.job(),
        base.wanted(),
        new AgentMemory(
            known.server(),
            known.failures(),
            known.lastLeader(),
            known.lastRead(),
            known.vacancy(),
            known.takeUnanswered(),
            known.synchronous(),
            memory,
            known.store(),
            known.race()));
  }

  List<Action> actions() {
    return HaPolicy.STANDARD.decide(now()).actions();
  }

  boolean closes() {
    return HaPolicy.standing(now()).stream()
        .anyMatch(each -> each.actions().contains(new Action.CloseBallot()));
  }
}
