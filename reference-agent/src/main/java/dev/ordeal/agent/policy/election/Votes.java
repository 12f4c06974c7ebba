package dev.ordeal.agent.policy.election;

import dev.ordeal.agent.policy.model.ManualFailover;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.names.Lsn;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Counts the votes for a candidate in quorum mode. A voter supports a candidate only if the end of
 * its WAL is known and not ahead of the candidate's. Pure.
 */
public final class Votes {
  private Votes() {}

  /** Timeline and WAL position that one node reports. */
  public record Voter(String name, Optional<Integer> timeline, Optional<Lsn> position) {
    static Voter me(Observation seen) {
      return new Voter(seen.me(), seen.server().wal().timeline(), seen.server().wal().position());
    }

    public static Voter of(PeerAnswer answer) {
      return new Voter(answer.name(), answer.timeline(), answer.position());
    }
  }

  /** The last leader has every acknowledged write; any other candidate needs votes. */
  static boolean suffice(Observation seen, Voter candidate) {
    return suffice(seen, seen.store().sync(), candidate);
  }

  /** As {@link #suffice(Observation, Voter)}, if the key {@code sync} had this value. */
  public static boolean suffice(Observation seen, SyncState sync, Voter candidate) {
    return !areNeeded(seen, sync, candidate.name())
        || count(seen, sync, candidate) >= sync.quorum();
  }

  /** Whether this node depends on the vote of another. */
  public static boolean areNeeded(Observation seen) {
    return areNeeded(seen, seen.store().sync(), seen.me());
  }

  private static boolean areNeeded(Observation seen, SyncState sync, String candidate) {
    // The key keeps its quorum until the leader has acted on a change to synchronous mode.
    boolean counts =
        seen.settings().isQuorum() || (seen.settings().isSynchronous() && sync.quorum() > 0);
    return counts
        && sync.exists()
        && sync.leader().filter(candidate::equalsIgnoreCase).isEmpty()
        && (sync.quorum() > 0 || !sync.isStandby(candidate));
  }

  /** Number of other voters that support {@code candidate}; one less if it is no voter itself. */
  static long count(Observation seen, SyncState sync, Voter candidate) {
    // Where positions cannot be confirmed, a manual failover is the operator's way to a primary.
    boolean forced =
        seen.store().isCandidate(candidate.name())
            && seen.store().failover().filter(ManualFailover::isSwitchover).isEmpty();
    Stream<Voter> peers =
        seen.answers().stream()
            .filter(answer -> forced || reportsEndOfWal(seen, answer))
            .map(Voter::of);
    long others =
        Stream.concat(Stream.of(Voter.me(seen)), peers)
            .filter(voter -> !voter.name().equals(candidate.name()))
            .filter(voter -> sync.isStandby(voter.name()))
            .filter(voter -> isNotAhead(seen, voter, candidate))
            .count();
    return (sync.isStandby(candidate.name()) ? 0 : -1) + others;
  }

  /**
   * Patroni, like earlier releases of this agent, reports the replayed position as received while
   * PostgreSQL has none, so an answer needs a confirmation: the member key has {@code receive_lsn}
   * only if the end of the WAL is known. Patroni writes it late, and before 4.1 publishes neither
   * that nor {@code replay_lsn}.
   */
  private static boolean reportsEndOfWal(Observation seen, PeerAnswer answer) {
    if (answer.streamed() == PeerAnswer.Streamed.RECEIVED_MORE_THAN_REPLAYED) {
      return true;
    }
    return seen.store()
        .member(answer.name())
        .filter(member -> {
          boolean received = member.written().containsKey("receive_lsn");
          if (member.isReferenceAgent()) {
            return received;
          }
          return member.written().containsKey("replay_lsn")
              ? received && member.replication().position().equals(answer.position())
              : answer.streamed() == PeerAnswer.Streamed.REPLAYED_NEWER_COMMIT;
        })
        .isPresent();
  }

  /**
   * WAL on a timeline that the cluster has left does not count: the server promoted from there had
   * the votes of those that had acknowledged. If the candidate was promoted manually, only voters
   * on its own timeline are certain to have nothing that it lacks.
   */
  private static boolean isNotAhead(Observation seen, Voter voter, Voter candidate) {
    if (voter.position().isEmpty() || candidate.position().isEmpty()) {
      return false;
    }
    if (ManualPromotion.isOn(seen, candidate.timeline())
        && !voter.timeline().equals(candidate.timeline())) {
      return false;
    }
    return voter.position().get().compareTo(candidate.position().get()) <= 0
        || (voter.timeline().isPresent() && Eligibility.isBehindInTimeline(seen, voter.timeline()));
  }
}
