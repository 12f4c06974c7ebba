package dev.ordeal.agent.policy.election;

import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.SynchronousCommitSetting;
import dev.ordeal.agent.policy.model.Tags;
import dev.ordeal.agent.policy.model.UnreadableKey;
import dev.ordeal.names.Lsn;
import java.util.Optional;
import java.util.stream.IntStream;

/** Whether another node could lead. Pure. */
public final class Eligibility {
  private Eligibility() {}

  public static boolean anotherCouldLead(Observation seen) {
    return seen.answers().stream().anyMatch(answer -> couldReplaceLeader(seen, answer));
  }

  /** Whether it could take over from a leader that has failed. */
  public static boolean couldReplaceLeader(Observation seen, PeerAnswer answer) {
    return isEligible(seen, answer) || couldLeadDespiteLag(seen, seen.store().sync(), answer);
  }

  /** Whether it could be elected by {@code sync} at any lag. Patroni always applies the limit. */
  public static boolean couldLeadDespiteLag(Observation seen, SyncState sync, PeerAnswer answer) {
    return answer.isAble()
        && answer.isReplica()
        && sync.isStandby(answer.name())
        && isExemptFromLagLimit(seen, sync, Votes.Voter.of(answer))
        && !isBehindInTimeline(seen, answer.timeline())
        && Votes.suffice(seen, sync, Votes.Voter.of(answer))
        && seen.store().member(answer.name()).filter(Member::isReferenceAgent).isPresent();
  }

  /** Whether {@code maximum_lag_on_failover} lets it be elected. */
  static boolean isWithinLagLimit(Observation seen, SyncState sync, Votes.Voter node) {
    return seen.isForced(node.name())
        || isExemptFromLagLimit(seen, sync, node)
        || !lagsTooMuch(seen, node.position());
  }

  /**
   * With synchronous replication a node is elected only with every acknowledged commit. What it
   * lacks of the published position was never acknowledged, and a bulk load makes that any amount.
   * The leader that has published the position does not lack it unless it has lost WAL.
   */
  private static boolean isExemptFromLagLimit(Observation seen, SyncState sync, Votes.Voter node) {
    boolean isOfPredecessor = seen.newestTimeline() > Math.max(1, seen.store().timeline());
    return seen.settings().isSynchronous()
        && SynchronousCommitSetting.of(seen.settings()).waitsForStandbys()
        && (isOfPredecessor
            || (!seen.isSyncLost()
                && (sync.isStandby(node.name()) || Votes.haveQuorum(seen, sync, node))));
  }

  /** Reachable, allowed, not too far behind; in synchronous mode a synchronous standby. */
  public static boolean isEligible(Observation seen, PeerAnswer answer) {
    return couldLead(seen, answer)
        && (!seen.settings().isSynchronous() || seen.store().sync().isStandby(answer.name()));
  }

  /** As {@link #isEligible}, synchronous or not. */
  public static boolean couldLead(Observation seen, PeerAnswer answer) {
    return answer.isAble()
        && !answer.primary()
        && !lagsTooMuch(seen, answer.position())
        && !isBehindInTimeline(seen, answer.timeline());
  }

  /**
   * Whether {@code position} is unknown, or lags the last published one by more than {@code
   * maximum_lag_on_failover}.
   */
  static boolean lagsTooMuch(Observation seen, Optional<Lsn> position) {
    long limit = seen.settings().failover().maximumLag();
    return position.isEmpty()
        || seen.store()
            .status()
            .optime()
            .or(() -> insteadOfStatus(seen))
            .filter(published -> published.minus(position.get()) > limit)
            .isPresent();
  }

  /** The position of the last leader, if the key {@code status} is invalid. */
  private static Optional<Lsn> insteadOfStatus(Observation seen) {
    return seen.record()
        .leaderName()
        .filter(_ -> seen.store().isUnreadable(UnreadableKey.STATUS))
        .flatMap(seen::answer)
        .flatMap(PeerAnswer::position);
  }

  /**
   * Whether {@code check_timeline} keeps a node on {@code timeline} from leading: the cluster is on
   * a later one. Both the store's history and any node can show that: a leader cut off from the
   * store during its promotion wrote no history, but its replicas have the writes that it
   * acknowledged. A standby cluster starts no timelines itself.
   */
  static boolean isBehindInTimeline(Observation seen, Optional<Integer> timeline) {
    return seen.settings().failover().checkTimeline()
        && !seen.isStandbyCluster()
        && (timeline.isEmpty() || timeline.get() < newestTimeline(seen));
  }

  /** A timeline that no leader is known to have begun counts only on a node that may lead. */
  private static int newestTimeline(Observation seen) {
    IntStream answered =
        seen.answers().stream()
            .filter(answer -> counts(seen, Votes.Voter.of(answer), answer.tags()))
            .flatMap(answer -> answer.timeline().stream())
            .mapToInt(Integer::intValue);
    int own =
        seen.server()
            .wal()
            .timeline()
            .filter(_ -> counts(seen, Votes.Voter.me(seen), seen.tags()))
            .orElse(0);
    return answered.reduce(Math.max(own, seen.store().timeline()), Math::max);
  }

  private static boolean counts(Observation seen, Votes.Voter node, Tags tags) {
    return !ManualPromotion.isOn(seen, node.timeline())
        || (isListed(seen, node.name())
            && !tags.noFailover()
            && !isOutOfFailsafe(seen, node.name())
            && !lagsTooMuch(seen, node.position()));
  }

  /** Whether it has answered as a replica, with a position that can be compared. */
  static boolean isComparable(Observation seen, PeerAnswer answer) {
    return answer.isReplica()
        && seen.store()
            .member(answer.name())
            .filter(member -> member.written().containsKey(Member.DUPLICATE_TIMELINE))
            .isEmpty();
  }

  /** False only if the key {@code sync} is in force and does not name it. */
  static boolean isListed(Observation seen, String name) {
    return !seen.settings().isSynchronous()
        || seen.isSyncLost()
        || !seen.store().sync().exists()
        || seen.store().sync().names(name);
  }

  /** In failsafe mode only members on the last leader's list may lead. */
  public static boolean isOutOfFailsafe(Observation seen, String name) {
    return seen.settings().failsafeMode()
        && !seen.store().failsafe().isEmpty()
        && !seen.store().failsafe().containsKey(name);
  }
}
