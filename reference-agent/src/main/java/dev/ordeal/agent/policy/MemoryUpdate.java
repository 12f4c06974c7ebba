package dev.ordeal.agent.policy;

import dev.ordeal.agent.policy.election.Election;
import dev.ordeal.agent.policy.model.AgentMemory;
import dev.ordeal.agent.policy.model.AgentMemory.FailedPromotion;
import dev.ordeal.agent.policy.model.AgentMemory.Failures;
import dev.ordeal.agent.policy.model.AgentMemory.LastLeader;
import dev.ordeal.agent.policy.model.AgentMemory.OwnServer;
import dev.ordeal.agent.policy.model.AgentMemory.Synchronous;
import dev.ordeal.agent.policy.model.BallotMemory;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.LastStoreRead;
import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.RemainingLease;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StoreMemory;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.TakeoverDelay;
import dev.ordeal.agent.policy.model.TimelineOrigin;
import dev.ordeal.agent.policy.model.WalComparison;
import dev.ordeal.agent.policy.rules.LeaderToBePromoted;
import dev.ordeal.agent.policy.synchronous.SynchronousStandbyExit;
import dev.ordeal.world.Moment;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Computes the agent's next memory from the last observation. Pure. */
public final class MemoryUpdate {
  private MemoryUpdate() {}

  public static AgentMemory after(Observation seen) {
    AgentMemory before = seen.memory();
    return new AgentMemory(
        server(seen),
        failures(seen),
        lastLeader(seen),
        seen.storeReachable() ? Optional.of(LastStoreRead.of(seen)) : before.lastRead(),
        TakeoverDelay.after(seen),
        before.takeUnanswered() && !seen.server().isPrimary(),
        synchronous(seen),
        BallotMemory.after(seen),
        StoreMemory.after(seen),
        Election.race(seen));
  }

  private static OwnServer server(Observation seen) {
    OwnServer before = seen.memory().server();
    Server server = seen.server();
    boolean isPrimary = server.isRunning() ? server.isPrimary() : before.wasPrimary();
    // The stop before a restart does not count towards primary_start_timeout.
    boolean isStoppedByJob = server.state() == ServerState.STOPPING && seen.job().isPresent();
    return new OwnServer(
        isPrimary && seen.isNamedLeader(),
        server.isRunning() || server.isDown() || isStoppedByJob
            ? Optional.empty()
            : before.startedAt().or(() -> Optional.of(seen.now())),
        before.steppedDown() && !(server.isRunning() && seen.job().isEmpty()),
        hasDuplicateTimeline(seen),
        TimelineOrigin.after(seen));
  }

  private static boolean hasDuplicateTimeline(Observation seen) {
    WalComparison comparison = seen.fromServer().walComparison();
    boolean isReplaced =
        seen.server().isWithoutData()
            || seen.job().filter(job -> job.kind() == Job.Kind.CLONE).isPresent()
            || (seen.server().isPrimary() && seen.isNamedLeader());
    return !isReplaced
        && (comparison == WalComparison.UNKNOWN
            ? seen.memory().server().duplicateTimeline()
            : comparison == WalComparison.DUPLICATE_TIMELINE);
  }

  private static Failures failures(Observation seen) {
    Failures before = seen.memory().failures();
    Optional<FailedPromotion> promotion =
        before
            .promotion()
            .map(failed ->
                new FailedPromotion(
                    failed.eligibleAgain(), failed.refused(), seen.isPromotionPending()));
    return seen.server().isRunning()
        ? new Failures(false, Optional.empty(), promotion)
        : new Failures(before.start(), before.rejoin(), promotion);
  }

  private static LastLeader lastLeader(Observation seen) {
    LastLeader before = seen.memory().lastLeader();
    Optional<Moment> unpromotedSince = LeaderToBePromoted.since(seen);
    return seen.storeReachable() && seen.store().leader().isPresent()
        ? new LastLeader(
            seen.store().leader().map(LeaderKey::name), RemainingLease.after(seen), unpromotedSince)
        : new LastLeader(
            before.name().or(() -> leaderBeforeFirstRead(seen)),
            before.leaseLeft(),
            unpromotedSince);
  }

  private static Synchronous synchronous(Observation seen) {
    return new Synchronous(
        seen.server().replication().synchronousNames(),
        since(seen),
        primarySince(seen),
        leavingSince(seen),
        keyReplaced(seen),
        seen.memory()
            .synchronous()
            .pending(seen.server())
            .filter(_ -> seen.settings().isSynchronous() || seen.server().isPrimary()),
        marking(seen));
  }

  private static List<String> marking(Observation seen) {
    StoreView store = seen.store();
    return Stream.concat(
            store.members().values().stream().filter(Member::marksName).map(Member::name),
            seen.memory().synchronous().marking().stream()
                .filter(name -> store.member(name).isEmpty() && store.sync().names(name)))
        .toList();
  }

  /**
   * The memory after a job that has not failed. After a promotion the server may have taken writes,
   * so the failure of an earlier attempt must not release the key.
   */
  public static AgentMemory afterSuccess(AgentMemory before, Job job) {
    Failures known = before.failures();
    return job.kind() == Job.Kind.PROMOTE
        ? before.with(new Failures(known.start(), known.rejoin(), Optional.empty()))
        : before;
  }

  /**
   * The memory after a failed job.
   *
   * @param eligibleAgain when this node may join the leader race again after a failed promotion
   */
  public static AgentMemory afterFailure(
      AgentMemory before, Job job, Job.Failure failure, Moment eligibleAgain) {
    boolean starting =
        switch (job.kind()) {
          case START, RESTART, BOOTSTRAP -> true;
          case REJOIN, CLONE, PROMOTE, HAND_OVER, DEMOTE -> false;
        };
    boolean rejoining = job.kind() == Job.Kind.REJOIN || job.kind() == Job.Kind.CLONE;
    Failures known = before.failures();
    return before.with(
        new Failures(
            known.start() || starting,
            rejoining ? Optional.of(failure.why()) : known.rejoin(),
            job.kind() == Job.Kind.PROMOTE
                ? Optional.of(
                    new FailedPromotion(
                        eligibleAgain,
                        failure.refused(),
                        !failure.refused() || known.isPromotionPending()))
                : known.promotion()));
  }

  /**
   * Remembered now because the data directory no longer shows it once the server has been started
   * as a replica.
   */
  private static Optional<String> leaderBeforeFirstRead(Observation seen) {
    return !seen.storeReachable()
            && seen.memory().lastRead().isEmpty()
            && TakeoverDelay.hasBootstrappedCluster(seen)
        ? Optional.of(seen.me())
        : Optional.empty();
  }

  private static Optional<Moment> leavingSince(Observation seen) {
    return SynchronousStandbyExit.isLeaving(seen)
        ? seen.memory().synchronous().leavingSince().or(() -> Optional.of(seen.now()))
        : Optional.empty();
  }

  /** A promoted server has no {@code standby.signal}, even after it went down again. */
  private static Optional<SyncState> keyReplaced(Observation seen) {
    Server server = seen.server();
    if (server.isPrimary() || !(server.isReplica() || server.data().standbySignal())) {
      return Optional.empty();
    }
    SyncState sync = seen.store().sync();
    Optional<SyncState> before = seen.memory().synchronous().keyReplaced();
    if (!seen.storeReachable() || sync.namesOnly(seen.me())) {
      return before;
    }
    return before
        .filter(_ -> sync.isLeader(seen.me()))
        .or(() -> Optional.of(sync).filter(_ -> sync.exists() && !seen.isSyncLost()));
  }

  private static boolean namesChanged(Observation seen) {
    return !seen.server().isPrimary()
        || !seen.memory()
            .synchronous()
            .names()
            .equals(seen.server().replication().synchronousNames());
  }

  private static Optional<Moment> since(Observation seen) {
    Optional<Moment> before = seen.memory().synchronous().namesSince();
    return namesChanged(seen) || before.isEmpty() ? Optional.of(seen.now()) : before;
  }

  private static Optional<Moment> primarySince(Observation seen) {
    return seen.server().isPrimary()
        ? seen.memory().synchronous().primarySince().or(() -> Optional.of(seen.now()))
        : Optional.empty();
  }
}
