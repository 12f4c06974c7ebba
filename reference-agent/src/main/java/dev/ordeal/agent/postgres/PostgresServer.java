package dev.ordeal.agent.postgres;

import dev.ordeal.agent.cycle.LivenessProbe;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.cycle.Postgres;
import dev.ordeal.agent.cycle.ServerStatus;
import dev.ordeal.agent.policy.model.ClusterRecord;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.DynamicSettings.StandbyCluster;
import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.Impairment;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.Progress;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.policy.model.WalComparison;
import dev.ordeal.agent.postgres.control.AbandonedTimeline;
import dev.ordeal.agent.postgres.control.ConfigurationReload;
import dev.ordeal.agent.postgres.control.Divergence;
import dev.ordeal.agent.postgres.control.HistoryArchiving;
import dev.ordeal.agent.postgres.control.LocalQueries;
import dev.ordeal.agent.postgres.control.LogicalSlotUpkeep;
import dev.ordeal.agent.postgres.control.RecoveryTarget;
import dev.ordeal.agent.postgres.control.ReplicaStreaming;
import dev.ordeal.agent.postgres.control.ServerCheckpoint;
import dev.ordeal.agent.postgres.control.ServerComponents;
import dev.ordeal.agent.postgres.control.ServerInspection;
import dev.ordeal.agent.postgres.control.ServerOperations;
import dev.ordeal.agent.postgres.control.ServerPromotion;
import dev.ordeal.agent.postgres.control.ServerStart;
import dev.ordeal.agent.postgres.control.ServerStop;
import dev.ordeal.agent.postgres.control.ServerTools;
import dev.ordeal.agent.postgres.control.SlotUpkeep;
import dev.ordeal.agent.postgres.control.StandbyActivity;
import dev.ordeal.agent.postgres.local.LocalServer;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.agent.postgres.storage.ControlData;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Controls a PostgreSQL server through the ports to its processes, files and SQL, so that a real
 * and a simulated one get the same treatment. Operations of several steps are in separate classes.
 */
public final class PostgresServer implements Postgres, AutoCloseable {
  private final ServerComponents parts;
  private final ServerInspection inspection;
  private final ConfigurationReload reload;
  private final ServerStart serverStart;
  private final ServerStop serverStop;
  private final ServerTools tools;
  private final ReplicaStreaming streaming;
  private final ServerPromotion promotion;
  private final HistoryArchiving histories;
  private final AbandonedTimeline abandoned;
  private final RecoveryTarget target;
  private final ServerCheckpoint checkpoint;
  private final SlotUpkeep slots;
  private final LogicalSlotUpkeep logicalSlots;

  /** The server on this machine. */
  public PostgresServer(World world, ServerSettings settings) {
    this(LocalServer.of(world, settings));
  }

  private PostgresServer(LocalServer local) {
    this(local.parts(), local::tools);
  }

  public PostgresServer(ServerComponents parts, Function<ServerOperations, ServerTools> tools) {
    ServerOperations operations = ServerOperations.on(parts);
    this.parts = parts;
    this.inspection = operations.inspection();
    this.reload = operations.reload();
    this.serverStart = operations.start();
    this.serverStop = operations.stop();
    this.tools = tools.apply(operations);
    this.streaming = new ReplicaStreaming(parts, reload, inspection);
    this.promotion = new ServerPromotion(operations, this.tools.archive());
    this.histories = new HistoryArchiving(parts, this.tools.archive());
    this.abandoned = new AbandonedTimeline(parts, this.tools.archive());
    this.target = new RecoveryTarget(parts);
    this.checkpoint = new ServerCheckpoint(parts);
    this.slots = new SlotUpkeep(parts, inspection);
    this.logicalSlots = new LogicalSlotUpkeep(parts, inspection, this.tools.logicalSlots());
    parts.postmaster().adopt();
    if (parts.postmaster().isAlive()) {
      parts.state().starting(ServerState.STARTING);
    }
  }

  @Override
  public Server inspect() {
    Server seen = inspection.inspect();
    histories.follow(seen);
    abandoned.follow(seen);
    return seen;
  }

  @Override
  public Optional<Moment> repeatedInspection() {
    return inspection.repeated();
  }

  @Override
  public Optional<Impairment> impairment() {
    return parts.health().impairment();
  }

  @Override
  public Optional<ServerStatus> status() {
    if (!parts.postmaster().isAlive() || serverStop.isShuttingDown()) {
      return Optional.empty();
    }
    try {
      return Optional.of(parts.query(LocalQueries.Session.REST).status());
    } catch (SQLException e) {
      return Optional.empty();
    }
  }

  @Override
  public void configure(DynamicSettings settings) {
    reload.configure(settings, false);
  }

  @Override
  public boolean want(DynamicSettings settings) {
    parts.configuration().use(settings);
    return parts.configuration().isPending() && parts.postmaster().isAlive();
  }

  @Override
  public void reload(DynamicSettings settings) {
    reload.configure(settings, true);
    callback(
        "on_reload",
        parts.directory().hasStandbySignal() ? MemberRole.REPLICA : MemberRole.PRIMARY);
  }

  @Override
  public boolean keepConfiguration(Map<String, Object> configuration) {
    boolean valid = parts.directory().state() == Server.DataDirectory.VALID;
    if (valid) {
      parts.directory().keep(configuration);
    }
    return valid;
  }

  @Override
  public Optional<Map<String, Object>> keptConfiguration() {
    return parts.directory().kept();
  }

  @Override
  public void saveRecord(ClusterRecord record) {
    parts.directory().saveRecord(record);
  }

  @Override
  public Optional<ClusterRecord> savedRecord() {
    return parts.directory().savedRecord();
  }

  @Override
  public Map<String, Map<String, String>> pendingRestart() {
    return reload.pendingRestart();
  }

  @Override
  public boolean replayWaitsForRestart() {
    return inspection.replayWaitsForRestart();
  }

  @Override
  public void bootstrap() {
    tools.bootstrap();
  }

  @Override
  public void abandonBootstrap() {
    tools.abandonBootstrap();
  }

  @Override
  public void copyFrom(Member source) {
    parts.written().forget();
    tools.copyFrom(source);
  }

  @Override
  public void baseBackupFrom(Member source) {
    parts.written().forget();
    tools.baseBackupFrom(source);
  }

  @Override
  public boolean canCopyBeside(boolean keepOld) {
    return tools.canCopyBeside(keepOld);
  }

  @Override
  public void copyBeside(Member source, boolean keepOld) {
    tools.copyBeside(source, keepOld);
    parts.written().forget();
  }

  @Override
  public void requireNoData() {
    if (!parts.directory().state().isWithoutData()) {
      throw new PortFailure.Refused(
          "did not create a replica: the data directory is no longer empty");
    }
  }

  @Override
  public boolean copiesWithoutLeader() {
    return tools.copiesWithoutLeader();
  }

  @Override
  public void copyFromRemote(StandbyCluster remote) {
    parts.written().forget();
    tools.copyFromRemote(remote);
  }

  @Override
  public void startAsPrimary(Duration limit, BooleanSupplier mayLead) {
    serverStart.asPrimary(limit, mayLead);
  }

  @Override
  public void startAsReplica(Optional<Upstream> source, Duration limit) {
    promotion.abandon();
    if (!parts.postmaster().isAlive()) {
      tools.beforeStandby(source);
      abandoned.beforeStart(source);
      target.beforeStart();
    }
    serverStart.asReplica(source, limit);
  }

  @Override
  public Optional<WalComparison> compareWal(Upstream leader) {
    return Divergence.compare(parts, leader)
        .map(found -> target.isAbandoned(leader) ? WalComparison.WRONG_TARGET : found);
  }

  @Override
  public Optional<Boolean> isLeftBehind(Upstream source) {
    return Divergence.isLeftBehind(parts, source);
  }

  @Override
  public List<String> removeFragments() {
    return streaming.removeFragments();
  }

  @Override
  public void rewind(Upstream leader) {
    Divergence.prepareRewind(parts, leader);
    tools.rewind(leader);
    parts.written().forget();
  }

  @Override
  public void follow(Optional<Upstream> source) {
    promotion.abandon();
    if (source.isEmpty()
        || parts.configuration().upstream().isPresent()
        || tools.isSafeToFollow(source.get())) {
      streaming.follow(source);
    }
  }

  @Override
  public void endRecoveryConflict() {
    streaming.endRecoveryConflict();
  }

  @Override
  public Server.Wal disconnect(Duration limit) {
    return streaming.disconnect(limit);
  }

  @Override
  public LivenessProbe probe(Upstream server) {
    return parts.upstream().probe(server);
  }

  @Override
  public Optional<Map<String, String>> standbyActivity() {
    try {
      return Optional.of(
          StandbyActivity.of(parts.queries().senderActivity(), parts.world().monotonic()));
    } catch (SQLException e) {
      return Optional.empty();
    }
  }

  @Override
  public void beforePromotion() {
    parts.scripts().prePromote();
    promotion.prepare();
  }

  @Override
  public void promote(int timeline) {
    abandoned.release();
    promotion.promote(timeline);
  }

  @Override
  public boolean endedInRecovery() {
    return !parts.postmaster().isAlive()
        && parts.directory().control().filter(ControlData::wasReplica).isPresent();
  }

  @Override
  public Optional<Progress> progress() {
    if (parts.scripts().isRunning()) {
      return Optional.of(Progress.SCRIPT);
    }
    boolean stopping = parts.state().get() == ServerState.STOPPING;
    return parts.postmaster().activity(stopping).map(activity -> new Progress(false, activity));
  }

  @Override
  public void interrupt() {
    if (!parts.scripts().kill() && !serverStop.interrupt()) {
      checkpoint.cancel();
    }
  }

  @Override
  public void stop(StopMode mode, Duration limit) {
    boolean wasRunning = parts.postmaster().isAlive();
    serverStop.stop(mode, limit);
    if (wasRunning) {
      callback(
          "on_stop",
          parts.directory().hasStandbySignal() ? MemberRole.REPLICA : MemberRole.PRIMARY);
    }
  }

  @Override
  public void asRestart(Runnable stopAndStart) {
    parts.callbacks().asRestart(stopAndStart);
  }

  @Override
  public void endLastProcesses() {
    if (!parts.directory().hasUnarchivedWal()) {
      serverStop.halt(StopMode.IMMEDIATE, Duration.ZERO);
    }
  }

  @Override
  public Optional<Lsn> shutdownCheckpoint() {
    return parts.directory().shutdownCheckpoint();
  }

  @Override
  public void archiveLastSegment() {
    tools.archiveLastSegment();
  }

  @Override
  public void checkpoint() {
    checkpoint.write();
  }

  @Override
  public void setSynchronousNames(String names) {
    parts.configuration().useSynchronousNames(names);
    reload.rewrite(parts.directory().hasStandbySignal());
  }

  @Override
  public List<HistoryLine> timelineHistory() {
    try {
      return parts.queries().timelineHistory();
    } catch (SQLException e) {
      throw new PortFailure.Unavailable(
          "could not read the timeline history: " + e.getMessage(), e);
    }
  }

  @Override
  public SortedMap<String, Lsn> keepSlots(StoreView store, boolean isLeader, Set<String> retained) {
    return slots.keep(store, isLeader, retained);
  }

  @Override
  public void createLogicalSlots(StoreView store, Consumer<String> publish) {
    logicalSlots.lead(store, publish);
  }

  @Override
  public boolean copyLogicalSlots(StoreView store, Upstream leader) {
    return logicalSlots.follow(store, leader);
  }

  @Override
  public SortedSet<String> lostSlots() {
    return logicalSlots.lost();
  }

  @Override
  public void whenServerEnds(Runnable onEnd) {
    parts.postmaster().whenItEnds(onEnd);
  }

  @Override
  public boolean mayRun() {
    return parts.postmaster().mayRun();
  }

  @Override
  public Optional<Long> process() {
    return parts.postmaster().pid();
  }

  @Override
  public void callback(String action, MemberRole role) {
    parts.callbacks().run(action, role);
  }

  @Override
  public void close() {
    parts.health().close();
    parts.queries().close();
  }
}
