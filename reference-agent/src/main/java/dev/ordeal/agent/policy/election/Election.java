package dev.ordeal.agent.policy.election;

import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.agent.policy.model.RaceMemory;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.TakeoverDelay;
import dev.ordeal.agent.policy.model.UnfencedLeader;
import dev.ordeal.agent.policy.model.UnreadableKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Whether this node joins the leader race while the leader key is free. Pure.
 *
 * <p>The store ensures a single winner: the key is created, never overwritten. The conditions here
 * make the winner a safe one, and hold for as long as it takes. Which of several safe candidates
 * goes first is only a {@link Precedence}, and ends after a time.
 */
public final class Election {
  private Election() {}

  /** Why this node is not a candidate; empty if it is one. */
  public static Optional<String> objection(Observation seen) {
    return preconditions(seen)
        .or(() -> missingKey(seen))
        .or(() -> formerLeader(seen))
        .or(() -> position(seen))
        .or(() -> Precedence.objection(seen))
        .or(() -> TakeoverDelay.objection(seen))
        .or(() -> outdatedAnswers(seen))
        .or(() -> Votes.objection(seen))
        .or(() -> Precedence.preferredIsSilent(seen));
  }

  /** Why this node cannot lead, whatever the state of the others. */
  public static Optional<String> ownObjection(Observation seen) {
    return preconditions(seen).or(() -> missingKey(seen)).or(() -> position(seen));
  }

  /** The race after {@code seen}; empty unless only its WAL or a rival holds this node back. */
  public static Optional<RaceMemory> race(Observation seen) {
    boolean isOpen =
        seen.storeReachable()
            && seen.store().leader().isEmpty()
            && seen.server().isReplica()
            && seen.fromPeers().failsafeLeader().isEmpty()
            && preconditions(seen)
                .or(() -> missingKey(seen))
                .or(() -> formerLeader(seen))
                .or(() -> TakeoverDelay.objection(seen))
                .isEmpty();
    if (!isOpen) {
      return Optional.empty();
    }
    List<String> replicas =
        seen.answers().stream().filter(PeerAnswer::isReplica).map(PeerAnswer::name).toList();
    return seen.memory()
        .race()
        .filter(known -> known.replicas().containsAll(replicas))
        .or(() -> Optional.of(new RaceMemory(seen.now(), replicas)));
  }

  /** Whether the race has been open for {@code time}. */
  static boolean hasLasted(Observation seen, Duration time) {
    return race(seen).filter(race -> !seen.now().isBefore(race.since().plus(time))).isPresent();
  }

  private static Optional<String> preconditions(Observation seen) {
    if (seen.settings().paused() && !seen.isCandidate(seen.me())) {
      return Optional.of(
          "PAUSE: waiting for a primary; no replica is promoted in maintenance mode");
    }
    if (seen.lease().id().isEmpty()) {
      return Optional.of("not joining the leader race: this node has no DCS lease yet");
    }
    if (!seen.lease().holds(seen.now())) {
      return Optional.of(
          "not joining the leader race: the DCS lease of this node was not renewed in time");
    }
    if (seen.memory().isOutAfterFailedPromotion(seen.now())) {
      return Optional.of(
          "not joining the leader race: the last promotion of this node failed, so other nodes go"
              + " first");
    }
    if (seen.tags().noFailover()) {
      return Optional.of("following a different leader because I am not allowed to promote");
    }
    if (seen.memory().server().duplicateTimeline() && !seen.isForced(seen.me())) {
      return Optional.of(
          "not allowed to promote: my timeline has the number of the last leader's, but different"
              + " WAL");
    }
    if (seen.node().watchdogFailed()) {
      return Optional.of(
          "not allowed to promote: the watchdog is required but not usable; check the watchdog"
              + " device");
    }
    if (Eligibility.isOutOfFailsafe(seen, seen.me())) {
      return Optional.of("not allowed to promote: this node is not listed in /failsafe in the DCS");
    }
    return Optional.empty();
  }

  /** A limit that cannot be checked is not met, unless all members are there to be compared. */
  private static Optional<String> missingKey(Observation seen) {
    return seen.isForced(seen.me())
        ? Optional.empty()
        : unreadableKey(seen).or(() -> lostHistory(seen));
  }

  private static Optional<String> unreadableKey(Observation seen) {
    return seen.store().unreadable().stream()
        .filter(key -> isMissed(seen, key) && !allMembersAnswer(seen))
        .findFirst()
        .map(key ->
            "not allowed to promote: /"
                + key.key()
                + " in the DCS is invalid; delete that key, or request a failover to a candidate");
  }

  private static boolean allMembersAnswer(Observation seen) {
    return seen.record().leader().isPresent()
        && Witnesses.without(seen, PeerAnswer::isReplica).isEmpty();
  }

  /** If the key {@code sync} is lost too, the {@link Votes} ask for the same members. */
  private static Optional<String> lostHistory(Observation seen) {
    if (!seen.settings().failover().checkTimeline() || seen.isSyncLost() || !isHistoryLost(seen)) {
      return Optional.empty();
    }
    return Optional.of(Witnesses.without(seen, answer -> answer.timeline().isPresent()))
        .filter(missing -> !missing.isEmpty())
        .map(missing ->
            "not allowed to promote: /history in the DCS is missing or outdated, and "
                + String.join(", ", missing)
                + " may be on a later timeline; start them, or request a failover to a candidate");
  }

  /** Under Patroni and earlier releases the key is rightly absent until a promotion has ended. */
  private static boolean isHistoryLost(Observation seen) {
    int own = seen.server().wal().timeline().orElse(0);
    boolean wasDeleted =
        seen.store().timelines().history().isEmpty()
            && (seen.record().historySeen() || (own > 1 && own < seen.newestTimeline()));
    return !seen.isStandbyCluster()
        && seen.record().leader().isPresent()
        && (wasDeleted || seen.isStoreOutdated());
  }

  private static boolean isMissed(Observation seen, UnreadableKey key) {
    StoreView store = seen.store();
    return switch (key) {
      case STATUS -> store.status().optime().isEmpty() && !seen.settings().isSynchronous();
      case FAILSAFE -> store.failsafe().isEmpty() && seen.settings().failsafeMode();
      case HISTORY ->
          store.timelines().history().isEmpty()
              && seen.settings().failover().checkTimeline()
              && !seen.isStandbyCluster();
      case TIMELINE -> false;
    };
  }

  /** No lease limits a leader that has entered maintenance mode and not learned of its end. */
  private static Optional<String> formerLeader(Observation seen) {
    Optional<String> alive =
        seen.answers().stream()
            .filter(PeerAnswer::primary)
            .findFirst()
            .map(answer -> "Primary (" + answer.name() + ") is still alive");
    return alive.or(() ->
        seen.store()
            .unfenced()
            .map(UnfencedLeader::name)
            .filter(name -> !name.equals(seen.me()) && !seen.isForced(seen.me()))
            .filter(name -> !hasStoppedWriting(seen, name))
            .map(name ->
                "not allowed to promote: "
                    + name
                    + " was the leader in maintenance mode and may still accept writes; if it is"
                    + " down, request a failover to a candidate"));
  }

  private static boolean hasStoppedWriting(Observation seen, String name) {
    boolean isStopped =
        seen.store()
            .member(name)
            .filter(member -> member.state().equals(ServerState.STOPPED.text()))
            .isPresent();
    return seen.answer(name)
        .filter(answer -> answer.isReplica() || (answer.reachable() && isStopped))
        .isPresent();
  }

  /**
   * The candidate of a failover may lag, but not be on an old timeline: a leader that refused to
   * hand over to it, and died before it could clear the request, leaves the request behind.
   */
  private static Optional<String> position(Observation seen) {
    if (seen.server().wal().position().isEmpty()) {
      return Optional.of(
          "not allowed to promote: the end of my WAL is unknown, or recovery follows a timeline"
              + " that my WAL has diverged from");
    }
    if (!Eligibility.isWithinLagLimit(seen, seen.store().sync(), Votes.Voter.me(seen))) {
      return Optional.of("My wal position exceeds maximum replication lag");
    }
    return Eligibility.isBehindInTimeline(seen, seen.server().wal().timeline())
        ? Optional.of("My timeline is behind the last known timeline of the cluster")
        : Optional.empty();
  }

  private static Optional<String> outdatedAnswers(Observation seen) {
    if (seen.isReadOutdated()) {
      return Optional.of(
          "delaying the leader race: another member has seen a later state of the DCS");
    }
    return Votes.areNeeded(seen) && TakeoverDelay.outlastedAnswers(seen)
        ? Optional.of(
            "delaying the leader race: the votes were requested while the former leader could still"
                + " accept writes")
        : Optional.empty();
  }

  /** Whether this node is known to have as much WAL as a peer. */
  public static boolean hasWalOf(Observation seen, PeerAnswer answer) {
    return answer
        .position()
        .flatMap(its -> seen.server().wal().position().map(its::compareTo))
        .filter(ahead -> ahead <= 0)
        .isPresent();
  }
}
