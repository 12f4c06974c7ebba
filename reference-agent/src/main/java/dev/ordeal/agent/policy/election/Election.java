package dev.ordeal.agent.policy.election;

import dev.ordeal.agent.policy.election.Votes.Voter;
import dev.ordeal.agent.policy.model.Impairment;
import dev.ordeal.agent.policy.model.ManualFailover;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.SynchronousMode;
import dev.ordeal.agent.policy.model.TakeoverDelay;
import dev.ordeal.agent.policy.model.UnreadableKey;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether this node joins the leader race while the leader key is free. Pure.
 *
 * <p>The store ensures a single winner: the key is created, never overwritten. This class ensures
 * that the winner is eligible and that no reachable member is a better candidate.
 */
public final class Election {
  /** As long as Patroni sleeps after it has released the key. */
  private static final Duration HEAD_START = Duration.ofSeconds(2);

  private Election() {}

  /** Why this node is not a candidate; empty if it is one. */
  public static Optional<String> objection(Observation seen) {
    return preconditions(seen)
        .or(() -> synchronous(seen))
        .or(() -> request(seen))
        .or(() -> afterCrash(seen))
        .or(() -> unreadableKey(seen))
        .or(() -> position(seen))
        .or(() -> others(seen))
        .or(() -> TakeoverDelay.objection(seen))
        .or(() -> votes(seen))
        .or(() -> preferredIsSilent(seen));
  }

  /** Why this node cannot lead, whatever the state of the others. */
  public static Optional<String> ownObjection(Observation seen) {
    return preconditions(seen).or(() -> unreadableKey(seen)).or(() -> position(seen));
  }

  private static Optional<String> preconditions(Observation seen) {
    if (seen.settings().paused() && !isCandidate(seen)) {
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
      return notAllowed();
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

  /** In synchronous mode only nodes with every acknowledged write may be candidates. */
  private static Optional<String> synchronous(Observation seen) {
    return isSynchronousEnough(seen, seen.me())
        ? Optional.empty()
        : notAllowed().map(text -> text + ": /sync does not list this node");
  }

  /** A failover, other than a switchover, may name a node that is not synchronous. */
  private static boolean isSynchronousEnough(Observation seen, String name) {
    SyncState sync = seen.store().sync();
    return seen.settings().synchronous().mode() != SynchronousMode.ON
        || !sync.exists()
        || sync.names(name)
        || (seen.store().isCandidate(name)
            && seen.store().failover().filter(request -> !request.isSwitchover()).isPresent());
  }

  /** A limit that cannot be checked is not met. The requested candidate goes ahead regardless. */
  private static Optional<String> unreadableKey(Observation seen) {
    return Stream.of(UnreadableKey.values())
        .filter(key -> seen.store().isUnreadable(key) && isNeeded(seen, key) && !isCandidate(seen))
        .findFirst()
        .map(key ->
            "not allowed to promote: /"
                + key.key()
                + " in the DCS is invalid; delete that key, or request a failover to a candidate");
  }

  private static boolean isNeeded(Observation seen, UnreadableKey key) {
    return switch (key) {
      case STATUS -> !(seen.settings().isSynchronous() && seen.store().sync().exists());
      case FAILSAFE -> seen.settings().failsafeMode();
      case HISTORY -> seen.settings().failover().checkTimeline() && !seen.isStandbyCluster();
      case TIMELINE -> false;
    };
  }

  private static boolean isCandidate(Observation seen) {
    return seen.store().isCandidate(seen.me());
  }

  /**
   * An eligible requested candidate goes first, the former leader last. A node does not wait for
   * one that lacks votes, may not be promoted, or itself waits for a node that is ahead: the two
   * would wait for each other.
   */
  private static Optional<String> request(Observation seen) {
    Optional<ManualFailover> request = seen.store().failover();
    if (request.isEmpty() || isCandidate(seen)) {
      return Optional.empty();
    }
    Optional<String> candidate = request.get().candidate();
    boolean candidateIsEligible =
        candidate
            .flatMap(seen::answer)
            .filter(answer -> Eligibility.couldLead(seen, answer))
            .filter(answer -> !Eligibility.isOutOfFailsafe(seen, answer.name()))
            .filter(answer -> isSynchronousEnough(seen, answer.name()))
            .filter(answer -> Votes.suffice(seen, Voter.of(answer)))
            .isPresent();
    if (candidateIsEligible) {
      return Optional.of(
          "manual failover: waiting for " + candidate.orElse("") + " to acquire the leader key");
    }
    return isHandingOver(seen, seen.me()) && anotherCanWin(seen)
        ? Optional.of(
            "manual failover: not joining the leader race, because this node was the leader and"
                + " another node is eligible")
        : Optional.empty();
  }

  /** The request outlasts a successor that fails before it has cleared it. */
  private static boolean isHandingOver(Observation seen, String name) {
    return seen.store().failover().flatMap(ManualFailover::leader).filter(name::equals).isPresent();
  }

  /**
   * With {@code primary_start_timeout} 0 a crashed primary is to be replaced, but its server may be
   * back as a replica before another node has acquired the key.
   */
  private static Optional<String> afterCrash(Observation seen) {
    boolean yields =
        seen.settings().failover().primaryStartTimeout().isZero()
            && seen.memory().lastLeader().name().filter(seen.me()::equals).isPresent()
            && !isCandidate(seen)
            && anotherCanWin(seen)
            && TakeoverDelay.after(seen)
                .filter(vacancy -> seen.now().isBefore(vacancy.until().plus(HEAD_START)))
                .isPresent();
    return yields
        ? Optional.of(
            "delaying the leader race: this node was the leader, and primary_start_timeout 0 lets"
                + " another eligible node go first")
        : Optional.empty();
  }

  /** Whether another node can acquire the key without waiting for this one, the former leader. */
  private static boolean anotherCanWin(Observation seen) {
    return seen.answers().stream()
        .filter(answer -> Eligibility.isEligible(seen, answer))
        .filter(answer -> !Eligibility.isOutOfFailsafe(seen, answer.name()))
        .filter(answer -> Votes.suffice(seen, Voter.of(answer)))
        .filter(answer -> !isSuperseded(seen, Voter.of(answer)))
        .anyMatch(answer -> isLastSynchronousLeader(seen, seen.me()) || isCaughtUp(seen, answer));
  }

  /** Its synchronous standbys do not wait for it: what they lack was never acknowledged. */
  private static boolean isLastSynchronousLeader(Observation seen, String name) {
    return seen.store().sync().exists() && lastLeader(seen).filter(name::equals).isPresent();
  }

  /** Whether this node is known to have as much WAL as a peer. */
  public static boolean hasWalOf(Observation seen, PeerAnswer answer) {
    return compareToMine(seen, answer).filter(ahead -> ahead <= 0).isPresent();
  }

  private static boolean isCaughtUp(Observation seen, PeerAnswer answer) {
    return compareToMine(seen, answer).filter(ahead -> ahead >= 0).isPresent();
  }

  /**
   * The requested candidate may lag, but not be on an old timeline: a leader that refused to hand
   * over to it, and died before it could clear the request, leaves the request behind.
   */
  private static Optional<String> position(Observation seen) {
    if (seen.server().wal().position().isEmpty()) {
      return Optional.of(
          "not allowed to promote: the end of my WAL is unknown, or recovery follows a timeline"
              + " that my WAL has diverged from");
    }
    if (!isCandidate(seen)
        && !Eligibility.isExemptFromLagLimit(seen, seen.store().sync(), seen.me())
        && Eligibility.lagsTooMuch(seen, seen.server().wal().position())) {
      return Optional.of("My wal position exceeds maximum replication lag");
    }
    return Eligibility.isBehindInTimeline(seen, seen.server().wal().timeline())
        ? Optional.of("My timeline is behind the last known timeline of the cluster")
        : Optional.empty();
  }

  private static Optional<String> others(Observation seen) {
    return seen.answers().stream().flatMap(answer -> better(seen, answer).stream()).findFirst();
  }

  private static Optional<String> better(Observation seen, PeerAnswer answer) {
    if (!answer.reachable()) {
      return Optional.empty();
    }
    if (answer.primary()) {
      return Optional.of("Primary (" + answer.name() + ") is still alive");
    }
    Optional<Integer> compared = compareToMine(seen, answer);
    // A node without a position is no candidate, so waiting for it could take forever.
    if (isCandidate(seen) || !mayCompete(seen, answer) || compared.isEmpty()) {
      return Optional.empty();
    }
    Voter peer = Voter.of(answer);
    if (isSuperseded(seen, peer)) {
      return Optional.empty();
    }
    if (yieldsTo(seen, Voter.me(seen), answer)) {
      return Optional.of(
          "not allowed to promote: my WAL has diverged from the cluster's timeline, which "
              + answer.name()
              + " is on");
    }
    int ahead = compared.get();
    if (ahead > 0 && !isLastSynchronousLeader(seen, answer.name())) {
      return Optional.of("Wal position of " + answer.name() + " is ahead of my wal position");
    }
    long priority = answer.tags().failoverPriority();
    long mine = seen.tags().failoverPriority();
    boolean formerLeader = lastLeader(seen).filter(answer.name()::equals).isPresent();
    boolean goesLast = formerLeader || isHandingOver(seen, answer.name());
    boolean impaired =
        seen.fromServer()
            .silentSince()
            .impairment()
            .filter(Impairment::preventsService)
            .isPresent();
    if (ahead == 0 && impaired != answer.impaired()) {
      // An earlier release with a lower priority would wait for this node in turn.
      return impaired && !goesLast && priority >= mine && competesDespiteMe(seen, answer)
          ? Optional.of(answer.name() + " has the same WAL position, and my server cannot serve")
          : Optional.empty();
    }
    return ahead == 0 && !goesLast && priority > mine && Votes.suffice(seen, peer)
        ? Optional.of(
            answer.name()
                + " has equally tolerable WAL position and priority "
                + priority
                + ", while this node has priority "
                + mine)
        : Optional.empty();
  }

  /**
   * Whether this node or a third one goes before {@code peer} because of its timeline. Waiting for
   * such a peer can close a cycle in which every node waits for another.
   */
  private static boolean isSuperseded(Observation seen, Voter peer) {
    return (isAbandoned(seen, peer) && isOnNewerTimeline(seen, Voter.me(seen), peer))
        || seen.answers().stream().anyMatch(third -> yieldsTo(seen, peer, third));
  }

  private static boolean yieldsTo(Observation seen, Voter node, PeerAnswer other) {
    return isAbandoned(seen, node)
        && isOnNewerTimeline(seen, Voter.of(other), node)
        && mayCompete(seen, other)
        && competesDespiteMe(seen, other);
  }

  /**
   * Positions on two branches cannot be compared: the one that the cluster has taken goes first.
   */
  private static boolean isAbandoned(Observation seen, Voter node) {
    return !seen.isStandbyCluster()
        && seen.store().showsDivergence(node.timeline(), node.position());
  }

  private static boolean isOnNewerTimeline(Observation seen, Voter node, Voter than) {
    return !isAbandoned(seen, node)
        && !ManualPromotion.isOn(seen, node.timeline())
        && node.timeline().flatMap(its -> than.timeline().filter(other -> its > other)).isPresent();
  }

  /** Patroni compares positions only, and would wait for this node in turn. */
  private static boolean competesDespiteMe(Observation seen, PeerAnswer answer) {
    return Eligibility.couldLead(seen, answer)
        && Votes.suffice(seen, Voter.of(answer))
        && seen.store().member(answer.name()).filter(Member::isReferenceAgent).isPresent();
  }

  /** Prefers the key {@code sync}, which is known to a restarted agent too. */
  private static Optional<String> lastLeader(Observation seen) {
    return seen.store().sync().leader().or(() -> seen.memory().lastLeader().name());
  }

  /**
   * Ignores nodes that will not be candidates themselves: waiting for them would leave the cluster
   * without a leader.
   */
  private static boolean mayCompete(Observation seen, PeerAnswer answer) {
    return Eligibility.mayLead(seen, answer.name(), answer.tags())
        && !answer.watchdogFailed()
        && !(seen.settings().isQuorum() && ManualPromotion.isOn(seen, answer.timeline()))
        && !Eligibility.isBehindInTimeline(seen, answer.timeline());
  }

  /** A member that still has its key may only be slow. It is asked again, and gets a head start. */
  private static Optional<String> preferredIsSilent(Observation seen) {
    boolean askedEarly =
        TakeoverDelay.after(seen)
            .filter(vacancy -> seen.fromPeers().asked().isBefore(vacancy.until().plus(HEAD_START)))
            .isPresent();
    if (!askedEarly || isCandidate(seen)) {
      return Optional.empty();
    }
    return seen.answers().stream()
        .filter(answer -> answer.position().isEmpty())
        .flatMap(answer -> seen.store().member(answer.name()).stream())
        .filter(
            member -> member.isRunning() && Eligibility.mayLead(seen, member.name(), member.tags()))
        .filter(member -> member.tags().failoverPriority() > seen.tags().failoverPriority())
        .map(Member::name)
        .filter(name -> !lastLeader(seen).equals(Optional.of(name)) && !isHandingOver(seen, name))
        .findFirst()
        .map(name ->
            "delaying the leader race: "
                + name
                + " has a higher priority, but has not reported its WAL position");
  }

  private static Optional<String> votes(Observation seen) {
    if (Votes.areNeeded(seen) && TakeoverDelay.outlastedAnswers(seen)) {
      return Optional.of(
          "delaying the leader race: the votes were requested while the former leader could still"
              + " accept writes");
    }
    Voter me = Voter.me(seen);
    return Votes.suffice(seen, me)
        ? Optional.empty()
        : Optional.of(
            "not allowed to promote: not enough votes for the quorum: "
                + Votes.count(seen, seen.store().sync(), me)
                + " of "
                + seen.store().sync().quorum());
  }

  /** Compares a peer's position with this node's; empty if one of them is unknown. */
  private static Optional<Integer> compareToMine(Observation seen, PeerAnswer answer) {
    return answer.position().flatMap(its -> seen.server().wal().position().map(its::compareTo));
  }

  private static Optional<String> notAllowed() {
    return Optional.of("following a different leader because I am not allowed to promote");
  }
}
