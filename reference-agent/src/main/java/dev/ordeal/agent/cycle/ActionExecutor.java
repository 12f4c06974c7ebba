package dev.ordeal.agent.cycle;

import static dev.ordeal.agent.policy.model.Comparables.max;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.AgentMemory;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Epoch;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.TimelineClaim;
import dev.ordeal.agent.policy.rules.RestoredLeaderKey;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Carries out decisions: short actions at once, long ones as a job. */
final class ActionExecutor {
  private static final Duration LEAST_STOP = Duration.ofMillis(100);
  private static final Duration DEFAULT_STOP_TIMEOUT = Duration.ofMinutes(5);
  private static final Duration BEFORE_FENCE = Duration.ofMillis(100);

  private final AgentParts parts;
  private final AgentState agentState;

  /** For the work of jobs, which must not use the state. */
  private final CycleChannel cycle;

  private final LeaseKeeper keeper;
  private final JobRunner jobs;
  private final PendingRequests pending;
  private final Mailbox<WakeReason> wakes;
  private final ServerJobs work;
  private final PoolerPause poolers;
  private final Bootstrap bootstrap;
  private final DerivedKeys keys;
  private final Voting voting;

  ActionExecutor(
      AgentParts parts,
      AgentState agentState,
      LeaseKeeper keeper,
      JobRunner jobs,
      PendingRequests pending,
      Mailbox<WakeReason> wakes,
      ServerJobs work,
      PoolerPause poolers) {
    this.poolers = poolers;
    this.parts = parts;
    this.agentState = agentState;
    this.cycle = agentState.channel();
    this.keeper = keeper;
    this.jobs = jobs;
    this.pending = pending;
    this.wakes = wakes;
    this.work = work;
    this.bootstrap = new Bootstrap(parts);
    this.keys = new DerivedKeys(parts, agentState, new PositionPace());
    this.voting = new Voting(parts);
  }

  /**
   * Runs the actions in order; stops at the first that is refused or fails.
   *
   * @return whether the leader key was taken since the observation
   */
  boolean act(Observation seen, Decision decision) {
    boolean tookKey = false;
    for (Action action : decision.actions()) {
      try {
        if (!act(seen, decision, action)) {
          parts
              .log()
              .info(
                  "could not complete the step "
                      + action.getClass().getSimpleName()
                      + ", usually because another node changed the DCS first; reading it again");
          wakes.put(new WakeReason.Requested());
          return tookKey;
        }
        tookKey =
            tookKey || action instanceof Action.TakeLeaderKey || action instanceof Action.TakeOver;
      } catch (PortFailure e) {
        parts.log().warning(e.getMessage());
        return tookKey;
      }
    }
    return tookKey;
  }

  private boolean act(Observation seen, Decision decision, Action action) {
    String me = seen.me();
    Dcs dcs = parts.dcs();
    Postgres postgres = parts.postgres();
    return switch (action) {
      case Action.TakeLeaderKey() -> {
        boolean won = takes(seen, decision.promotes());
        if (won) {
          agentState.remember(memory -> memory.with(memory.store().withKeyWon()));
        }
        yield took(seen, won);
      }
      case Action.TakeOver(var sync) ->
          took(seen, dcs.takeOver(seen.store(), me, lease(seen), TimelineClaim.next(seen), sync));
      case Action.OpenBallot() -> wake(voting.open(seen));
      case Action.Vote(long priority) -> wake(voting.vote(seen, priority));
      case Action.CloseBallot() -> wake(voting.close(seen, decision));
      case Action.MoveLeaderKey() -> took(seen, dcs.moveLeaderKey(me, lease(seen)));
      case Action.ReleaseLeaderKey() -> {
        if (seen.server().isDown() && cycle.role().current() == MemberRole.PRIMARY) {
          work.giveUp(me, seen.settings().paused());
        } else {
          work.releaseKey(me);
        }
        yield wake(true);
      }
      case Action.CreateInitialize(String value) -> wake(dcs.createInitialize(me, value));
      case Action.WriteInitialize(String value) -> done(() -> dcs.writeInitialize(value));
      case Action.RestoreConfiguration() -> keys.restoreConfiguration(seen);
      case Action.AskForSwitchover() -> {
        dcs.writeFailover(Map.of("leader", me));
        yield wake(true);
      }
      case Action.ClearFailover(long revision) -> dcs.clearFailover(revision);
      case Action.WriteSync(var state) -> dcs.writeSync(state, me).isPresent();
      case Action.DeleteSync(long revision) -> dcs.deleteSync(revision, me);
      case Action.BeginEpoch(String leader) ->
          wake(
              dcs.beginEpoch(
                  new Epoch(seen.record().epoch() + 1, seen.store().epoch().revision()), leader));
      case Action.MarkUnfenced() -> dcs.markUnfenced(seen.store().leader().orElseThrow());
      case Action.ClearUnfenced() -> dcs.clearUnfenced(seen.store());
      case Action.WriteHistory() -> keys.writeHistory(seen);
      case Action.WriteFailsafe(Map<String, String> addresses) -> dcs.writeFailsafe(addresses, me);
      case Action.WriteStatus() -> keys.writeStatus(seen);
      case Action.SetSynchronousNames(String names) -> {
        // Recorded first: the write may take effect even if it fails.
        agentState.remember(memory -> memory.withNamesWritten(names));
        yield done(() -> work.setSynchronousNames(names));
      }
      case Action.Follow(var upstream) -> done(() -> postgres.follow(upstream));
      case Action.EndRecoveryConflict() -> done(postgres::endRecoveryConflict);
      case Action.RequestRestartOfReplica() -> {
        parts.log().warning(decision.reason());
        pending.restartOfReplica();
        yield wake(true);
      }
      case Action.GuardServer(LeaseId lease) -> done(() -> armGuardianAndWatchdog(lease));
      case Action.ReleaseServer() -> done(keeper::releaseServer);
      case Action.ForbidPromotion() -> done(parts.guard()::forbidPromotion);
      case Action.StopFeedingWatchdog() -> done(keeper::anotherLeads);
      case Action.ExtendByFailsafe() ->
          done(() -> agentState.failsafeAgreedAt().ifPresent(keeper::failsafeAgreed));
      case Action.WakeUp() -> wake(true);
      case Action.Exit(int code) -> done(() -> parts.onExit().accept(code));
      case Action.Bootstrap() ->
          begin(
              Job.Kind.BOOTSTRAP,
              "bootstrap",
              _ ->
                  bootstrap.createCluster(
                      me, seen.store().timelines().claim(), this::guardWithCurrentLease));
      case Action.BootstrapFromRemote(var remote) -> {
        boolean configured = seen.store().configuration().value().isPresent();
        yield begin(
            Job.Kind.BOOTSTRAP,
            "bootstrap",
            _ ->
                bootstrap.fromRemote(
                    remote,
                    configured,
                    me,
                    seen.store().timelines().claim(),
                    () -> keeper.view().id()));
      }
      case Action.Clone copy -> {
        pending.reinitialize(Optional.empty());
        yield begin(
            Job.Kind.CLONE,
            seen.wanted().reinitialize().isPresent() ? "reinitialize" : "bootstrap",
            job -> work.copy(job, seen, copy));
      }
      case Action.ReplaceData replace ->
          work.replacementWaits(seen)
              || begin(Job.Kind.CLONE, "bootstrap", job -> work.replaceData(job, seen, replace));
      case Action.StartAsPrimary() -> {
        if (!rewriteKeyIfInDoubt(seen) || !keeper.guardServer(lease(seen))) {
          yield false;
        }
        if (!keeper.activateWatchdog()) {
          work.releaseKey(me);
          yield false;
        }
        yield begin(
            Job.Kind.START,
            "start",
            starting -> work.startAsPrimary(() -> isBeforeFence() && starting.isCurrent()));
      }
      case Action.Rejoin(var upstream) ->
          work.rejoinWaits(seen)
              || begin(Job.Kind.REJOIN, "start", job -> work.rejoin(job, seen, upstream));
      case Action.Promote() -> {
        // A node that has just taken the key claimed the timeline in the same request.
        Optional<TimelineClaim> claimed =
            decision.takesKey()
                ? Optional.of(TimelineClaim.next(seen))
                : TimelineClaim.withKey(seen);
        TimelineClaim claim = claimed.orElseGet(() -> TimelineClaim.next(seen));
        if (!rewriteKeyIfInDoubt(seen)
            || !keeper.guardServer(lease(seen))
            || claimed.isEmpty() && !dcs.claimTimeline(claim, me)) {
          yield false;
        }
        boolean guarded = keeper.activateWatchdog();
        agentState.promotionBegins();
        yield begin(
            Job.Kind.PROMOTE,
            ProgressWatch.PROMOTE,
            promoting ->
                work.promote(
                    me, claim.timeline(), guarded, () -> promoting.isCurrent() && holdsLease()));
      }
      case Action.AbortPromotion() -> begin(Job.Kind.PROMOTE, "promotion", work::abortPromotion);
      case Action.CancelCopy() -> done(jobs::cancelCopyOrRewind);
      case Action.InterruptJob() -> done(postgres::interrupt);
      case Action.HandOver(List<String> candidates) -> {
        agentState.remember(AgentMemory::withSteppedDown);
        yield begin(
            Job.Kind.HAND_OVER,
            "switchover",
            handingOver ->
                work.handover()
                    .run(
                        seen,
                        candidates,
                        stopLimit(seen),
                        poolers,
                        handingOver,
                        () ->
                            whileCurrent(
                                handingOver, () -> rewriteKeyAndGuard(me) && isBeforeFence())));
      }
      case Action.Demote demotion ->
          begin(Job.Kind.DEMOTE, "demote", job -> demote(seen, demotion, job));
      case Action.DemoteCluster(boolean archive) ->
          begin(Job.Kind.DEMOTE, "demote", _ -> work.demoteCluster(me, archive, stopLimit(seen)));
      case Action.Restart(boolean primary, var upstream) -> {
        Optional<Duration> timeout = pending.takeRestart();
        if (primary) {
          seen.leaseOfKey().ifPresent(keeper::guardServer);
        }
        yield begin(
            Job.Kind.RESTART,
            "restart",
            restarting -> {
              restarting.limitStart(timeout);
              if (seen.server().isDown() && !primary) {
                work.rejoin(restarting, seen, upstream);
              } else {
                work.restart(
                    primary,
                    upstream,
                    stopLimit(seen),
                    () -> whileCurrent(restarting, () -> mayLeadAgain(seen)));
              }
            });
      }
    };
  }

  private boolean begin(Job.Kind kind, String what, Consumer<JobRunner.RunningJob> job) {
    jobs.begin(kind, what, job);
    return true;
  }

  /** Without the store each cycle waits for it, so the start is not left to a later one. */
  private void demote(Observation seen, Action.Demote demotion, JobRunner.RunningJob job) {
    work.demote(seen.me(), demotion.mode(), beforeFence(), demotion.release());
    boolean down = parts.postgres().process().isEmpty();
    if (demotion.serveReads() && down && !cycle.published().storeReachable() && job.isCurrent()) {
      job.changeKind(Job.Kind.REJOIN);
      // Or the guardian would kill the replica at the deadline of the lease.
      keeper.releaseServer();
      work.rejoin(job, seen, Optional.empty());
    }
  }

  /** Starts the next cycle at once, whatever the result. */
  private boolean wake(boolean result) {
    wakes.put(new WakeReason.Requested());
    return result;
  }

  private static boolean done(Runnable action) {
    action.run();
    return true;
  }

  private boolean takes(Observation seen, boolean toBePromoted) {
    Dcs dcs = parts.dcs();
    Optional<LeaderKey> outdated = seen.store().leader();
    if (outdated.isPresent() && RestoredLeaderKey.mayTakeBack(seen)) {
      return dcs.replaceLeaderKey(
          outdated.get(), seen.me(), lease(seen), seen.store().timelines().claim());
    }
    try {
      return toBePromoted
          ? dcs.takeLeaderKeyToBePromoted(
              seen.store(), seen.me(), lease(seen), TimelineClaim.next(seen))
          : dcs.takeLeaderKey(seen.me(), lease(seen), seen.store().timelines().claim());
    } catch (PortFailure.Unavailable e) {
      // The store may still apply the request later.
      agentState.remember(AgentMemory::withTakeUnanswered);
      throw e;
    }
  }

  /**
   * In both cases the next cycle starts at once; only the winner continues with further actions.
   */
  private boolean took(Observation seen, boolean won) {
    wakes.put(new WakeReason.Requested());
    if (won) {
      agentState.keyRewritten();
      if (mayTakeWrites(seen.server()) && !seen.settings().paused()) {
        // The deadline of the key's previous lease may be near or have passed.
        keeper.guardServer(lease(seen));
      }
    } else {
      parts.log().info("Could not take out TTL lock");
    }
    return won;
  }

  /**
   * After a handover or release without an answer the key is rewritten: the old request can then no
   * longer take effect, since it compares the key's revision.
   *
   * @return false if the key has passed to another node
   */
  private boolean rewriteKeyIfInDoubt(Observation seen) {
    if (agentState.keyMayPass() && !parts.dcs().moveLeaderKey(seen.me(), lease(seen))) {
      return false;
    }
    agentState.keyRewritten();
    return true;
  }

  /**
   * Whether a server stopped for a restart may start as a primary. A frozen agent may receive the
   * store's answer long after its lease has expired. In maintenance mode a primary needs no key,
   * unless another node has taken it during the stop.
   */
  private boolean mayLeadAgain(Observation seen) {
    boolean isReplaced =
        cycle
            .store()
            .leader()
            .filter(key -> !seen.store().isLeader(key.name()))
            .filter(key -> !key.name().equals(seen.me()))
            .isPresent();
    return (seen.settings().paused() && !isReplaced)
        || (rewriteKeyAndGuard(seen.me()) && isBeforeFence());
  }

  /** The job may be replaced, or the agent stopped, while {@code condition} waits for the store. */
  private static boolean whileCurrent(JobRunner.RunningJob job, BooleanSupplier condition) {
    return job.isCurrent() && condition.getAsBoolean() && job.isCurrent();
  }

  /** Whether the guardian would still tolerate a server that accepts writes. */
  private boolean isBeforeFence() {
    return parts.world().monotonic().isBefore(keeper.view().fenceBy());
  }

  /**
   * Whether this node still holds the key. Rewrites it, since the last read may be outdated. If the
   * store does not answer, the last read counts, as for a running server.
   */
  private boolean rewriteKeyAndGuard(String me) {
    try {
      Optional<LeaseId> lease = keeper.view().id();
      return lease.isPresent()
          && parts.dcs().moveLeaderKey(me, lease.get())
          && keeper.guardServer(lease.get());
    } catch (PortFailure.Unavailable e) {
      return cycle.store().isLeader(me);
    }
  }

  /** Whether the server accepts writes now or will after crash recovery. */
  private static boolean mayTakeWrites(Server server) {
    boolean starting = !server.isRunning() && !server.isDown();
    return server.isPrimary() || starting && !server.data().standbySignal();
  }

  private static LeaseId lease(Observation seen) {
    return seen.lease()
        .id()
        .orElseThrow(() ->
            new PortFailure.Refused(
                "cannot hold the leader key: this node has no DCS lease yet; retrying"));
  }

  /**
   * Starts guarding a server that accepts writes; the lease to lead by, or empty if this node may
   * not lead.
   */
  private Optional<LeaseId> guardWithCurrentLease() {
    Optional<LeaseId> lease = keeper.view().id();
    return lease.isPresent() && armGuardianAndWatchdog(lease.get()) ? lease : Optional.empty();
  }

  private boolean armGuardianAndWatchdog(LeaseId lease) {
    return keeper.guardServer(lease) && keeper.activateWatchdog();
  }

  private boolean holdsLease() {
    return keeper.view().holds(parts.world().monotonic());
  }

  /** How long a fast stop may take before the guardian kills the server. */
  private Duration beforeFence() {
    Moment now = parts.world().monotonic();
    return max(keeper.view().fenceBy().since(now).minus(BEFORE_FENCE), LEAST_STOP);
  }

  private static Duration stopLimit(Observation seen) {
    return seen.settings().isSynchronous()
        ? seen.settings().failover().primaryStopTimeout().orElse(DEFAULT_STOP_TIMEOUT)
        : DEFAULT_STOP_TIMEOUT;
  }
}
