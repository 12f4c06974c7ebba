package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.CyclePace;
import dev.ordeal.agent.policy.election.Precedence;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.ClusterRecord;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.DynamicSettings.Timing;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.rules.HaPolicy;
import dev.ordeal.agent.policy.rules.HandoverInProgress;
import dev.ordeal.agent.policy.synchronous.SynchronousStandbyExit;
import dev.ordeal.agent.policy.takeover.FastFailover;
import dev.ordeal.agent.policy.takeover.Suspicion;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import dev.ordeal.world.TaskFailed;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The main loop: observe, decide, act. Woken by its timer, a change in the store, the end of the
 * server or a job, or a request.
 */
public final class Agent {
  private static final Duration RELEASE_POLL = Duration.ofMillis(10);
  private static final Duration PAUSE_AFTER_ERROR = Duration.ofSeconds(1);

  private final AgentParts parts;
  private final World world;
  private final TaskGroup group;
  private final Mailbox<WakeReason> wakes;
  private final CycleChannel channel = new CycleChannel();
  private final AgentState agentState;
  private final LeaseKeeper keeper;
  private final JobRunner jobs;
  private final PromotionCheckpoint checkpoint;
  private final PendingRequests pending = new PendingRequests();
  private final Observer observer;
  private final ActionExecutor actor;
  private final AgentRequests requests;
  private final MemberKey memberKey;
  private final RecordKeeper recordKeeper;
  private final CycleSleep cycleSleep;
  private final Shortcuts shortcuts;
  private final Voting voting;
  private final LogicalSlotTask logicalSlots;
  private final LeaderProbe leaderProbe;
  private final IsolationWatch isolation;
  private final PoolerPause poolerPause;
  private final ConfigurationUpkeep configuration;

  private volatile DynamicSettings settings = DynamicSettings.DEFAULTS;
  private Optional<Observation> lastSeen = Optional.empty();
  private String lastReason = "";
  private final FastFailoverLog fastFailoverLog = new FastFailoverLog();
  private Optional<String> lastAwaited = Optional.empty();
  private volatile boolean stopped;

  /** An agent without poolers. */
  public Agent(AgentParts parts, TaskGroup group) {
    this(parts, Optional.empty(), group);
  }

  public Agent(AgentParts parts, Optional<Poolers> poolers, TaskGroup group) {
    this.parts = parts;
    this.world = parts.world();
    this.group = group;
    this.wakes = world.mailbox();
    this.shortcuts = new Shortcuts(world);
    this.voting = new Voting(parts);
    this.agentState = new AgentState(channel, world.wallClock(), world.monotonic());
    parts.postgres().keptConfiguration().ifPresent(agentState::startWith);
    ClusterRecord saved = parts.postgres().savedRecord().orElse(ClusterRecord.NONE);
    agentState.startWith(saved);
    this.recordKeeper = new RecordKeeper(parts, group, saved);
    if (parts.guard().wasGuarding()) {
      agentState.remember(memory -> memory.withInheritedPromotion(world.monotonic()));
    }
    this.keeper =
        new LeaseKeeper(
            world,
            parts.dcs(),
            parts.guard(),
            parts.watchdog(),
            parts.log(),
            () -> wakes.put(new WakeReason.LeaseChanged()));
    this.jobs = new JobRunner(world, group, wakes, parts.log());
    this.leaderProbe =
        new LeaderProbe(parts, group, () -> wakes.put(new WakeReason.ContactChanged()));
    this.observer =
        new Observer(parts, agentState, keeper, jobs, pending, group, leaderProbe::contact);
    this.requests = new AgentRequests(parts, channel, jobs, pending, wakes, group);
    this.isolation = new IsolationWatch(parts, group, requests);
    this.configuration = new ConfigurationUpkeep(parts, pending, group);
    this.memberKey = new MemberKey(parts, agentState, keeper, pending);
    this.cycleSleep =
        new CycleSleep(
            parts,
            agentState,
            requests,
            wakes,
            () -> promotionBackoff(settings.timing()),
            () -> stopped);
    this.logicalSlots =
        new LogicalSlotTask(
            parts,
            group,
            () -> {
              pending.restartOfReplica();
              wakes.put(new WakeReason.Requested());
            });
    this.checkpoint = new PromotionCheckpoint(parts, group, agentState);
    var work =
        new ServerJobs(
            parts,
            group,
            channel,
            new ServerJobs.RoleListener(requests::steppingDown, this::demoted, requests::primary));
    this.poolerPause = new PoolerPause(world, poolers, group, parts.log());
    this.actor =
        new ActionExecutor(parts, agentState, keeper, jobs, pending, wakes, work, poolerPause);
  }

  /** The requests that the REST API can make. */
  public Requests requests() {
    return requests;
  }

  /** Whether another running agent has this one's name; call this before the REST API listens. */
  public boolean isNameTaken() {
    return observer.duplicateName().answersBeforeStart();
  }

  /** Starts the agent; returns at once. */
  public void start() {
    var afterCrash = new BallotAfterCrash(parts, channel, group);
    afterCrash.start();
    parts
        .postgres()
        .whenServerEnds(() -> {
          afterCrash.serverEnded();
          wakes.put(new WakeReason.ServerEnded());
        });
    parts
        .dcs()
        .watch(key -> {
          observer.storeChanged(key);
          afterCrash.storeChanged(key);
          wakes.put(new WakeReason.StoreChanged(key));
        });
    keeper.start(group);
    // A virtual thread takes longer to wake, and a cycle waits many times.
    group.spawnDedicated("cycle", this::run);
  }

  /**
   * Stops the agent: stops the server and gives up leadership as in a switchover; in maintenance
   * mode the server keeps running.
   */
  public void stop() {
    awaitRelease();
    stopped = true;
    jobs.close();
    new Shutdown(parts, channel, keeper, jobs, settings).run(group);
    if (parts.postgres().process().isEmpty()) {
      parts.watchdog().disable();
    }
    jobs.awaitPrograms();
  }

  /** A synchronous standby stops only when no commit waits for it. */
  private void awaitRelease() {
    if (!isHeld()) {
      return;
    }
    pending.stop();
    wakes.put(new WakeReason.Requested());
    Moment end = world.monotonic().plus(SynchronousStandbyExit.timeout(settings.timing()));
    while (isHeld() && world.monotonic().isBefore(end)) {
      world.sleep(RELEASE_POLL);
    }
  }

  private boolean isHeld() {
    CycleChannel.Published known = channel.published();
    return !settings.paused()
        && known.storeReachable()
        && SynchronousStandbyExit.isHeld(settings, known.store(), parts.identity().name());
  }

  /**
   * A cycle that fails does not count as ended: if all of them fail, the lease is not renewed and
   * another node takes over.
   */
  private void run() {
    boolean failed = false;
    List<WakeReason> reasons = List.of();
    while (!stopped) {
      try {
        if (failed) {
          // A job counts as running until its end has been handled.
          cycleSleep.await(world.monotonic());
        }
        failed = true;
        reasons = cycleSleep.await(runCycle(shortcuts.isOnlyEndOfPrimary(reasons)));
        yieldToCandidate(reasons);
        shortcuts.forBallot(reasons).filter(_ -> !stopped).ifPresent(this::takeBallotStep);
        failed = false;
      } catch (RuntimeException e) {
        cycleFailed(e);
      } catch (StackOverflowError e) {
        cycleFailed(new TaskFailed("cycle", e));
      }
    }
  }

  /**
   * Opening a ballot and voting become due by a probe or by the time, so they need not wait for a
   * new observation of the store and the server. A vote runs between two cycles, never beside one:
   * a cycle that has not seen the ballot could connect the server again.
   */
  private void takeBallotStep(Observation last) {
    Observation seen = observer.withLatestProbe(last);
    if (!Suspicion.exists(seen)) {
      return;
    }
    Decision decision = parts.policy().decide(seen);
    if (decision.actions().contains(new Action.OpenBallot())) {
      log(decision);
      voting.openInBackground(seen, group);
    } else if (decision.actions().stream().anyMatch(Action.Vote.class::isInstance)) {
      log(decision);
      actor.act(seen, decision);
      keeper.cycleEnded();
    }
    cycleSleep.await(world.monotonic());
  }

  private void cycleFailed(RuntimeException error) {
    parts.log().internalError("the HA cycle", error);
    world.sleep(PAUSE_AFTER_ERROR);
  }

  /**
   * Runs one cycle; returns when the next one is due.
   *
   * @param primaryEnded whether the last read of the store will do if the server has crashed
   */
  private Moment runCycle(boolean primaryEnded) {
    shortcuts.forget();
    Observation seen =
        primaryEnded ? observer.observeEndOfPrimary(settings) : observer.observe(settings);
    lastSeen = Optional.of(seen);
    settings = seen.settings();
    HaPolicy.standing(seen).forEach(standing -> actor.act(seen, standing));
    configuration.keep(seen);
    Decision decision = parts.policy().decide(seen);
    // Whether the key was won is known only afterwards.
    boolean contested = decision.takesKey();
    if (!contested) {
      log(decision);
    }
    updateRole(seen, MemberValue.role(seen, channel.role().current()));
    agentState.remember(seen);
    recordKeeper.keep(agentState.memory().store().record());
    publish(seen, decision, seen.isNamedLeader(), seen.job().isPresent());
    leaderProbe.keep(seen);
    isolation.keep(seen);
    if (seen.storeReachable()) {
      poolerPause.keep(seen.dueRequest(), seen.store().leader().map(LeaderKey::name));
    }
    fastFailoverLog.report(seen, parts.log());
    logAwaited(seen);
    long jobsBefore = jobs.begun();
    boolean tookKey = actor.act(seen, decision.withoutUpkeep());
    Decision outcome = contested && !tookKey ? lost(decision) : decision;
    if (contested) {
      log(outcome);
    }
    boolean triesAgain = contested && !tookKey && seen.now().isBefore(seen.lease().demoteBy());
    if (seen.storeReachable() && !triesAgain) {
      // Not earlier: health checks must not fail while the expired key is taken again, which may
      // have to wait for a new lease.
      agentState.failsafeEnded();
    }
    boolean beganJob = jobs.begun() != jobsBefore;
    boolean jobActive = seen.job().isPresent() || beganJob;
    boolean holdsKey = seen.isNamedLeader() || tookKey;
    boolean isOutdated = false;
    if (beganJob && RightOfWay.goesToJob(seen, decision)) {
      publish(seen, outcome, holdsKey, jobActive);
      isOutdated = yieldToJob();
      actor.act(seen, decision.upkeep());
    }
    if (!isOutdated) {
      finishCycle(seen, beganJob);
      publish(seen, outcome, holdsKey, jobActive);
    }
    keeper.cycleEnded();
    shortcuts.cycleEnded(seen, decision);
    return memberKey.dueBy(CyclePace.due(seen, keeper.view(), jobs.current().isPresent()));
  }

  /** Returns whether the job has ended, which outdates the observation of this cycle. */
  private boolean yieldToJob() {
    boolean hasEnded = jobs.lastEndsWithin(RightOfWay.LIMIT);
    if (hasEnded && requests.snapshot().role() == MemberRole.PRIMARY) {
      world.sleep(RightOfWay.FIRST_LOGINS);
    }
    return hasEnded;
  }

  private void yieldToCandidate(List<WakeReason> reasons) {
    boolean stepsDown =
        channel.role().current() == MemberRole.DEMOTED
            || jobs.current().filter(job -> job.kind() == Job.Kind.DEMOTE).isPresent();
    if (lastSeen.filter(last -> RightOfWay.goesToCandidate(last, stepsDown, reasons)).isPresent()) {
      world.sleep(RightOfWay.LIMIT);
      cycleSleep.await(world.monotonic());
    }
  }

  /** Runs the callbacks for role changes that no job causes; jobs run their own. */
  private void updateRole(Observation seen, MemberRole role) {
    MemberRole before = channel.role().current();
    if (!channel.role().observed(role, observer.demotionsBefore())) {
      return;
    }
    boolean becomes = role == MemberRole.STANDBY_LEADER && before != role;
    boolean was = role == MemberRole.REPLICA && before == MemberRole.STANDBY_LEADER;
    boolean gaveUp = role == MemberRole.DEMOTED && before == MemberRole.PRIMARY && isLeftDown(seen);
    if (becomes || was || gaveUp) {
      parts.postgres().callback("on_role_change", role);
    }
  }

  /** The server crashed and could not be restarted, so no job runs the callback. */
  private static boolean isLeftDown(Observation seen) {
    return seen.server().isDown() && seen.job().isEmpty() && !seen.settings().paused();
  }

  /**
   * How long a node stays out of the leader race after a failed promotion: others wait for a time
   * to live if they do not know the last leader's lease, and for their next cycle.
   */
  private static Duration promotionBackoff(Timing timing) {
    return timing.timeToLive().plus(timing.loopWait().multipliedBy(2));
  }

  private void demoted() {
    // First the role: a cycle that publishes in between then sees that its observation is too old.
    channel.role().demoted();
    requests.demoted();
  }

  private static Decision lost(Decision race) {
    return new Decision(race.rule(), "tried and failed to obtain the leader lock", race.actions());
  }

  private void log(Decision decision) {
    String reason = decision.reason();
    if (!reason.equals(lastReason) || !decision.isRoutine()) {
      parts.log().info(reason + " [" + decision.rule() + "]");
    }
    lastReason = reason;
  }

  private void logAwaited(Observation seen) {
    Optional<String> awaited = HandoverInProgress.awaited(seen);
    if (!awaited.equals(lastAwaited)) {
      lastAwaited = awaited;
      awaited.ifPresent(what -> parts.log().info("manual failover: waiting for " + what));
    }
  }

  /** The end of every cycle: maintains the slots, then writes the member key. */
  private void finishCycle(Observation seen, boolean beganJob) {
    boolean answers =
        seen.server().isRunning()
            && observer.hasNewAnswer()
            && seen.fromServer().silentSince().queries().isEmpty();
    boolean isVoting =
        Suspicion.isUrgent(seen) || (seen.store().ballot().isPresent() && Suspicion.exists(seen));
    if (answers && !isVoting && seen.knowsSlots() && !beganJob && jobs.current().isEmpty()) {
      try {
        boolean leads = seen.leads() || seen.fromPeers().failsafeAgreed();
        agentState.slotsKept(
            parts
                .postgres()
                .keepSlots(
                    seen.store(), leads, agentState.retained(seen.store(), seen.me(), leads)));
        checkpoint.beginIfDue(seen);
      } catch (PortFailure e) {
        parts.log().warning(e.getMessage());
      }
    }
    logicalSlots.keep(seen);
    requests.restartWhenDue(seen);
    memberKey.write(seen);
  }

  /**
   * @param holdsKey whether this node held the key when observed, or has taken it since
   * @param jobActive whether a job was running when observed, or has begun since
   */
  private void publish(Observation seen, Decision decision, boolean holdsKey, boolean jobActive) {
    requests.publish(
        new NodeSnapshot(
            seen.settings(),
            Precedence.reportedTags(seen),
            agentState.storeIfSeen(),
            agentState.storeRead(),
            seen.server(),
            agentState.hasDiverged(seen),
            channel.role().current(),
            new NodeSnapshot.Leadership(
                leadsUntil(seen, holdsKey),
                agentState.failsafeAgreedAt().isPresent(),
                seen.node().watchdogFailed(),
                FastFailover.obstacle(seen),
                parts.postgres().lostSlots()),
            jobs.current(),
            new NodeSnapshot.Restarts(
                parts.postgres().pendingRestart(), memberKey.scheduledRestart()),
            new NodeSnapshot.LastCycle(world.monotonic(), decision.rule(), decision.reason())),
        jobActive,
        observer.demotionsBefore());
  }

  /**
   * Until its server may be killed, since a cycle that waits for the store takes until then to ask
   * the other members by failsafe mode; a demotion is published by itself.
   *
   * <p>In maintenance mode no other member takes over, so a leader stays available to clients
   * without the store, and until its lease is renewed once the store is back.
   */
  private Optional<Moment> leadsUntil(Observation seen, boolean holdsKey) {
    if (agentState.failsafeAgreedAt().isPresent() || (holdsKey && seen.settings().paused())) {
      return Optional.of(seen.now().plus(seen.settings().timing().timeToLive()));
    }
    return holdsKey && (seen.storeReachable() || seen.lease().holds(seen.now()))
        ? Optional.of(seen.lease().fenceBy())
        : Optional.empty();
  }
}
