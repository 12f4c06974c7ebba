package dev.ordeal.agent.cycle;

import static dev.ordeal.agent.policy.model.Comparables.max;
import static dev.ordeal.agent.policy.model.Comparables.min;

import dev.ordeal.agent.policy.PeersToAsk;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Impairment;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.LeaderContact;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Observation.PeerReport;
import dev.ordeal.agent.policy.model.Observation.ServerReport;
import dev.ordeal.agent.policy.model.Observation.StoreReport;
import dev.ordeal.agent.policy.model.Observation.ThisNode;
import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.agent.policy.model.RemainingLease;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.SilentSince;
import dev.ordeal.agent.policy.model.Stall;
import dev.ordeal.agent.policy.model.StoreCapability;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.TakeoverDelay;
import dev.ordeal.agent.policy.model.WalComparison;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Collects the observation of a cycle: the store, the server, the lease and, if needed, the peers.
 */
final class Observer {
  private static final Duration SERVER_LIMIT = Duration.ofMillis(400);

  /** Statement timeout of the inspection; a server that takes longer does not answer. */
  private static final Duration STATEMENT_LIMIT = Duration.ofSeconds(2);

  private static final Duration PEER_LIMIT = Duration.ofSeconds(2);

  private static final Duration LEAST_STORE_LIMIT = Duration.ofMillis(300);

  /**
   * A member of the store may have failed together with the primary, and each is given its share of
   * the limit. A store that is merely slow has the usual limit again after {@link #JUST_LOST}.
   */
  private static final Duration STORE_LIMIT_IN_BALLOT = Duration.ofMillis(1200);

  private static final Duration JUST_LOST = Duration.ofSeconds(4);

  /** Time that reachable members need to agree to failsafe mode. */
  private static final Duration AGREEMENT = Duration.ofMillis(300);

  /** Twice the time measured on two slow, fully loaded CPUs. */
  private static final Duration BETWEEN_TWO_REQUESTS = Duration.ofMillis(300);

  /** In case the watch fails to report the second request. */
  private static final Duration READ_AGAIN = Duration.ofMillis(50);

  private final AgentParts parts;
  private final AgentState agentState;
  private final PublishedRole role;
  private final LeaseKeeper keeper;
  private final JobRunner jobs;
  private final PendingRequests pending;
  private final BoundedQuery<Inspection> serverQuery;
  private final WalComparisonQuery walComparison;
  private final LeaderLeaseQuery leaderLease;
  private final ProgressWatch progress;
  private final Mailbox<Boolean> leaderChanges;
  private final Function<StoreView, LeaderContact> leaderContact;
  private Optional<Stall> stall = Optional.empty();
  private final DuplicateMemberName duplicateName;
  private Moment serverAsked;
  private Moment serverAsOf;
  private Moment peersAsked;
  private SilentSince silentSince = SilentSince.NOT;
  private Optional<Moment> lastAnswer = Optional.empty();
  private boolean hasNewAnswer;
  private boolean replayNeedsRestart;
  private long demotionsBefore;
  private boolean storeFailureLogged;
  private List<String> silentPeers = List.of();

  Observer(
      AgentParts parts,
      AgentState agentState,
      LeaseKeeper keeper,
      JobRunner jobs,
      PendingRequests pending,
      TaskGroup group,
      Function<StoreView, LeaderContact> leaderContact) {
    this.leaderContact = leaderContact;
    this.parts = parts;
    this.leaderChanges = parts.world().mailbox();
    this.agentState = agentState;
    this.role = agentState.channel().role();
    this.keeper = keeper;
    this.jobs = jobs;
    this.pending = pending;
    this.serverAsked = parts.world().monotonic();
    this.serverAsOf = serverAsked;
    this.peersAsked = serverAsked;
    this.serverQuery = new BoundedQuery<>(group, "inspect the server", this::inspect);
    this.walComparison = new WalComparisonQuery(parts.postgres(), group, parts.world().monotonic());
    this.progress =
        new ProgressWatch(
            parts.identity().name(), parts.postgres()::progress, jobs::programProgress);
    this.leaderLease = new LeaderLeaseQuery(parts, group);
    this.duplicateName = new DuplicateMemberName(parts, keeper::isOwn);
  }

  DuplicateMemberName duplicateName() {
    return duplicateName;
  }

  /**
   * @param jobsEnded how many jobs had ended when the inspection began
   * @param demotions how often the server had been demoted by then
   * @param asOf when the query began that {@code server} is the result of
   */
  private record Inspection(
      Server server, long jobsEnded, long demotions, Moment asOf, Moment begun, Moment ended) {
    /**
     * Whether it has ended since then with an answer; a refused connection or a stopped server
     * count as answers.
     */
    boolean answeredSince(Moment since) {
      return !ended.isBefore(since) && ended.since(begun).compareTo(STATEMENT_LIMIT) < 0;
    }
  }

  private Inspection inspect() {
    long jobsEnded = jobs.ended().jobs();
    long demotions = role.demotions();
    Moment begun = parts.world().monotonic();
    Server server = parts.postgres().inspect();
    Moment asOf = parts.postgres().repeatedInspection().orElse(begun);
    return new Inspection(server, jobsEnded, demotions, asOf, begun, parts.world().monotonic());
  }

  /** An answer that is late for one cycle counts in the next. */
  private Inspection inspectServer() {
    Moment before = serverAsked;
    serverAsked = parts.world().monotonic();
    Inspection inspection = serverQuery.latest(SERVER_LIMIT).orElseGet(this::inspect);
    Optional<Impairment> impairment = parts.postgres().impairment();
    reportChange(impairment.map(Impairment::reason), inspection.server());
    silentSince =
        new SilentSince(
            inspection.answeredSince(before)
                ? Optional.empty()
                : silentSince.queries().or(() -> Optional.of(before)),
            impairment);
    demotionsBefore = inspection.demotions();
    serverAsOf = inspection.asOf();
    hasNewAnswer =
        !inspection.ended().isBefore(serverAsked)
            || !lastAnswer.equals(Optional.of(inspection.ended()));
    lastAnswer = Optional.of(inspection.ended());
    return inspection;
  }

  private void reportChange(Optional<String> reason, Server server) {
    if (reason.equals(silentSince.impairment().map(Impairment::reason))) {
      return;
    }
    if (reason.isPresent()) {
      parts.log().warning(reason.get());
    } else if (server.isRunning() && jobs.current().isEmpty()) {
      parts.log().info("postgres passes the health checks again");
    }
  }

  /**
   * Whether the last observation of the server is newer than the one before it. If not, the server
   * may have frozen just now, and a statement would block the cycle.
   */
  boolean hasNewAnswer() {
    return hasNewAnswer;
  }

  /** How often the server had been demoted before the last observation of it. */
  long demotionsBefore() {
    return demotionsBefore;
  }

  /**
   * A job that was running when an observation began counts as running: the observed state of the
   * store, or of a server that has not answered since, may be older than the job's result. So does
   * one whose result is not in the memory yet.
   */
  Observation observe(DynamicSettings known) {
    Optional<Job> before = jobs.current().or(() -> endedAfter(agentState.jobsRemembered()));
    readStore(known);
    awaitNewLeader(known);
    return observeWithLastRead(before);
  }

  /**
   * After a crash, the restart does not wait for the store. A clean stop may be an operator's, who
   * has only just turned on maintenance mode.
   */
  Observation observeEndOfPrimary(DynamicSettings known) {
    boolean crashed =
        serverQuery
            .fresh(SERVER_LIMIT)
            .filter(inspection -> inspection.server().state() == ServerState.CRASHED)
            .isPresent();
    return crashed ? observeWithLastRead(Optional.empty()) : observe(known);
  }

  private Observation observeWithLastRead(Optional<Job> before) {
    StoreView store = agentState.store();
    Optional<RemainingLease> lease =
        agentState.storeReachable()
            ? leaderLease.poll(store, formerLeaderLease())
            : Optional.empty();
    DynamicSettings settings = parts.settings().read(configuration(), hasForeignMembers(store));
    keeper.useTiming(settings.timing().timeToLive(), settings.timing().loopWait());
    parts.dcs().useTiming(settings.timing().retryTimeout(), keeper.timing().renewalLimit());
    Inspection inspection = inspectServer();
    Server server =
        settings.paused() ? inspection.server().underMaintenance() : inspection.server();
    agentState.nameHeldBy(
        duplicateName.holder(
            Optional.of(store).filter(_ -> agentState.storeReachable()),
            server,
            max(settings.timing().timeToLive(), keeper.grantedTimeToLive()),
            peerLimit(keeper.timing())));
    Optional<Job> busy = before.or(() -> endedAfter(inspection.jobsEnded()));
    // The query may block, and must not delay an election or a promotion.
    boolean follows =
        store.leader().isPresent()
            && (!store.isLeader(parts.identity().name()) || settings.standbyCluster().isPresent());
    boolean responds = hasNewAnswer && silentSince.queries().isEmpty();
    replayNeedsRestart =
        follows
            && responds
            && server.isReplica()
            && busy.isEmpty()
            && !settings.paused()
            && parts.postgres().replayWaitsForRestart();
    boolean mayWork = busy.isPresent() || agentState.storeReachable();
    stall =
        progress.poll(
            parts.world().monotonic(), settings, mayWork ? store : StoreView.EMPTY, server, busy);
    peersAsked = parts.world().monotonic();
    Observation seen =
        observation(settings, server, lease, busy, new TreeMap<>(), false, WalComparison.UNKNOWN);
    SortedMap<String, String> addresses = PeersToAsk.addresses(seen);
    if (!addresses.isEmpty()) {
      Optional<String> former =
          store.leader().isEmpty() ? agentState.memory().lastLeader().name() : Optional.empty();
      var answers = parts.peers().ask(addresses, peerLimit(keeper.timing()), former);
      reportSilent(answers.values());
      return observation(settings, server, lease, busy, answers, false, WalComparison.UNKNOWN);
    }
    silentPeers = List.of();
    boolean agreed = new FailsafeRound(parts, agentState, keeper).ask(seen);
    WalComparison running = walComparison.compare(seen);
    WalComparison comparison = server.isDown() ? agentState.lastComparison() : running;
    return observation(settings, server, lease, busy, new TreeMap<>(), agreed, comparison);
  }

  /** {@code last} at the present time, without asking the store, the server or a peer. */
  Observation withLatestProbe(Observation last) {
    peersAsked = parts.world().monotonic();
    return observation(
        last.settings(),
        last.server(),
        last.fromStore().leaderLease(),
        Optional.empty(),
        new TreeMap<>(),
        false,
        WalComparison.UNKNOWN);
  }

  /** Called by the watch, in any task. */
  void storeChanged(String key) {
    if (key.equals("leader")) {
      leaderChanges.put(true);
    }
  }

  /** Logs the members that a decision has to do without, when they change. */
  private void reportSilent(Collection<PeerAnswer> answers) {
    List<String> silent =
        answers.stream().filter(answer -> !answer.reachable()).map(PeerAnswer::name).toList();
    if (!silent.isEmpty() && !silent.equals(silentPeers)) {
      parts.log().warning("no response from the REST API of " + String.join(", ", silent));
    }
    silentPeers = silent;
  }

  /** An unreachable peer must not delay a cycle so long that the lease is no longer renewed. */
  static Duration peerLimit(LeaseTiming timing) {
    return min(timing.demoteAfter().dividedBy(2), PEER_LIMIT);
  }

  /** The lease of a former leader that lost its key and may still write. */
  private Optional<LeaseId> formerLeaderLease() {
    return TakeoverDelay.isWaitedFor(agentState.memory())
        ? agentState.memory().lastLeader().leaseLeft().map(RemainingLease::lease)
        : Optional.empty();
  }

  /** The job that ended last, if more than {@code count} have ended. */
  private Optional<Job> endedAfter(long count) {
    JobRunner.Ended ended = jobs.ended();
    return ended.jobs() > count ? ended.last() : Optional.empty();
  }

  /**
   * A handover releases the key in one request and creates it for the new leader in the next.
   * Without this wait, a member that reads the store in between would start an election for a key
   * that is already assigned.
   */
  private void awaitNewLeader(DynamicSettings settings) {
    Moment end = parts.world().monotonic().plus(BETWEEN_TWO_REQUESTS);
    while (isPerhapsHandedOver() && parts.world().monotonic().isBefore(end)) {
      leaderChanges.take(READ_AGAIN);
      readStore(settings);
    }
  }

  private boolean isPerhapsHandedOver() {
    StoreView store = agentState.store();
    return agentState.storeReachable()
        && parts.dcs().capabilities().contains(StoreCapability.HANDOVER)
        && store.leader().isEmpty()
        && store.failover().isPresent()
        && agentState
            .memory()
            .lastRead()
            .filter(read -> read.released() < store.released())
            .isPresent();
  }

  /**
   * A leader limits its wait for the store to its own deadline; in failsafe mode it needs the
   * members' agreement by then.
   */
  private void readStore(DynamicSettings settings) {
    while (leaderChanges.take(Duration.ZERO).isPresent()) {
      // This read shows that change.
    }
    Moment now = parts.world().monotonic();
    Duration limit = settings.timing().retryTimeout();
    if (agentState.store().isLeader(parts.identity().name())) {
      Moment latest = keeper.view().demoteBy();
      Duration left = (settings.failsafeMode() ? latest.minus(AGREEMENT) : latest).since(now);
      limit = min(left, limit);
    } else if (hasJustLostLeader(now)) {
      limit = min(limit, STORE_LIMIT_IN_BALLOT);
    }
    parts.dcs().useTiming(max(limit, LEAST_STORE_LIMIT), keeper.timing().renewalLimit());
    try {
      StoreView fresh = parts.dcs().read();
      agentState.storeAnswered(fresh, parts.world().wallClock(), now);
      storeFailureLogged = false;
    } catch (PortFailure e) {
      if (!storeFailureLogged) {
        storeFailureLogged = true;
        parts.log().error("Error communicating with DCS: " + e.getMessage());
      }
      agentState.storeFailed(now);
    }
  }

  private boolean hasJustLostLeader(Moment now) {
    return leaderContact
        .apply(agentState.store())
        .silentSince()
        .filter(since -> now.isBefore(since.plus(JUST_LOST)))
        .isPresent();
  }

  /**
   * Before the first value of {@code config}, the one that the first leader will write: existing
   * data that become a new cluster have an identifier before they have a leader.
   */
  private Map<String, Object> configuration() {
    return agentState.configuration().orElseGet(parts::bootstrapConfiguration);
  }

  /** Whether other members run Patroni, whose minimum values then apply to all. */
  private boolean hasForeignMembers(StoreView store) {
    return store.membersBut(parts.identity().name()).stream()
        .anyMatch(member -> !member.isReferenceAgent());
  }

  private Observation observation(
      DynamicSettings settings,
      Server server,
      Optional<RemainingLease> leaderLease,
      Optional<Job> busy,
      SortedMap<String, PeerAnswer> answers,
      boolean failsafeAgreed,
      WalComparison comparison) {
    // As late as possible: a leader may just have been accepted by failsafe mode.
    agentState.receiveReports();
    return new Observation(
        parts.world().monotonic(),
        parts.world().wallClock(),
        new ThisNode(
            parts.identity().name(),
            parts.tags().get(),
            parts.watchdog().forbidsLeading(),
            agentState.nameHolder()),
        settings,
        new StoreReport(
            agentState.storeReachable(),
            agentState.store(),
            // While the store is unreachable, failsafe mode asks the members in every cycle.
            agentState.storeReachable() ? keeper.view() : keeper.byStore(),
            leaderLease,
            parts.dcs().capabilities()),
        new ServerReport(server, serverAsOf, silentSince, comparison, stall, replayNeedsRestart),
        new PeerReport(
            answers,
            peersAsked,
            agentState.acceptedLeader(peersAsked).map(Report.FailsafeLeader::name),
            failsafeAgreed,
            leaderContact.apply(agentState.store())),
        busy.or(jobs::current),
        pending.wanted(
            parts.canBootstrap(),
            server.isWithoutData() && parts.postgres().copiesWithoutLeader(),
            server.isReplica()),
        agentState.memory());
  }
}
