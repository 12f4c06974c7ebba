package dev.ordeal.agent.policy.election;

import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.SynchronousCommitSetting;
import dev.ordeal.agent.policy.model.Tags;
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
        && isExemptFromLagLimit(seen, sync, answer.name())
        && !isBehindInTimeline(seen, answer.timeline())
        && Votes.suffice(seen, sync, Votes.Voter.of(answer))
        && seen.store().member(answer.name()).filter(Member::isReferenceAgent).isPresent();
  }

  /**
   * A standby in {@code sync} is elected only with every acknowledged commit. What it lacks of the
   * leader's published position was never acknowledged, and a bulk load makes that any amount.
   */
  static boolean isExemptFromLagLimit(Observation seen, SyncState sync, String name) {
    return seen.settings().isSynchronous()
        && SynchronousCommitSetting.of(seen.settings()).waitsForStandbys()
        && sync.isStandby(name);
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
            .filter(published -> published.minus(position.get()) > limit)
            .isPresent();
  }

  /**
   * Whether {@code check_timeline} keeps a node on {@code timeline} from leading: the cluster is on
   * a later one. Both the store's history and any eligible node can show that: a leader cut off
   * from the store during its promotion wrote no history, but its replicas have the writes that it
   * acknowledged. A standby cluster starts no timelines itself.
   */
  static boolean isBehindInTimeline(Observation seen, Optional<Integer> timeline) {
    return seen.settings().failover().checkTimeline()
        && !seen.isStandbyCluster()
        && (timeline.isEmpty() || timeline.get() < newestTimeline(seen));
  }

  /**
   * Ignores nodes that may not lead: waiting for them would leave the cluster without a leader. A
   * node with a failed watchdog counts: after a repair it can lead, with its writes.
   */
  private static int newestTimeline(Observation seen) {
    IntStream answered =
        seen.answers().stream()
            .filter(PeerAnswer::reachable)
            .filter(answer -> mayLead(seen, answer.name(), answer.tags()))
            .filter(answer -> !lagsTooMuch(seen, answer.position()))
            .flatMap(answer -> answer.timeline().stream())
            .mapToInt(Integer::intValue);
    IntStream own =
        mayLead(seen, seen.me(), seen.tags()) && !lagsTooMuch(seen, seen.server().wal().position())
            ? seen.server().wal().timeline().stream().mapToInt(Integer::intValue)
            : IntStream.empty();
    return IntStream.concat(answered, own).reduce(seen.store().timeline(), Math::max);
  }

  /** Whether tags, the key {@code sync} and the failsafe list let {@code name} lead. */
  static boolean mayLead(Observation seen, String name, Tags tags) {
    SyncState sync = seen.store().sync();
    boolean isSynchronous = !seen.settings().isSynchronous() || !sync.exists() || sync.names(name);
    return isSynchronous && !tags.noFailover() && !isOutOfFailsafe(seen, name);
  }

  /** In failsafe mode only members on the last leader's list may lead. */
  public static boolean isOutOfFailsafe(Observation seen, String name) {
    return seen.settings().failsafeMode()
        && !seen.store().failsafe().isEmpty()
        && !seen.store().failsafe().containsKey(name);
  }
}
