package dev.ordeal.agent.policy.election;

import dev.ordeal.agent.policy.model.Impairment;
import dev.ordeal.agent.policy.model.ManualFailover;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.Tags;
import dev.ordeal.agent.policy.model.TakeoverDelay;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Which other candidates this node lets go first. Pure.
 *
 * <p>A node cannot know all that may keep another from taking the key, such as a lost connection to
 * the store. So it waits for each only as long as a working agent may need. Safety does not depend
 * on this order.
 */
public final class Precedence {
  /** As long as Patroni sleeps after it has released the key. */
  static final Duration HEAD_START = Duration.ofSeconds(2);

  private Precedence() {}

  /** Why another node goes first; empty if none does, or all have had their turn. */
  static Optional<String> objection(Observation seen) {
    if (seen.isForced(seen.me())) {
      return Optional.empty();
    }
    List<String> reasons = new ArrayList<>();
    for (PeerAnswer answer : seen.answers()) {
      goesFirst(seen, answer).ifPresent(reasons::add);
    }
    // An agent that has just started waits for a time to live before it takes the key.
    Duration turn = seen.settings().timing().timeToLive().plus(HEAD_START);
    return reasons.stream()
        .findFirst()
        .filter(_ -> !Election.hasLasted(seen, turn.multipliedBy(reasons.size())))
        .or(() -> afterCrash(seen));
  }

  /**
   * The tags to report to the other members. Patroni and earlier releases compare only positions,
   * and would wait for a node whose longer WAL has diverged, while that node waits for them.
   */
  public static Tags reportedTags(Observation seen) {
    boolean yields =
        seen.store().leader().isEmpty()
            && seen.answers().stream()
                .anyMatch(answer ->
                    isRival(seen, answer)
                        && isOnLaterTimeline(seen, answer)
                        && Election.hasWalOf(seen, answer));
    if (!yields) {
      return seen.tags();
    }
    Map<String, Object> tags = new LinkedHashMap<>(seen.tags().written());
    tags.put("nofailover", true);
    tags.replace("failover_priority", 0);
    return new Tags(tags);
  }

  private static Optional<String> goesFirst(Observation seen, PeerAnswer answer) {
    String name = answer.name();
    if (!isRival(seen, answer)) {
      return Optional.empty();
    }
    String requested = "manual failover: waiting for " + name + " to acquire the leader key";
    if (seen.isForced(name)) {
      return Optional.of(requested);
    }
    int order = compareWal(seen, answer);
    if (isOnLaterTimeline(seen, answer) && Election.hasWalOf(seen, answer)) {
      return Optional.of(
          "not allowed to promote: my WAL has diverged from the cluster's timeline, which "
              + name
              + " is on");
    }
    // What the standbys lack of the last synchronous leader's WAL was never acknowledged.
    if (order > 0 && !isLastSynchronousLeader(seen, name)) {
      return Optional.of("Wal position of " + name + " is ahead of my wal position");
    }
    boolean isGood = order >= 0 || isLastSynchronousLeader(seen, seen.me());
    boolean lacksStore =
        seen.store().member(name).isEmpty() && Election.hasLasted(seen, HEAD_START);
    if (!isGood || lacksStore || seen.isCandidate(seen.me())) {
      return Optional.empty();
    }
    if (seen.isCandidate(name) && !answer.diskFull()) {
      return Optional.of(requested);
    }
    if (isHandingOver(seen, seen.me()) && !answer.diskFull()) {
      return Optional.of(
          "manual failover: not joining the leader race, because this node was the leader and"
              + " another node is eligible");
    }
    if (!seen.settings().isQuorum() && !Eligibility.isListed(seen, seen.me())) {
      return Optional.of(
          "following a different leader because I am not allowed to promote: /sync does not list"
              + " this node");
    }
    return order == 0 ? amongEquals(seen, answer) : Optional.empty();
  }

  private static Optional<String> amongEquals(Observation seen, PeerAnswer answer) {
    String name = answer.name();
    long priority = answer.tags().failoverPriority();
    long mine = seen.tags().failoverPriority();
    if (goesLast(seen, name)) {
      return Optional.empty();
    }
    boolean impaired =
        seen.fromServer()
            .silentSince()
            .impairment()
            .filter(Impairment::preventsService)
            .isPresent();
    if (impaired != answer.impaired()) {
      // Patroni, or an earlier release with a lower priority, would wait for this node in turn.
      boolean competes =
          priority >= mine
              && !answer.diskFull()
              && seen.store().member(name).filter(Member::isReferenceAgent).isPresent();
      return Optional.of(name + " has the same WAL position, and my server cannot serve")
          .filter(_ -> impaired && competes);
    }
    return Optional.of(
            name
                + " has equally tolerable WAL position and priority "
                + priority
                + ", while this node has priority "
                + mine)
        .filter(_ -> priority > mine);
  }

  /** Whether it can win, as far as this node can tell. */
  private static boolean isRival(Observation seen, PeerAnswer answer) {
    Votes.Voter peer = Votes.Voter.of(answer);
    return Eligibility.isComparable(seen, answer)
        && !answer.tags().noFailover()
        && !answer.watchdogFailed()
        && !Eligibility.isOutOfFailsafe(seen, answer.name())
        && (Eligibility.isListed(seen, answer.name()) || seen.isCandidate(answer.name()))
        && Eligibility.isWithinLagLimit(seen, seen.store().sync(), peer)
        && !Eligibility.isBehindInTimeline(seen, answer.timeline())
        && Votes.suffice(seen, peer);
  }

  /**
   * Positive if the peer has more of the cluster's WAL than this node. Positions on two branches
   * cannot be compared, so the timeline that the cluster has taken decides first.
   */
  static int compareWal(Observation seen, PeerAnswer answer) {
    if (isOnLaterTimeline(seen, answer)) {
      return 1;
    }
    Server.Wal mine = seen.server().wal();
    return isLater(seen, Votes.Voter.me(seen), Votes.Voter.of(answer))
        ? -1
        : answer.position().flatMap(its -> mine.position().map(its::compareTo)).orElse(0);
  }

  private static boolean isOnLaterTimeline(Observation seen, PeerAnswer answer) {
    return isLater(seen, Votes.Voter.of(answer), Votes.Voter.me(seen));
  }

  private static boolean isLater(Observation seen, Votes.Voter node, Votes.Voter than) {
    return !seen.isStandbyCluster()
        && term(seen, node)
            .flatMap(its -> term(seen, than).filter(other -> its > other))
            .isPresent();
  }

  /** A timeline that was begun manually ranks with the one that the cluster is on. */
  private static Optional<Integer> term(Observation seen, Votes.Voter node) {
    return ManualPromotion.isOn(seen, node.timeline())
        ? Optional.of(Math.max(1, seen.store().timeline()))
        : node.timeline();
  }

  /**
   * With {@code primary_start_timeout} 0 a crashed primary is to be replaced, but its server may be
   * back as a replica before another node has acquired the key.
   */
  private static Optional<String> afterCrash(Observation seen) {
    boolean yields =
        seen.settings().failover().primaryStartTimeout().isZero()
            && seen.memory().lastLeader().name().filter(seen.me()::equals).isPresent()
            && !seen.isCandidate(seen.me())
            && seen.answers().stream()
                .anyMatch(answer ->
                    isRival(seen, answer)
                        && !answer.diskFull()
                        && (isLastSynchronousLeader(seen, seen.me())
                            || compareWal(seen, answer) >= 0))
            && TakeoverDelay.after(seen)
                .filter(vacancy -> seen.now().isBefore(vacancy.until().plus(HEAD_START)))
                .isPresent();
    return yields
        ? Optional.of(
            "delaying the leader race: this node was the leader, and primary_start_timeout 0 lets"
                + " another eligible node go first")
        : Optional.empty();
  }

  /** A member that still has its key may only be slow. It is asked again, and gets a head start. */
  static Optional<String> preferredIsSilent(Observation seen) {
    boolean askedEarly =
        TakeoverDelay.after(seen)
            .filter(vacancy -> seen.fromPeers().asked().isBefore(vacancy.until().plus(HEAD_START)))
            .isPresent();
    if (!askedEarly || seen.isCandidate(seen.me())) {
      return Optional.empty();
    }
    return seen.answers().stream()
        .filter(answer -> answer.position().isEmpty())
        .flatMap(answer -> seen.store().member(answer.name()).stream())
        .filter(member ->
            member.isRunning() && member.tags().failoverPriority() > seen.tags().failoverPriority())
        .map(Member::name)
        .filter(name ->
            Eligibility.isListed(seen, name)
                && !Eligibility.isOutOfFailsafe(seen, name)
                && !goesLast(seen, name))
        .findFirst()
        .map(name ->
            "delaying the leader race: "
                + name
                + " has a higher priority, but has not reported its WAL position");
  }

  private static boolean goesLast(Observation seen, String name) {
    return lastLeader(seen).filter(name::equals).isPresent() || isHandingOver(seen, name);
  }

  /** The request outlasts a successor that fails before it has cleared it. */
  private static boolean isHandingOver(Observation seen, String name) {
    return seen.dueRequest().flatMap(ManualFailover::leader).filter(name::equals).isPresent();
  }

  private static boolean isLastSynchronousLeader(Observation seen, String name) {
    return !seen.isSyncLost() && seen.store().sync().leader().filter(name::equals).isPresent();
  }

  /** Prefers the key {@code sync}, which is known to a restarted agent too. */
  private static Optional<String> lastLeader(Observation seen) {
    return seen.lastSync().leader().or(() -> seen.memory().lastLeader().name());
  }
}
