package dev.ordeal.agent.policy.synchronous;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.StandbyName;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.synchronous.Quorum.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies {@link Quorum} to what the leader sees, in synchronous and in quorum mode. Pure. */
final class SynchronousPlanner {
  private SynchronousPlanner() {}

  /** The next writes; empty if the state is complete or a standby has to catch up. */
  static List<Action> next(Observation seen) {
    Quorum now = present(seen);
    List<Member> wanted = SynchronousCandidates.chosen(seen);
    List<Action> writes = new ArrayList<>();
    Step step = readable(seen, now, step(seen, now, wanted));
    if (step instanceof Step.Key(var voters, int quorum)) {
      long revision = seen.store().sync().revision();
      writes.add(new Action.WriteSync(SyncState.of(seen.me(), voters, quorum, revision)));
      // The names follow at once, since commits may be waiting for a standby that is gone.
      step = step(seen, now.withKey(voters, quorum), wanted);
    }
    // The same standbys are written differently after a change of the mode or of their agent.
    String names = SynchronousNames.of(seen.settings(), wanted).toString();
    boolean respelled =
        step instanceof Step.Nothing
            && !wanted.isEmpty()
            && !names.equals(seen.server().replication().synchronousNames());
    if (step instanceof Step.Names || respelled) {
      writes.add(new Action.SetSynchronousNames(names));
    }
    return writes;
  }

  private static Step step(Observation seen, Quorum now, List<Member> wanted) {
    if (!wanted.isEmpty()) {
      return now.step(
          namesOf(wanted),
          SynchronousNames.of(seen.settings(), wanted).count(),
          SynchronousCandidates.confirmed(seen));
    }
    if (seen.settings().synchronous().strict()) {
      // The last standbys stay: they have the last commits, and no other can be acknowledged.
      return now.isSafe() && now.waitsForNames()
          ? new Step.Nothing()
          : now.voters().isEmpty() ? new Step.Names(Set.of(), 1) : Step.EMPTY_KEY;
    }
    return isWithdrawing(seen, now)
        ? now.stepToNames(Set.of(), 0)
        : now.step(Set.of(), 0, Set.of());
  }

  /** A standby stops once it has left the key, so it stays there while commits may wait for it. */
  private static boolean isWithdrawing(Observation seen, Quorum now) {
    Server.Replication replication = seen.server().replication();
    return (now.count() > 0 || replication.namesEffectiveAt().isEmpty())
        && now.voters().stream()
            .flatMap(voter -> seen.store().member(voter).stream())
            .anyMatch(voter -> SynchronousCandidates.standby(seen, voter).isPresent());
  }

  /** Outside quorum mode, Patroni takes each listed standby to have every commit. */
  private static Step readable(Observation seen, Quorum now, Step step) {
    if (seen.settings().isQuorum()) {
      return step;
    }
    boolean misleads =
        step instanceof Step.Key(var voters, int quorum)
            ? quorum > 0 && !voters.stream().allMatch(voter -> countsVotes(seen, voter))
            : now.quorum() > 0
                && now.voters().stream()
                    .flatMap(voter -> seen.store().member(voter).stream())
                    .anyMatch(voter -> !voter.isReferenceAgent());
    return misleads ? Step.EMPTY_KEY : step;
  }

  private static boolean countsVotes(Observation seen, String name) {
    return seen.store()
        .member(name)
        .map(Member::isReferenceAgent)
        .orElseGet(() -> seen.memory().synchronous().marking().contains(name));
  }

  /**
   * The key for this node's promotion. The former leader takes its place among the voters: any
   * group that was large enough with this node has the earlier commits with that one too. Later
   * commits are covered only if they wait from the start. Patroni and earlier releases would elect
   * a former leader by the length of its diverged WAL, so with them only this node may be promoted.
   */
  static SyncState keyForPromotion(Observation seen) {
    SyncState sync = seen.store().sync();
    Quorum now = present(seen);
    Set<String> holders = new TreeSet<>(now.voters());
    sync.leader().ifPresent(holders::add);
    holders.removeIf(seen.me()::equalsIgnoreCase);
    List<Member> expected = ExpectedStandbys.members(seen);
    Quorum next =
        seen.memory()
            .synchronous()
            .pending(seen.server())
            .map(names -> withNames(seen, names))
            .orElse(now);
    Step.Key forNext = now.withKey(holders, sync.quorum()).keyForBoth(next.names(), next.count());
    Step.Key key =
        next.withKey(forNext.voters(), forNext.quorum())
            .keyForBoth(namesOf(expected), SynchronousNames.of(seen.settings(), expected).count());
    boolean waits =
        now.waitsForNames()
            && next.waitsForNames()
            && seen.server().replication().namesEffectiveAt().isPresent();
    boolean understood =
        seen.store().members().values().stream().allMatch(Member::marksName)
            && seen.memory().synchronous().marking().containsAll(key.voters());
    return !seen.isSyncLost() && waits && understood && key.voters().size() > key.quorum()
        ? SyncState.of(seen.me(), key.voters(), key.quorum(), sync.revision())
        : SyncState.of(seen.me(), Set.of(), 0, sync.revision());
  }

  private static Set<String> namesOf(List<Member> members) {
    return members.stream().map(Member::name).collect(Collectors.toCollection(TreeSet::new));
  }

  /** The key and the server's parameter, in terms of members. */
  static Quorum present(Observation seen) {
    return withNames(seen, seen.server().replication().synchronousNames());
  }

  private static Quorum withNames(Observation seen, String parameter) {
    SyncState sync = seen.store().sync();
    SynchronousNames names = SynchronousNames.parse(parameter);
    return new Quorum(
        members(seen, sync.standbys().stream()),
        sync.quorum(),
        members(seen, names.standbys().stream()),
        names.count());
  }

  private static Set<String> members(Observation seen, Stream<String> names) {
    return names
        .map(name ->
            Stream.concat(
                    seen.store().members().keySet().stream(),
                    seen.store().sync().standbys().stream())
                .filter(member -> StandbyName.isOf(name, member))
                .findFirst()
                .orElseGet(() -> StandbyName.unmarked(name)))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
