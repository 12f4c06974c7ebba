package dev.ordeal.agent.policy.model;

import static dev.ordeal.agent.policy.model.Comparables.max;
import static dev.ordeal.agent.policy.model.Comparables.min;

import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * How long a free leader key must not be taken. A lease is no fence: a store may end it early (a
 * member that was stuck may revoke valid leases), and a leader that does not learn of that writes
 * until its own deadline. So a node takes over at once only if it knows that no former leader can
 * still write: the lease expired on time, or the key was released. Otherwise it waits for a time to
 * live, by when every leader has stopped, even if that leader reports its server as down or a
 * replica: it may be about to promote or restart it.
 *
 * <p>If the lease ended without a release, the leader's member key, which has the same lease, is
 * gone too or already under another lease.
 *
 * <p>Without {@link StoreCapability#LEASE_LEFT}, the delay follows from {@link RecordedRenewal} or
 * {@link FormerPatroniLeader}. With it: if the lease expired on time, half of it was seen to have
 * passed without a renewal. A renewal that is later than that counts only once the leader has
 * recorded it.
 *
 * @param until the former leader may still write until then
 * @param leaderUnknown whether a Patroni member may have led since the last leader that was seen
 */
public record TakeoverDelay(Moment until, boolean leaderUnknown) {
  /** How late a cycle may be without missing a change. */
  private static final Duration LATE = Duration.ofSeconds(1);

  /** The delay after {@code seen}; empty while the key is held. */
  public static Optional<TakeoverDelay> after(Observation seen) {
    Optional<TakeoverDelay> before = seen.memory().vacancy();
    if (!seen.storeReachable()) {
      return before;
    }
    if (seen.store().leader().isPresent()) {
      return Optional.empty();
    }
    return before
        .filter(_ -> !wasClaimed(seen) && !wasTakenBack(seen) && !RecordedRenewal.hasChanged(seen))
        .filter(_ -> !(mayHaveMissedPatroni(seen) && wasStatusWritten(seen)))
        .map(known ->
            isWaitedFor(seen.memory()) && stillRenewsLease(seen)
                ? new TakeoverDelay(afterTimeToLive(seen), known.leaderUnknown)
                : known)
        .or(() -> Optional.of(new TakeoverDelay(until(seen), mayHaveMissedPatroni(seen))))
        .map(delay ->
            !delay.leaderUnknown && FormerPatroniLeader.hasSteppedDown(seen)
                ? new TakeoverDelay(min(delay.until, seen.now()), false)
                : delay);
  }

  /** Patroni records neither its renewals nor its release of the key; it only writes the status. */
  private static boolean mayHaveMissedPatroni(Observation seen) {
    return !seen.storeHas(StoreCapability.LEASE_LEFT) && !wasReadRecently(seen);
  }

  private static boolean wasReadRecently(Observation seen) {
    return seen.memory().lastRead().filter(read -> isRecent(seen, read.at())).isPresent();
  }

  private static boolean wasStatusWritten(Observation seen) {
    return seen.memory()
        .lastRead()
        .flatMap(read -> seen.store().statusSeen().filter(read.at()::isBefore))
        .isPresent();
  }

  /**
   * Whether the delay was still running when the store was last read. It may be over by now: a
   * cycle with unreachable peers takes long.
   */
  public static boolean isWaitedFor(AgentMemory memory) {
    return memory
        .vacancy()
        .flatMap(known -> memory.lastRead().filter(read -> read.at().isBefore(known.until)))
        .isPresent();
  }

  private static Moment afterTimeToLive(Observation seen) {
    return seen.now().plus(seen.settings().timing().timeToLive());
  }

  /**
   * The key is gone, but its leader still renews the lease: the key was deleted from outside, and a
   * leader with slow cycles has not noticed yet.
   */
  private static boolean stillRenewsLease(Observation seen) {
    return seen.fromStore()
            .leaderLease()
            .filter(left -> left.until().isAfter(seen.now()))
            .isPresent()
        && seen.memory()
            .lastLeader()
            .name()
            .filter(leader -> noLongerLeads(seen, leader))
            .isEmpty();
  }

  /**
   * By its answer or its member key. Its server may still be about to be promoted or restarted. One
   * that is stopping still commits until its sessions have ended.
   */
  private static boolean noLongerLeads(Observation seen, String leader) {
    return seen.answer(leader).filter(PeerAnswer::isReplica).isPresent()
        || seen.store()
            .member(leader)
            .filter(member -> !member.state().equals(ServerState.STOPPING.text()))
            .filter(member -> !member.isRunning() || member.role() != MemberRole.PRIMARY)
            .isPresent();
  }

  /** Why no node may take over yet; empty if one may. */
  public static Optional<String> objection(Observation seen) {
    return after(seen)
        .map(TakeoverDelay::until)
        .filter(seen.now()::isBefore)
        .map(end ->
            String.format(
                Locale.ROOT,
                "delaying the leader race: %s lost the leader key but may accept writes for another"
                    + " %.1f s",
                seen.memory().lastLeader().name().orElse("the former leader"),
                end.since(seen.now()).toMillis() / 1e3));
  }

  /**
   * Whether the peers were asked before the end of the delay: they may have confirmed further
   * commits since. An end at this very moment stands for no delay, unless it was known before.
   */
  public static boolean outlastedAnswers(Observation seen) {
    return after(seen)
        .filter(delay -> delay.until.isAfter(seen.fromPeers().asked()))
        .filter(delay ->
            !delay.until.equals(seen.now())
                || seen.memory().vacancy().filter(delay::equals).isPresent())
        .isPresent();
  }

  private static Moment until(Observation seen) {
    if (neverLed(seen) || isMine(seen)) {
      return seen.now();
    }
    if (!seen.storeHas(StoreCapability.LEASE_LEFT)) {
      return byRecordedRenewal(seen);
    }
    boolean mayStillLead = wasTakenBack(seen) && seen.store().released() <= seen.store().acquired();
    boolean missedNothing = wasReadRecently(seen) && !wasClaimed(seen) && !mayStillLead;
    if (missedNothing && wasReleased(seen) && !wasTakeoverGivenUp(seen)) {
      return seen.now();
    }
    return seen.memory()
        .lastLeader()
        .leaseLeft()
        .filter(left -> missedNothing && !wasTakenBack(seen) && isRecent(seen, left.asked()))
        .filter(left ->
            left.isOverdue(seen.settings().timing())
                && left.isHalfOver(seen.settings().timing().timeToLive())
                && !seen.now().isBefore(left.until()))
        .map(left ->
            seen.store()
                .renewal()
                .filter(late -> late.lease().equals(left.lease()))
                .map(late -> max(late.writesUntil(), left.atMost()))
                .orElse(left.atMost()))
        .orElse(afterTimeToLive(seen));
  }

  private static Moment byRecordedRenewal(Observation seen) {
    // The leader may not know that ttl has been lowered since its last renewal.
    Moment unknown =
        seen.store()
            .renewal()
            .map(last -> max(last.writesUntil(), afterTimeToLive(seen)))
            .orElse(afterTimeToLive(seen));
    Moment known = RecordedRenewal.formerLeaderWritesUntil(seen).orElse(unknown);
    return mayHaveMissedPatroni(seen)
        ? max(known, FormerPatroniLeader.byStatus(seen).orElse(unknown))
        : known;
  }

  /**
   * Whether the node that released the key has restored the key {@code sync} of its predecessor,
   * which may still run after a fast failover.
   */
  private static boolean wasTakeoverGivenUp(Observation seen) {
    return seen.store()
        .sync()
        .leader()
        .filter(name -> !seen.memory().lastLeader().name().equals(Optional.of(name)))
        .filter(name ->
            seen.store()
                .member(name)
                .filter(member -> member.role() != MemberRole.PRIMARY)
                .isEmpty())
        .filter(name ->
            seen.settings().failover().fastTimeout().isPresent()
                || seen.store().member(name).filter(Member::hasFastFailover).isPresent())
        .isPresent();
  }

  /** Whether a member took the key for a promotion since the previous read. */
  private static boolean wasClaimed(Observation seen) {
    long claim = seen.store().timelines().claim().revision();
    return seen.memory().lastRead().filter(read -> read.claimRevision() != claim).isPresent();
  }

  /** Whether a member took the key without a promotion since the previous read. */
  private static boolean wasTakenBack(Observation seen) {
    long acquired = seen.store().acquired();
    return seen.memory().lastRead().filter(read -> read.acquired() != acquired).isPresent();
  }

  /**
   * Neither the store nor this agent knows of any leader. The store may have lost all keys, so a
   * replica does not count: it is a copy of a present or former leader.
   */
  private static boolean neverLed(Observation seen) {
    Server server = seen.server();
    boolean isCopy = server.isReplica() || server.data().standbySignal();
    return seen.store().status().optime().isEmpty()
        && !seen.store().isUnreadable(UnreadableKey.STATUS)
        && seen.memory().lastLeader().name().isEmpty()
        && seen.record().leader().isEmpty()
        && (!isCopy || seen.isStandbyCluster());
  }

  /**
   * Whether this node was the last leader, by its own memory or by the store; then it may lead
   * again. Any later leader has claimed a newer timeline before its promotion.
   */
  private static boolean isMine(Observation seen) {
    StoreView store = seen.store();
    Optional<String> promoted =
        store
            .timelines()
            .history()
            .filter(lines -> !lines.isEmpty())
            .flatMap(lines -> lines.getLast().newLeader());
    Optional<String> recorded =
        seen.lastSync().leader().or(() -> promoted).or(() -> seen.memory().lastLeader().name());
    return !store.isUnreadable(UnreadableKey.TIMELINE)
        && !store.isUnreadable(UnreadableKey.HISTORY)
        && seen.record().leaderName().stream().allMatch(seen.me()::equals)
        && seen.newestTimeline() <= seen.server().wal().timeline().orElse(0)
        && recorded.map(seen.me()::equals).orElseGet(() -> hasBootstrappedCluster(seen));
  }

  /**
   * The store names no leader before the first promotion. Until then the leader is the node that
   * bootstrapped the cluster, whose data directory is no copy; its agent may have been restarted.
   */
  public static boolean hasBootstrappedCluster(Observation seen) {
    Server server = seen.server();
    return server.data().directory() == Server.DataDirectory.VALID
        && !server.isReplica()
        && !server.data().standbySignal()
        && server.wal().timeline().filter(timeline -> timeline == 1).isPresent()
        && !seen.store().isUnreadable(UnreadableKey.TIMELINE)
        && TimelineClaim.newestKnown(seen, seen.store()) == 1;
  }

  /**
   * Whether the leader released the key itself. It may also have been deleted by an operator while
   * the leader keeps running, restarts or is promoted. A reference agent records the release in the
   * request that frees the key. Patroni has stopped its server by then, and its member key still
   * exists under the lease of the former leader key.
   */
  private static boolean wasReleased(Observation seen) {
    return seen.memory()
        .lastRead()
        .filter(read ->
            seen.store().released() > read.released()
                || seen.memory()
                    .lastLeader()
                    .name()
                    .flatMap(seen.store()::member)
                    .filter(member ->
                        member.lease().equals(read.leaderLease()) && !member.isReferenceAgent())
                    .isPresent())
        .isPresent();
  }

  /** Whether {@code when} is so recent that a lease renewed on schedule has not expired since. */
  private static boolean isRecent(Observation seen, Moment when) {
    Duration cycle = seen.settings().timing().loopWait().plus(LATE);
    Duration lease = RemainingLease.leastLeft(seen.settings().timing());
    return seen.now().since(when).compareTo(max(cycle, lease)) <= 0;
  }
}
