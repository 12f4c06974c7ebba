package dev.ordeal.simulation.agent;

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
import dev.ordeal.agent.postgres.storage.ControlData;
import dev.ordeal.agent.postgres.storage.WrittenTimeline;
import dev.ordeal.names.Lsn;
import dev.ordeal.simulation.delays.DelaySampler;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.network.Network;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.simulation.postgres.SimulatedServer;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.SimulatedWorld;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * The agent's access to its simulated server, equivalent to {@code PostgresServer}: the same
 * states, limits and order of steps, with delays instead of tools, files and SQL. Each agent
 * process has its own; the server may be older.
 *
 * <p>Not simulated: the text of configuration files, parameters other than those that need a
 * restart, the pause of replay where these are too small, callbacks and other scripts, custom
 * methods to create replicas, logical slots, published slot positions other than those of standbys,
 * the upstream of a standby cluster, archives, the time of the last replayed transaction.
 */
public final class SimulatedPostgres implements Postgres {
  private static final Duration CHECKPOINT_POLL_INTERVAL = Duration.ofMillis(20);

  private final SimulatedWorld world;
  private final OsProcess process;
  private final SimulatedServer server;
  private final DelaySampler delays;
  private final SimulatedLocalSession session;
  private final SimulatedServerInspection inspection;
  private final SimulatedConnectionProbe connectionProbe;
  private final SimulatedServerConfiguration configuration;
  private final ServerControl control;
  private final SimulatedReplicaCreation replicaCreation;
  private final TimelineComparison comparison;
  private final WrittenTimeline written = new WrittenTimeline();
  private final SlotKeeping slots;

  /**
   * @param process the process of the agent
   * @param servers the servers of all nodes, by name
   * @param neverStopsPrimary a planted mistake: a primary runs on after the agent's decision to
   *     stop it
   */
  public SimulatedPostgres(
      SimulatedWorld world,
      Network network,
      OsProcess process,
      SimulatedServer server,
      Function<String, SimulatedServer> servers,
      DelaySampler delays,
      boolean neverStopsPrimary) {
    String name = process.host().name();
    OutgoingConnections connections = new OutgoingConnections(world, network, process);
    this.world = world;
    this.process = process;
    this.server = server;
    this.delays = delays;
    this.session = new SimulatedLocalSession(world, server, delays);
    this.inspection = new SimulatedServerInspection(world, server, session, delays);
    this.connectionProbe = new SimulatedConnectionProbe(world, server);
    this.configuration = new SimulatedServerConfiguration(server);
    this.control =
        new ServerControl(
            world, server, session, inspection, configuration, delays, neverStopsPrimary);
    this.replicaCreation =
        new SimulatedReplicaCreation(world, server, servers, connections, delays);
    this.comparison =
        new TimelineComparison(world, server, inspection, servers, connections, written);
    this.slots = new SlotKeeping(name, server, session, configuration);
  }

  /** Waits for the agent's own processing time before an action takes effect. */
  private void awaitAgentDelay() {
    world.sleep(
        Duration.ofNanos(
            delays.nanos(
                inspection.hasCrashed() ? Delays::agentStepAfterCrash : Delays::agentStep)));
  }

  @Override
  public Server inspect() {
    awaitAgentDelay();
    return written.in(inspection.inspect());
  }

  @Override
  public Duration unansweredConnections() {
    return connectionProbe.unansweredFor();
  }

  @Override
  public Optional<ServerStatus> status() {
    return server.isAlive() ? session.ask(server::status) : Optional.empty();
  }

  @Override
  public void configure(DynamicSettings settings) {
    configuration.configure(settings);
  }

  @Override
  public void reload(DynamicSettings settings) {
    configuration.configure(settings);
  }

  @Override
  public Map<String, Map<String, String>> pendingRestart() {
    return configuration.pendingRestart();
  }

  @Override
  public boolean keepConfiguration(Map<String, Object> settings) {
    boolean valid = server.data().hasCluster();
    if (valid) {
      server.data().files().keep(settings);
    }
    return valid;
  }

  @Override
  public Optional<Map<String, Object>> keptConfiguration() {
    return server.data().files().kept();
  }

  @Override
  public boolean replayWaitsForRestart() {
    return false;
  }

  @Override
  public void bootstrap() {
    control.bootstrap();
  }

  @Override
  public void abandonBootstrap() {
    control.abandonBootstrap();
  }

  @Override
  public void copyFrom(Member source) {
    written.forget();
    inspection.markStopping(ServerState.CREATING_REPLICA);
    try {
      replicaCreation.baseBackup(source);
    } finally {
      inspection.setState(ServerState.STOPPED);
    }
  }

  @Override
  public void copyFromRemote(StandbyCluster remote) {
    throw new PortFailure.Refused("copying from another cluster is not supported in simulation");
  }

  @Override
  public void archiveLastSegment() {}

  @Override
  public void startAsPrimary(Duration limit, BooleanSupplier mayLead) {
    awaitAgentDelay();
    if (!mayLead.getAsBoolean()) {
      throw new PortFailure.Refused("not started as a primary");
    }
    control.start(false, Optional.empty(), limit);
  }

  @Override
  public void startAsReplica(Optional<Upstream> upstream, Duration limit) {
    awaitAgentDelay();
    control.start(true, upstream, limit);
  }

  @Override
  public Optional<WalComparison> compareWal(Upstream leader) {
    return comparison.compareWal(leader);
  }

  /** Always false: simulated servers never remove WAL. */
  @Override
  public Optional<Boolean> isLeftBehind(Upstream source) {
    return Optional.of(false);
  }

  @Override
  public List<String> removeFragments() {
    if (!server.data().hasFragment()) {
      return List.of();
    }
    configuration.write(Optional.empty());
    server.removeFragment();
    return List.of("of timeline " + server.data().timelines().current());
  }

  @Override
  public void rewind(Upstream leader) {
    replicaCreation.rewind(leader);
  }

  @Override
  public void follow(Optional<Upstream> upstream) {
    configuration.follow(upstream);
  }

  @Override
  public void beforePromotion() {}

  @Override
  public void promote(int timeline) {
    awaitAgentDelay();
    control.promote(timeline);
  }

  @Override
  public boolean endedInRecovery() {
    return !server.isAlive()
        && inspection.controlFile().filter(ControlData::wasReplica).isPresent();
  }

  /** Simulated work takes a finite time, so it stalls only while a process is frozen. */
  @Override
  public Optional<Progress> progress() {
    return Optional.of(new Progress(false, server.acceptsLogins() ? world.nanos() : 0));
  }

  @Override
  public void interrupt() {
    control.interrupt();
  }

  @Override
  public void stop(StopMode mode, Duration limit) {
    awaitAgentDelay();
    control.stop(mode, limit);
  }

  @Override
  public void endLastProcesses() {
    server.stopImmediate();
  }

  @Override
  public Optional<Lsn> shutdownCheckpoint() {
    awaitAgentDelay();
    return inspection.controlFile().filter(ControlData::isShutDown).map(ControlData::checkpoint);
  }

  @Override
  public void checkpoint() {
    awaitAgentDelay();
    server.disk().useReserveIfFull();
    long interrupts = control.interrupts();
    Mailbox<Boolean> written = world.mailbox();
    boolean requested = session.run(() -> server.checkpoint(() -> written.put(true)));
    while (requested && server.acceptsConnections() && control.interrupts() == interrupts) {
      if (written.take(CHECKPOINT_POLL_INTERVAL).isPresent()) {
        return;
      }
    }
    throw new PortFailure.Unavailable("cannot write a checkpoint");
  }

  @Override
  public void setSynchronousNames(String names) {
    awaitAgentDelay();
    configuration.setSynchronousNames(names);
  }

  @Override
  public List<HistoryLine> timelineHistory() {
    return session
        .ask(() -> server.data().timelines().history())
        .orElseThrow(() ->
            new PortFailure.Unavailable(
                "could not read the timeline history: the local server does not answer"));
  }

  @Override
  public SortedMap<String, Lsn> keepSlots(StoreView store, boolean isLeader, Set<String> retained) {
    slots.keep(store, isLeader, retained);
    return new TreeMap<>();
  }

  @Override
  public boolean keepLogicalSlots(StoreView store, Optional<Upstream> leader) {
    return false;
  }

  @Override
  public void whenServerEnds(Runnable onEnd) {
    server.whenItEnds(() -> process.handle(onEnd));
  }

  @Override
  public Optional<Long> process() {
    return server.processNumber();
  }

  @Override
  public void callback(String action, MemberRole role) {}
}
