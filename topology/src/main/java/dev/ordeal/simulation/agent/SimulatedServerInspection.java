package dev.ordeal.simulation.agent;

import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.postgres.storage.ControlData;
import dev.ordeal.simulation.delays.DelaySampler;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.postgres.SimulatedServer;
import dev.ordeal.world.SimulatedWorld;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The agent's view of its server: from a query, from the control file while the server is down, or
 * else from the agent's memory.
 */
final class SimulatedServerInspection {
  private final SimulatedWorld world;
  private final SimulatedServer server;
  private final SimulatedLocalSession session;
  private final DelaySampler delays;
  private ServerState state = ServerState.STOPPED;
  private boolean stopRequested = true;
  private Optional<String> systemIdentifier = Optional.empty();
  private Optional<Server> lastSeen = Optional.empty();

  SimulatedServerInspection(
      SimulatedWorld world,
      SimulatedServer server,
      SimulatedLocalSession session,
      DelaySampler delays) {
    this.world = world;
    this.server = server;
    this.session = session;
    this.delays = delays;
    if (server.isAlive()) {
      markStarting();
    }
  }

  /** The agent starts the server, or has found it running. */
  void markStarting() {
    state = ServerState.STARTING;
    stopRequested = false;
    lastSeen = Optional.empty();
  }

  /** The agent stops the server: its end is no crash. */
  void markStopping(ServerState meanwhile) {
    state = meanwhile;
    stopRequested = true;
  }

  /** Whether the server has ended without a stop by the agent. */
  boolean hasCrashed() {
    return !stopRequested && !server.isAlive();
  }

  /** The server has ended before it accepted connections; ignored after a stop by the agent. */
  void markStartFailed() {
    if (!stopRequested) {
      state = ServerState.START_FAILED;
    }
  }

  void setState(ServerState now) {
    state = now;
  }

  Server inspect() {
    Server seen = server.isAlive() ? running() : down();
    lastSeen = Optional.of(seen);
    return seen;
  }

  private Server running() {
    return session
        .ask(() -> {
          state = keepIf(ServerState.STOPPING, ServerState.RUNNING);
          stopRequested = false;
          Server seen = server.describe(state);
          systemIdentifier = seen.data().systemIdentifier();
          return seen;
        })
        .orElseGet(this::unresponsive);
  }

  /**
   * A live server that has answered since its start may still accept writes, so its role is kept.
   */
  private Server unresponsive() {
    return lastSeen
        .filter(_ -> state == ServerState.RUNNING)
        .filter(Server::isRunning)
        .orElseGet(() ->
            withoutStatus(keepIf(ServerState.STOPPING, ServerState.STARTING), Optional.empty()));
  }

  private ServerState keepIf(ServerState kept, ServerState otherwise) {
    return state == kept ? kept : otherwise;
  }

  private Server down() {
    if (state == ServerState.CREATING_REPLICA || state == ServerState.INITIALIZING) {
      return withoutStatus(state, Optional.empty());
    }
    Optional<ControlData> control = controlFile();
    boolean clean = control.map(ControlData::isCleanlyStopped).orElse(true);
    if (state != ServerState.START_FAILED && state != ServerState.INITDB_FAILED) {
      state = stopRequested || clean ? ServerState.STOPPED : ServerState.CRASHED;
    }
    return withoutStatus(state, control);
  }

  private Server.DataDirectory directory() {
    if (server.data().isUnfinished()) {
      return Server.DataDirectory.UNFINISHED;
    }
    return server.data().hasCluster() ? Server.DataDirectory.VALID : Server.DataDirectory.EMPTY;
  }

  private Server withoutStatus(ServerState now, Optional<ControlData> control) {
    control.map(ControlData::systemIdentifier).ifPresent(id -> systemIdentifier = Optional.of(id));
    Server.DataDirectory directory = directory();
    boolean valid = directory == Server.DataDirectory.VALID;
    return new Server(
        now,
        Optional.empty(),
        new Server.Data(
            directory,
            valid ? systemIdentifier : Optional.empty(),
            control.map(ControlData::isCleanlyStopped).orElse(false),
            server.data().files().hasStandbySignal(),
            server.disk().isFull()),
        new Server.Wal(
            control.map(ControlData::latestTimeline),
            control.map(ControlData::position),
            Optional.empty(),
            Optional.empty()),
        new Server.Replication(server.data().files().upstream(), false, List.of(), ""));
  }

  /** The output of pg_controldata, after the delay of that tool. */
  Optional<ControlData> controlFile() {
    if (server.data().hasCluster()) {
      world.sleep(Duration.ofNanos(delays.nanos(Delays::tool)));
    }
    return server.data().control();
  }

  /** The status of a running server; empty where it does not answer. */
  Optional<Server> describe() {
    return session.ask(() -> server.describe(state));
  }
}
