package dev.ordeal.agent.postgres;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.cycle.Postgres;
import dev.ordeal.agent.cycle.ServerStatus;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.DynamicSettings.StandbyCluster;
import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.Progress;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.policy.model.WalComparison;
import dev.ordeal.agent.policy.replication.PermanentSlots;
import dev.ordeal.agent.postgres.configuration.KeptConfiguration;
import dev.ordeal.agent.postgres.connection.LeaderConnection;
import dev.ordeal.agent.postgres.connection.LocalSession;
import dev.ordeal.agent.postgres.connection.ServerQuery;
import dev.ordeal.agent.postgres.control.ConfigurationReload;
import dev.ordeal.agent.postgres.control.LogicalSlotKeeping;
import dev.ordeal.agent.postgres.control.ReplicaStreaming;
import dev.ordeal.agent.postgres.control.ServerCheckpoint;
import dev.ordeal.agent.postgres.control.ServerComponents;
import dev.ordeal.agent.postgres.control.ServerInspection;
import dev.ordeal.agent.postgres.control.ServerPromotion;
import dev.ordeal.agent.postgres.control.ServerStart;
import dev.ordeal.agent.postgres.control.ServerStop;
import dev.ordeal.agent.postgres.creation.BootstrapProcedure;
import dev.ordeal.agent.postgres.creation.Divergence;
import dev.ordeal.agent.postgres.creation.ReplicaCreation;
import dev.ordeal.agent.postgres.process.ServerActivity;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.agent.postgres.process.UserScripts;
import dev.ordeal.agent.postgres.slots.PhysicalSlots;
import dev.ordeal.agent.postgres.slots.SlotQuery;
import dev.ordeal.agent.postgres.storage.ArchiveCommand;
import dev.ordeal.agent.postgres.storage.ControlData;
import dev.ordeal.agent.postgres.storage.TimelineFork;
import dev.ordeal.agent.postgres.storage.UnarchivedSegments;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.World;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Controls the local PostgreSQL server through its tools, its files and SQL. Operations of several
 * steps are in separate classes.
 */
public final class PostgresServer implements Postgres, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PostgresServer.class);

  private final ServerComponents parts;
  private final LocalSession work;
  private final KeptConfiguration kept;
  private final UserScripts scripts;
  private final ServerInspection inspection;
  private final ConfigurationReload reload;
  private final ServerStart serverStart;
  private final ServerStop serverStop;
  private final BootstrapProcedure bootstrapProcedure;
  private final ReplicaCreation replicaCreation;
  private final ReplicaStreaming streaming;
  private final ServerPromotion promotion;
  private final ServerCheckpoint checkpoint;
  private final LogicalSlotKeeping logicalSlots;

  public PostgresServer(World world, ServerSettings settings) {
    this.parts = ServerComponents.of(world, settings);
    this.work = parts.sessions().work();
    this.kept = new KeptConfiguration(settings.dataDirectory());
    this.scripts = new UserScripts(settings::commands);
    this.inspection = new ServerInspection(parts);
    this.reload = new ConfigurationReload(parts);
    this.logicalSlots = new LogicalSlotKeeping(parts, inspection);
    this.serverStart = new ServerStart(parts, reload);
    this.serverStop = new ServerStop(parts, scripts);
    this.bootstrapProcedure = new BootstrapProcedure(parts, reload, serverStart, serverStop);
    this.replicaCreation = new ReplicaCreation(parts);
    this.streaming = new ReplicaStreaming(parts, reload, inspection);
    this.promotion = new ServerPromotion(parts, inspection);
    this.checkpoint = new ServerCheckpoint(parts);
    parts.postmaster().adopt();
    if (parts.postmaster().isAlive()) {
      parts.state().starting(ServerState.STARTING);
    }
  }

  @Override
  public Server inspect() {
    return inspection.inspect();
  }

  @Override
  public Duration unansweredConnections() {
    return parts.probe().unansweredFor();
  }

  @Override
  public Optional<ServerStatus> status() {
    if (!parts.postmaster().isAlive()) {
      return Optional.empty();
    }
    try {
      return Optional.of(parts.query(parts.sessions().rest()).status());
    } catch (SQLException e) {
      return Optional.empty();
    }
  }

  @Override
  public void configure(DynamicSettings settings) {
    reload.configure(settings, false);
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
      kept.write(configuration);
    }
    return valid;
  }

  @Override
  public Optional<Map<String, Object>> keptConfiguration() {
    return kept.read();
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
    bootstrapProcedure.bootstrap();
  }

  @Override
  public void abandonBootstrap() {
    bootstrapProcedure.abandon();
  }

  @Override
  public void copyFrom(Member source) {
    parts.written().forget();
    replicaCreation.copyFrom(source);
  }

  @Override
  public void baseBackupFrom(Member source) {
    parts.written().forget();
    replicaCreation.baseBackupFrom(source);
  }

  @Override
  public boolean copiesWithoutLeader() {
    return replicaCreation.worksWithoutLeader();
  }

  @Override
  public void copyFromRemote(StandbyCluster remote) {
    parts.written().forget();
    replicaCreation.copyFrom(remote);
  }

  @Override
  public void startAsPrimary(Duration limit, BooleanSupplier mayLead) {
    serverStart.asPrimary(limit, mayLead);
  }

  @Override
  public void startAsReplica(Optional<Upstream> source, Duration limit) {
    serverStart.asReplica(source, limit);
  }

  @Override
  public Optional<WalComparison> compareWal(Upstream leader) {
    try {
      return parts.postmaster().isAlive()
          ? Divergence.ofRunning(parts, parts.query(work), leader)
          : Divergence.ofStopped(parts, leader);
    } catch (SQLException | IOException e) {
      LOG.debug("could not compare timelines with {}: {}", leader.name(), e.toString());
      return Optional.empty();
    }
  }

  @Override
  public Optional<Boolean> isLeftBehind(Upstream source) {
    try {
      ServerQuery here = parts.query(work);
      Optional<Lsn> next = here.received();
      return next.isEmpty() || here.timeline().isEmpty()
          ? Optional.empty()
          : Optional.of(
              !LeaderConnection.hasWal(
                  parts.settings(), source, here.timeline().get(), next.get()));
    } catch (SQLException e) {
      return Optional.empty();
    }
  }

  @Override
  public List<String> removeFragments() {
    return streaming.removeFragments();
  }

  @Override
  public void rewind(Upstream leader) {
    parts.postmaster().cleanUpAfterCrash(parts.configuration().socketLocks());
    DynamicSettings dynamic = parts.configuration().dynamic();
    if (dynamic.isArchiving()) {
      new UnarchivedSegments(parts.directory().path())
          .archive(parts.configuration().parameter("archive_command").orElse(""));
    }
    replicaCreation.rewind(leader);
  }

  @Override
  public void follow(Optional<Upstream> source) {
    streaming.follow(source);
  }

  @Override
  public void beforePromotion() {
    scripts.prePromote();
  }

  @Override
  public void promote(int timeline) {
    promotion.promote(timeline);
  }

  @Override
  public boolean endedInRecovery() {
    return !parts.postmaster().isAlive()
        && parts.controlFile().read().filter(ControlData::wasReplica).isPresent();
  }

  @Override
  public Optional<Progress> progress() {
    if (scripts.isRunning()) {
      return Optional.of(Progress.SCRIPT);
    }
    boolean stopping = parts.state().get() == ServerState.STOPPING;
    return ServerActivity.LOCAL
        .of(process().flatMap(ProcessHandle::of), stopping)
        .map(activity -> new Progress(false, activity));
  }

  @Override
  public void interrupt() {
    if (!scripts.kill() && !serverStop.interrupt()) {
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
    if (!new UnarchivedSegments(parts.directory().path()).isAny()) {
      serverStop.halt(StopMode.IMMEDIATE, Duration.ZERO);
    }
  }

  @Override
  public Optional<Lsn> shutdownCheckpoint() {
    return parts.directory().shutdownCheckpoint();
  }

  @Override
  public void archiveLastSegment() {
    String command = parts.configuration().parameter("archive_command").orElse("");
    parts
        .controlFile()
        .ofShutDown()
        .ifPresent(
            end -> ArchiveCommand.run(command, parts.directory().path(), end.checkpointSegment()));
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
      String text =
          work.text(
              "SELECT pg_read_file('pg_wal/' || substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8)"
                  + " || '.history', 0, 1000000, true)");
      return TimelineFork.parse(text);
    } catch (SQLException e) {
      throw new PortFailure.Unavailable(
          "could not read the timeline history: " + e.getMessage(), e);
    }
  }

  @Override
  public SortedMap<String, Lsn> keepSlots(StoreView store, boolean isLeader, Set<String> retained) {
    DynamicSettings dynamic = parts.configuration().dynamic();
    if (!dynamic.slots().used()) {
      return new TreeMap<>();
    }
    String ownName = parts.settings().name();
    Set<String> logical =
        isLeader || PermanentSlots.keepsLogical(store, ownName)
            ? dynamic.logicalSlots().keySet()
            : Set.of();
    Optional<Lsn> replayed =
        isLeader ? Optional.empty() : inspection.last().flatMap(server -> server.wal().replayed());
    boolean follows =
        inspection
            .last()
            .filter(it -> PhysicalSlots.followsPrimary(store, ownName, it))
            .isPresent();
    try {
      return SlotQuery.apply(
          work,
          PhysicalSlots.wanted(store, dynamic, ownName, isLeader, retained),
          logical,
          PhysicalSlots.ignored(dynamic, logical, follows),
          replayed);
    } catch (SQLException e) {
      throw new PortFailure.Unavailable(
          "could not update the replication slots: " + e.getMessage(), e);
    }
  }

  @Override
  public boolean keepLogicalSlots(StoreView store, Optional<Upstream> leader) {
    return logicalSlots.keep(store, leader);
  }

  @Override
  public void whenServerEnds(Runnable onEnd) {
    parts.postmaster().whenItEnds(onEnd);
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
    parts.sessions().close();
  }
}
