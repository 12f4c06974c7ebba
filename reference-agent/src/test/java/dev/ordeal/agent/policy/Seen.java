package dev.ordeal.agent.policy;

import dev.ordeal.agent.policy.model.AgentMemory;
import dev.ordeal.agent.policy.model.BallotMemory;
import dev.ordeal.agent.policy.model.ClusterRecord;
import dev.ordeal.agent.policy.model.ClusterStatus;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Epoch;
import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.Impairment;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.LastStoreRead;
import dev.ordeal.agent.policy.model.LeaderContact;
import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.LeaseView;
import dev.ordeal.agent.policy.model.ManualFailover;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.NameHolder;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Observation.CopyOf;
import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.agent.policy.model.RecordedRenewal;
import dev.ordeal.agent.policy.model.RemainingLease;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.SilentSince;
import dev.ordeal.agent.policy.model.Stall;
import dev.ordeal.agent.policy.model.StoreCapability;
import dev.ordeal.agent.policy.model.StoreMemory;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.SynchronousMode;
import dev.ordeal.agent.policy.model.Tags;
import dev.ordeal.agent.policy.model.TimelineClaim;
import dev.ordeal.agent.policy.model.TimelineOrigin;
import dev.ordeal.agent.policy.model.UnfencedLeader;
import dev.ordeal.agent.policy.model.UnreadableKey;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.policy.model.WalComparison;
import dev.ordeal.agent.policy.rules.HaPolicy;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.Role;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Builds observations of node1, one of three nodes, for tests; by default the cluster is healthy.
 */
public final class Seen {
  public static final Moment NOW = new Moment(Duration.ofSeconds(1000).toNanos());
  static final LeaseId LEASE = LeaseId.of(7);

  /** The revision of the key {@code leader} until {@link #ledBy}. */
  public static final long LEADER_KEY = 5;

  private DynamicSettings settings = DynamicSettings.DEFAULTS;
  private boolean reachable = true;
  private Optional<LeaderKey> leader =
      Optional.of(new LeaderKey("node2", LeaseId.of(8), LEADER_KEY));
  private final SortedMap<String, Member> members = new TreeMap<>();
  private Optional<ManualFailover> failover = Optional.empty();
  private Optional<String> initialize = Optional.of("71");
  private Optional<String> bootstrapping = Optional.empty();
  private Optional<List<HistoryLine>> history = Optional.empty();
  private long acquired;
  private long released;
  private Optional<Moment> statusSeen = Optional.empty();
  private Set<UnreadableKey> unreadable = Set.of();
  private final Set<StoreCapability> capabilities = EnumSet.allOf(StoreCapability.class);
  private Optional<RecordedRenewal> renewal = Optional.empty();
  private TimelineClaim claim = TimelineClaim.NONE;
  private Map<String, String> failsafe = Map.of();
  private SyncState sync = SyncState.ABSENT;
  private Optional<Lsn> optime = Optional.of(new Lsn(1000));
  private Tags tags = Tags.NONE;
  private Set<String> retained = Set.of();
  private Moment now = NOW;
  private LeaseView lease =
      new LeaseView(
          Optional.of(LEASE), NOW.plus(Duration.ofSeconds(1)), NOW.plus(Duration.ofSeconds(2)));
  private SilentSince silentSince = SilentSince.NOT;
  private Duration serverAge = Duration.ZERO;
  private Duration answersAge = Duration.ZERO;
  private Optional<RemainingLease> leaseLeft = Optional.empty();
  private final SortedMap<String, PeerAnswer> peers = new TreeMap<>();
  private Optional<String> failsafeLeader = Optional.empty();
  private boolean failsafeAgreed;
  private WalComparison fit = WalComparison.UNKNOWN;
  private boolean replayNeedsRestart;
  private boolean watchdogFailed;
  private boolean diskFull;
  private boolean peersImpaired;
  private boolean peersWithoutWatchdog;
  private boolean peersFull;
  private boolean unreplayedWal = true;
  private ClusterRecord peersRecord = ClusterRecord.NONE;
  private Epoch epoch = Epoch.FIRST;
  private Optional<UnfencedLeader> unfenced = Optional.empty();
  private boolean positionKnown = true;
  private Optional<Job> job = Optional.empty();
  private Optional<Stall> stall = Optional.empty();
  private Observation.Wanted wanted =
      new Observation.Wanted(false, Optional.empty(), false, false, false);
  private AgentMemory memory = AgentMemory.NONE;
  private ServerState state = ServerState.RUNNING;
  private Server.DataDirectory data = Server.DataDirectory.VALID;
  private Optional<Role> role = Optional.of(Role.REPLICA);
  private int timeline = 1;
  private List<HistoryLine> ancestors = List.of();
  private Lsn position = new Lsn(1000);
  private Optional<Upstream> upstream =
      Optional.of(new Upstream("node2", "node2", 5432, Optional.of("node1")));
  private final List<Server.Standby> standbys = new ArrayList<>();
  private String names = "";
  private Optional<Lsn> namesEffectiveAt = Optional.empty();
  private boolean standbySignal;

  private Seen() {
    for (String name : List.of("node1", "node2", "node3")) {
      members.put(name, member(name, Tags.NONE).under(LeaseId.of(name.equals("node2") ? 8 : 9)));
    }
  }

  /** node1 is a replica of node2. */
  public static Seen replica() {
    Seen seen = new Seen();
    seen.memory = seen.remembering(false);
    return seen;
  }

  /** node1 is the leader. */
  public static Seen leader() {
    Seen seen = new Seen();
    seen.leader = Optional.of(new LeaderKey("node1", LEASE, LEADER_KEY));
    seen.role = Optional.of(Role.PRIMARY);
    seen.upstream = Optional.empty();
    seen.memory = seen.remembering(true);
    return seen;
  }

  private AgentMemory remembering(boolean wasPrimary) {
    return remembering(wasPrimary, Optional.empty(), Optional.empty(), Optional.empty());
  }

  private AgentMemory remembering(
      boolean wasPrimary,
      Optional<Moment> namesSince,
      Optional<Moment> primarySince,
      Optional<Moment> leavingSince) {
    return new AgentMemory(
        new AgentMemory.OwnServer(
            wasPrimary, Optional.empty(), false, false, TimelineOrigin.UNKNOWN),
        AgentMemory.NONE.failures(),
        new AgentMemory.LastLeader(Optional.of("node2"), Optional.empty(), Optional.empty()),
        Optional.of(new LastStoreRead(NOW, LeaseId.of(8), false, 0, 0, 0, 0)),
        Optional.empty(),
        false,
        new AgentMemory.Synchronous(
            names,
            namesSince,
            primarySince,
            leavingSince,
            Optional.empty(),
            Optional.empty(),
            List.of()),
        BallotMemory.NONE,
        AgentMemory.NONE.store(),
        Optional.empty());
  }

  private static Member member(String name, Tags tags) {
    return new Member(
        name,
        "postgres://" + name + ":5432/postgres",
        "http://" + name + ":8008/patroni",
        "running",
        MemberRole.REPLICA,
        tags,
        new Member.Replication(
            Optional.of(new Lsn(1000)), Optional.of(1), Optional.of("streaming")),
        Map.of(),
        LeaseId.NONE);
  }

  public Seen offersItself(String name) {
    return tagged(name, Map.of("clonefrom", true));
  }

  public Seen without(String name) {
    members.remove(name);
    return this;
  }

  /** A reference agent runs at {@code name}. */
  public Seen referenceAgent(String name) {
    return published(name, Map.of("agent", "reference"));
  }

  /** The member key of {@code name} has these fields. */
  public Seen published(String name, Map<String, Object> fields) {
    members.computeIfPresent(
        name,
        (_, member) ->
            new Member(
                name,
                member.connectUrl(),
                member.apiUrl(),
                member.state(),
                member.role(),
                member.tags(),
                member.replication(),
                fields,
                member.lease()));
    return this;
  }

  /** The member key of {@code name} has another lease than before. */
  public Seen anotherLease(String name) {
    members.computeIfPresent(name, (_, member) -> member.under(LeaseId.of(10)));
    return this;
  }

  /** The leader retains these slots of absent members. */
  public Seen retaining(String... slots) {
    retained = Set.of(slots);
    return this;
  }

  /** The server's state is the result of a query that began so long ago. */
  public Seen inspectedAgo(Duration age) {
    serverAge = age;
    return this;
  }

  public Seen askedAgo(Duration age) {
    answersAge = age;
    return this;
  }

  public Seen later(Duration by) {
    now = NOW.plus(by);
    return this;
  }

  public Seen noLeader() {
    leader = Optional.empty();
    return this;
  }

  /** The key {@code status} is absent. */
  public Seen neverLed() {
    optime = Optional.empty();
    return this;
  }

  public Seen ledBy(String name) {
    leader = Optional.of(new LeaderKey(name, LeaseId.of(9), 6));
    return this;
  }

  /** The store has just reported this remaining time of node2's lease. */
  public Seen leaseLeft(Duration left) {
    leaseLeft = Optional.of(RemainingLease.ofAnswer(LeaseId.of(8), left, now, now));
    return this;
  }

  public Seen storeWithout(StoreCapability capability) {
    capabilities.remove(capability);
    return this;
  }

  /** The key {@code renewed}. */
  public Seen renewal(RecordedRenewal last) {
    renewal = Optional.of(last);
    return this;
  }

  public Seen unreadable(UnreadableKey key) {
    unreadable = Set.of(key);
    return this;
  }

  /** The key {@code status} was last seen to change at {@code when}. */
  public Seen statusSeen(Moment when) {
    statusSeen = Optional.of(when);
    return this;
  }

  public Seen storeUnreachable() {
    reachable = false;
    return this;
  }

  public Seen leaseRunOut() {
    lease = new LeaseView(lease.id(), NOW.minus(Duration.ofMillis(1)), NOW);
    return this;
  }

  public Seen withoutLease() {
    lease = new LeaseView(Optional.empty(), NOW, NOW);
    return this;
  }

  /** The agent has just started and waits for its first lease. */
  Seen awaitsFirstLease() {
    lease = new LeaseView(Optional.empty(), NOW.plus(Duration.ofSeconds(1)), NOW);
    return this;
  }

  public Seen settings(DynamicSettings changed) {
    settings = changed;
    return this;
  }

  public Seen mode(SynchronousMode mode, boolean strict, int count) {
    settings = Settings.synchronous(mode, strict, count);
    return this;
  }

  public Seen sync(String by, Set<String> standbys, int quorum) {
    sync = SyncState.of(by, standbys, quorum, 3);
    return this;
  }

  public Seen server(ServerState now) {
    state = now;
    role = now == ServerState.RUNNING ? role : Optional.empty();
    return this;
  }

  public Seen primary() {
    role = Optional.of(Role.PRIMARY);
    return this;
  }

  public Seen replicaServer() {
    role = Optional.of(Role.REPLICA);
    return this;
  }

  public Seen emptyData() {
    data = Server.DataDirectory.EMPTY;
    return server(ServerState.STOPPED);
  }

  public Seen brokenData() {
    unfinishedData();
    data = Server.DataDirectory.BROKEN;
    return this;
  }

  public Seen unfinishedData() {
    data = Server.DataDirectory.UNFINISHED;
    return server(ServerState.STOPPED);
  }

  public Seen timeline(int id) {
    timeline = id;
    return this;
  }

  public Seen ancestors(HistoryLine... lines) {
    ancestors = List.of(lines);
    return this;
  }

  public Seen at(long bytes) {
    position = new Lsn(bytes);
    return this;
  }

  /** A reference agent has released the leader key since the last read. */
  public Seen released() {
    released++;
    return this;
  }

  public Seen acquired(long revision) {
    acquired = revision;
    return this;
  }

  public Seen claimed(int timeline, long revision) {
    claim = new TimelineClaim(timeline, revision);
    return this;
  }

  public Seen history(HistoryLine... lines) {
    history = Optional.of(List.of(lines));
    return this;
  }

  public Seen uninitialized() {
    initialize = Optional.empty();
    return this;
  }

  /** No member runs yet. */
  public Seen newCluster() {
    return stopped("node2").stopped("node3");
  }

  public Seen bootstrapClaimedBy(String name) {
    bootstrapping = Optional.of(name);
    return initialize("");
  }

  public Seen initialize(String value) {
    initialize = Optional.of(value);
    return this;
  }

  public Seen tagged(Map<String, Object> written) {
    tags = new Tags(written);
    return this;
  }

  /** The member key of {@code name} has these tags. */
  public Seen tagged(String name, Map<String, Object> written) {
    members.put(name, member(name, new Tags(written)));
    return this;
  }

  public Seen failsafeList(Map<String, String> addresses) {
    failsafe = addresses;
    return this;
  }

  public Seen toldByFailsafe(String name) {
    failsafeLeader = Optional.of(name);
    return this;
  }

  public Seen failsafeAgreed() {
    failsafeAgreed = true;
    return this;
  }

  public Seen withWrongTarget() {
    fit = WalComparison.WRONG_TARGET;
    return this;
  }

  public Seen leftBehind() {
    fit = WalComparison.WAL_MISSING;
    return this;
  }

  public Seen namesake() {
    fit = WalComparison.DUPLICATE_TIMELINE;
    return this;
  }

  public Seen diverged() {
    fit = WalComparison.DIVERGED;
    return this;
  }

  public Seen replayNeedsRestart() {
    replayNeedsRestart = true;
    return this;
  }

  public Seen watchdogFailed() {
    watchdogFailed = true;
    return this;
  }

  public Seen diskFull() {
    diskFull = true;
    return this;
  }

  /** The disks of all members whose answers are added from now on are full. */
  public Seen peersFull() {
    peersFull = true;
    return this;
  }

  /** Whether the answers added from now on show more WAL received than replayed. */
  public Seen peersHaveUnreplayedWal(boolean have) {
    unreplayedWal = have;
    return this;
  }

  /** The answers added from now on carry this record. */
  public Seen peersRecord(ClusterRecord record) {
    peersRecord = record;
    return this;
  }

  public Seen record(ClusterRecord record) {
    memory = memory.with(StoreMemory.of(record));
    return this;
  }

  /** The member key of {@code name} says that its server is stopped. */
  public Seen stopped(String name) {
    members.computeIfPresent(
        name,
        (_, it) ->
            new Member(
                name,
                it.connectUrl(),
                it.apiUrl(),
                "stopped",
                it.role(),
                it.tags(),
                it.replication(),
                it.written(),
                it.lease()));
    return this;
  }

  public Seen epoch(long number) {
    epoch = new Epoch(number, 2);
    return this;
  }

  public Seen unfenced(String name, LeaseId by) {
    unfenced = Optional.of(new UnfencedLeader(name, by, 4));
    return this;
  }

  /** The agent remembers a cycle with the observation so far, and this one follows it. */
  public Seen nextCycle(Duration later) {
    memory = MemoryUpdate.after(now());
    now = now.plus(later);
    lease =
        new LeaseView(lease.id(), now.plus(Duration.ofSeconds(1)), now.plus(Duration.ofSeconds(2)));
    return this;
  }

  public Seen scheduledSwitchover(String from, String to, Instant when) {
    failover =
        Optional.of(new ManualFailover(Optional.of(from), Optional.of(to), Optional.of(when), 11));
    return this;
  }

  /** The server has restarted, and the end of its WAL is unknown. */
  public Seen positionUnknown() {
    positionKnown = false;
    return this;
  }

  public Seen failoverRequest(Optional<String> from, Optional<String> to) {
    failover = Optional.of(new ManualFailover(from, to, Optional.empty(), 11));
    return this;
  }

  public Seen scheduledSwitchover(Instant when) {
    failover =
        Optional.of(
            new ManualFailover(Optional.of("node1"), Optional.empty(), Optional.of(when), 11));
    return this;
  }

  public Seen job(Job.Kind kind) {
    job = Optional.of(new Job(kind, "start", NOW));
    return this;
  }

  public Seen copying(String source) {
    job = Optional.of(new Job(Job.Kind.CLONE, "bootstrap", NOW).withSource(source));
    return this;
  }

  Seen lastReadBefore(Duration time) {
    memory =
        new AgentMemory(
            memory.server(),
            memory.failures(),
            memory.lastLeader(),
            Optional.of(new LastStoreRead(now.minus(time), LEASE, false, 0, 0, 0, 0)),
            memory.vacancy(),
            memory.takeUnanswered(),
            memory.synchronous(),
            BallotMemory.NONE,
            AgentMemory.NONE.store(),
            Optional.empty());
    return this;
  }

  public Seen stalled(Stall how) {
    stall = Optional.of(how);
    return this;
  }

  public Seen wants(boolean restart, boolean reinitialize, boolean bootstrap) {
    wanted =
        new Observation.Wanted(
            restart,
            reinitialize ? Optional.of(CopyOf.ANY_MEMBER) : Optional.empty(),
            bootstrap,
            false,
            false);
    return this;
  }

  /** The configuration has a method that creates replicas without a leader. */
  public Seen restores() {
    wanted =
        new Observation.Wanted(
            wanted.restart(), wanted.reinitialize(), wanted.bootstrap(), true, wanted.stop());
    return this;
  }

  public Seen wantsCopy(CopyOf source) {
    wanted = new Observation.Wanted(false, Optional.of(source), false, false, false);
    return this;
  }

  public Seen wantsToStop() {
    wanted = new Observation.Wanted(false, Optional.empty(), false, false, true);
    return this;
  }

  /** node1 has been giving up its role as a synchronous standby for this time. */
  public Seen leavingFor(Duration time) {
    memory = remembering(false, Optional.empty(), Optional.empty(), Optional.of(NOW.minus(time)));
    return this;
  }

  public Seen remembers(AgentMemory changed) {
    memory = changed;
    return this;
  }

  public Seen upstream(Optional<Upstream> changed) {
    upstream = changed;
    return this;
  }

  /** The server has other synchronous names than the remembered ones. */
  public Seen namesNow(String text) {
    names = text;
    namesEffectiveAt = Optional.empty();
    return this;
  }

  /** The agent has written these synchronous names since the server reported its own. */
  public Seen namesWritten(String text) {
    memory = memory.withNamesWritten(text);
    return this;
  }

  public Seen standbySignal() {
    standbySignal = true;
    return this;
  }

  public Seen names(String text, long effectiveAt) {
    names = text;
    namesEffectiveAt = Optional.of(new Lsn(effectiveAt));
    return primaryFor(Duration.ofHours(1));
  }

  public Seen primaryFor(Duration time) {
    memory = remembering(true, Optional.of(NOW), Optional.of(NOW.minus(time)), Optional.empty());
    return this;
  }

  public Seen standby(String name, String syncState, long flushed) {
    return standby(name, syncState, flushed, flushed);
  }

  public Seen standby(String name, String syncState, long flushed, long replayed) {
    Lsn lsn = new Lsn(flushed);
    standbys.add(new Server.Standby(name, "streaming", syncState, lsn, lsn, new Lsn(replayed)));
    return this;
  }

  public Seen answers(String name, boolean primary, long bytes) {
    return answers(name, primary, bytes, Tags.NONE);
  }

  public Seen answers(String name, boolean primary, long bytes, Tags with) {
    return answers(name, primary, bytes, 1, with);
  }

  /** A replica answers. */
  public Seen answersOn(int onTimeline, String name, long bytes, Tags with) {
    return answers(name, false, bytes, onTimeline, with);
  }

  private Seen answers(String name, boolean primary, long bytes, int onTimeline, Tags with) {
    peers.put(
        name,
        new PeerAnswer(
            name,
            true,
            primary,
            Optional.of(new Lsn(bytes)),
            Optional.of(onTimeline),
            with,
            peersWithoutWatchdog,
            peersFull,
            peersImpaired,
            unreplayedWal,
            peersRecord));
    return this;
  }

  /** The server has not answered for this time. */
  public Seen serverSilentFor(Duration duration) {
    silentSince = new SilentSince(Optional.of(now.minus(duration)), silentSince.impairment());
    return this;
  }

  /** The server has answered no new connection for this time, but queries in open sessions. */
  public Seen takesNoConnectionsFor(Duration duration) {
    return impaired(
        new Impairment(
            Impairment.Kind.FAULT, "postgres does not accept new connections", duration));
  }

  /** The peers that answer from now on cannot serve either. */
  public Seen peersImpaired() {
    peersImpaired = true;
    return this;
  }

  public Seen peersWithoutWatchdog() {
    peersWithoutWatchdog = true;
    return this;
  }

  public Seen impaired(Impairment impairment) {
    silentSince = new SilentSince(silentSince.queries(), Optional.of(impairment));
    return this;
  }

  /** The agent of {@code name} answers, but its server does not. */
  public Seen answersWithoutPosition(String name) {
    peers.put(
        name,
        new PeerAnswer(
            name,
            true,
            false,
            Optional.empty(),
            Optional.empty(),
            Tags.NONE,
            false,
            false,
            false,
            false,
            ClusterRecord.NONE));
    return this;
  }

  public Seen silent(String name) {
    peers.put(name, PeerAnswer.unreachable(name));
    return this;
  }

  public Observation now() {
    StoreView store =
        new StoreView(
            leader,
            members,
            new StoreView.Configuration(Optional.of(Map.of()), 1),
            initialize,
            failover,
            new StoreView.Timelines(history, claim),
            released,
            new ClusterStatus(optime, new TreeMap<>(), new TreeSet<>(retained)),
            sync,
            failsafe,
            renewal,
            statusSeen,
            unreadable,
            bootstrapping,
            Optional.empty(),
            acquired,
            epoch,
            unfenced);
    Server server =
        new Server(
            state,
            role,
            new Server.Data(
                data, Optional.of("71"), state != ServerState.CRASHED, standbySignal, diskFull),
            new Server.Wal(
                Optional.of(timeline),
                Optional.of(position).filter(_ -> positionKnown),
                Optional.of(position).filter(_ -> positionKnown),
                Optional.of(position),
                ancestors),
            new Server.Replication(
                upstream,
                role.filter(Role.REPLICA::equals).isPresent(),
                standbys,
                names,
                namesEffectiveAt));
    return new Observation(
        now,
        Instant.parse("2026-11-25T00:00:00Z"),
        new Observation.ThisNode("node1", tags, watchdogFailed, NameHolder.THIS_NODE),
        settings,
        new Observation.StoreReport(reachable, store, lease, leaseLeft, capabilities),
        new Observation.ServerReport(
            server, now.minus(serverAge), silentSince, fit, stall, replayNeedsRestart),
        new Observation.PeerReport(
            peers, now.minus(answersAge), failsafeLeader, failsafeAgreed, LeaderContact.NONE),
        job,
        wanted,
        memory);
  }

  public Decision decision() {
    return HaPolicy.STANDARD.decide(now());
  }

  /** The member key of {@code name} shows a reference agent with a primary on this timeline. */
  public Seen primaryOn(int onTimeline, String name) {
    Member member = member(name, Tags.NONE);
    members.put(
        name,
        new Member(
            name,
            member.connectUrl(),
            member.apiUrl(),
            member.state(),
            MemberRole.PRIMARY,
            member.tags(),
            new Member.Replication(
                Optional.of(position), Optional.of(onTimeline), Optional.empty()),
            Map.of("agent", "reference"),
            LeaseId.of(9)));
    return this;
  }
}
