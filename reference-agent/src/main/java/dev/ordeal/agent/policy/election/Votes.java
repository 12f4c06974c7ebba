package dev.ordeal.agent.policy.election;

import dev.ordeal.agent.policy.model.ClusterRecord;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.names.Lsn;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Stream;

/**
 * Whether a candidate is known to have every commit that was acknowledged with synchronous
 * replication. Pure.
 *
 * <p>By the key {@code sync}, its leader has them, and so has one of any {@code quorum} + 1 of its
 * standbys. A node votes for a candidate that has all of its WAL. If that key is lost, any member
 * may have led last, so all of them must answer. See {@code model/election.pml}.
 */
public final class Votes {
  private Votes() {}

  /**
   * Timeline and WAL position that one node reports.
   *
   * @param unreplayedWal whether it has WAL that may be of a later timeline than it reports
   */
  public record Voter(
      String name, Optional<Integer> timeline, Optional<Lsn> position, boolean unreplayedWal) {
    static Voter me(Observation seen) {
      Server.Wal wal = seen.server().wal();
      return new Voter(
          seen.me(), wal.timeline(), wal.position(), !wal.position().equals(wal.replayed()));
    }

    public static Voter of(PeerAnswer answer) {
      return new Voter(answer.name(), answer.timeline(), answer.position(), answer.unreplayedWal());
    }
  }

  /** Why this node may lack an acknowledged commit; empty if it has all, or need not have them. */
  public static Optional<String> objection(Observation seen) {
    Voter me = Voter.me(seen);
    SyncState sync = seen.store().sync();
    if (suffice(seen, me)) {
      return Optional.empty();
    }
    if (seen.isSyncLost()) {
      return Optional.of(
          "not allowed to promote: /sync in the DCS is missing, invalid or outdated, and "
              + String.join(", ", missingWitnesses(seen, me))
              + " may have commits that this node lacks; start them, or request a failover to a"
              + " candidate");
    }
    return Optional.of(
        seen.settings().isQuorum() || sync.isStandby(seen.me())
            ? "not allowed to promote: not enough votes for the quorum: "
                + count(seen, sync, me)
                + " of "
                + sync.quorum()
            : "following a different leader because I am not allowed to promote: /sync does not"
                + " list this node");
  }

  static boolean suffice(Observation seen, Voter candidate) {
    return suffice(seen, seen.store().sync(), candidate);
  }

  /** As {@link #suffice(Observation, Voter)}, if the key {@code sync} had this value. */
  public static boolean suffice(Observation seen, SyncState sync, Voter candidate) {
    if (!areNeeded(seen, sync, candidate.name())) {
      return true;
    }
    return seen.isSyncLost()
        ? missingWitnesses(seen, candidate).isEmpty()
        : haveQuorum(seen, sync, candidate)
            || voters(seen, candidate).anyMatch(voter -> sync.isLeader(voter.name()));
  }

  /** Whether this node depends on the vote of another. */
  public static boolean areNeeded(Observation seen) {
    return areNeeded(seen, seen.store().sync(), seen.me());
  }

  private static boolean areNeeded(Observation seen, SyncState sync, String candidate) {
    boolean hasAll = sync.isLeader(candidate) || (sync.quorum() == 0 && sync.isStandby(candidate));
    return !seen.isForced(candidate)
        && (seen.isSyncLost() || (seen.settings().isSynchronous() && sync.exists() && !hasAll));
  }

  /** Whether enough of the standbys in {@code sync} vote for {@code candidate}. */
  static boolean haveQuorum(Observation seen, SyncState sync, Voter candidate) {
    return count(seen, sync, candidate) >= sync.quorum();
  }

  /** Number of other standbys that vote for {@code candidate}; one less if it is none itself. */
  private static long count(Observation seen, SyncState sync, Voter candidate) {
    return voters(seen, candidate).filter(voter -> sync.isStandby(voter.name())).count()
        - (sync.isStandby(candidate.name()) ? 0 : 1);
  }

  /**
   * The members that keep {@code candidate} from leading without the key {@code sync}. Each must
   * vote for it, unless it has no data. If the last leader votes, it suffices that an asynchronous
   * replica answers with a record that shows no later one.
   */
  private static SortedSet<String> missingWitnesses(Observation seen, Voter candidate) {
    ClusterRecord record = seen.record();
    SortedSet<String> lastLeaders = Witnesses.lastLeaders(seen);
    SortedSet<String> missing = Witnesses.all(seen);
    if (!lastLeaders.isEmpty() && missing.containsAll(lastLeaders)) {
      Stream.concat(
              Stream.of(seen.me()),
              seen.answers().stream()
                  .filter(answer -> isKnownFollower(record, answer))
                  .map(PeerAnswer::name))
          .filter(name -> !lastLeaders.contains(name) && !record.sync().isStandby(name))
          .forEach(missing::remove);
    }
    voters(seen, candidate).forEach(voter -> missing.remove(voter.name()));
    missing.remove(candidate.name());
    return missing;
  }

  /** This node's record takes in that of an answer only after the cycle. */
  private static boolean isKnownFollower(ClusterRecord mine, PeerAnswer answer) {
    ClusterRecord its = answer.record();
    return its.leader().isPresent() && !mine.gainsLeaderFrom(its);
  }

  /** The other nodes that vote for {@code candidate}. */
  private static Stream<Voter> voters(Observation seen, Voter candidate) {
    Stream<Voter> peers =
        seen.answers().stream()
            .filter(answer -> answer.isReplica() && reportsEndOfWal(seen, answer))
            .map(answer ->
                answer.orTimeline(
                    seen.store()
                        .member(answer.name())
                        .flatMap(member -> member.replication().timeline())))
            .map(Voter::of);
    return Stream.concat(Stream.of(Voter.me(seen)), peers)
        .filter(voter -> !voter.name().equals(candidate.name()))
        .filter(voter -> supports(seen, voter, candidate));
  }

  /**
   * Patroni reports the replayed position as received while PostgreSQL has none, although more WAL
   * may be on its disk. So its answer needs a confirmation: from version 4.1 on, its member key has
   * {@code receive_lsn} only if the end of the WAL is known. An agent that keeps a record reports
   * no position unless it is certain.
   */
  private static boolean reportsEndOfWal(Observation seen, PeerAnswer answer) {
    return answer.unreplayedWal()
        || answer.record().leader().isPresent()
        || seen.store()
            .member(answer.name())
            .filter(member -> member.written().containsKey("receive_lsn"))
            .filter(member ->
                member.isReferenceAgent()
                    || member.replication().position().equals(answer.position()))
            .isPresent();
  }

  /**
   * Timelines are compared first. A leader had every earlier commit when it began its timeline, so
   * WAL that is left over on an older one does not count. A timeline that was begun manually shows
   * nothing of the kind. WAL that is not replayed may be of any timeline up to the newest.
   */
  private static boolean supports(Observation seen, Voter voter, Voter candidate) {
    if (voter.position().isEmpty() || candidate.position().isEmpty()) {
      return false;
    }
    boolean isNotAhead = voter.position().get().compareTo(candidate.position().get()) <= 0;
    if (ManualPromotion.isOn(seen, candidate.timeline())) {
      return isNotAhead && voter.timeline().equals(candidate.timeline());
    }
    if (voter.timeline().isEmpty() || candidate.timeline().isEmpty()) {
      return isNotAhead && seen.lastSync().isStandby(candidate.name());
    }
    int order = candidate.timeline().get().compareTo(voter.timeline().get());
    if (order > 0) {
      boolean isClaimed =
          voter.unreplayedWal()
              ? isNotAhead && isCurrent(seen, candidate.timeline())
              : isOfLeader(seen, candidate.timeline());
      // Only the candidate itself knows where its timeline began.
      return isClaimed
          && !(candidate.name().equals(seen.me()) && ManualPromotion.mayLackWalOf(seen, voter));
    }
    return isNotAhead && (order == 0 || ManualPromotion.isOn(seen, voter.timeline()));
  }

  /** Whether {@code timeline} is the newest that was claimed, or the last in the history. */
  private static boolean isCurrent(Observation seen, Optional<Integer> timeline) {
    return timeline
        .filter(it -> it == seen.newestTimeline() || it == seen.store().timeline())
        .isPresent();
  }

  /** Whether a leader has begun {@code timeline}, even if a successor has claimed a later one. */
  static boolean isOfLeader(Observation seen, Optional<Integer> timeline) {
    return isCurrent(seen, timeline)
        || timeline.filter(seen.record().claims()::contains).isPresent();
  }
}
