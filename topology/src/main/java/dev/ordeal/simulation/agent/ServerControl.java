package dev.ordeal.simulation.agent;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.simulation.delays.DelaySampler;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.postgres.SimulatedServer;
import dev.ordeal.world.Moment;
import dev.ordeal.world.SimulatedWorld;
import java.time.Duration;
import java.util.Optional;

/**
 * Creates, starts, promotes and stops the agent's server, and waits for the result like initdb and
 * pg_ctl.
 */
final class ServerControl {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

  private final SimulatedWorld world;
  private final SimulatedServer server;
  private final SimulatedLocalSession session;
  private final SimulatedServerInspection inspection;
  private final SimulatedServerConfiguration configuration;
  private final DelaySampler delays;
  private final boolean neverStopsPrimary;
  private long interrupts;

  /**
   * @param neverStopsPrimary a planted mistake: a primary runs on after the agent's decision to
   *     stop it
   */
  ServerControl(
      SimulatedWorld world,
      SimulatedServer server,
      SimulatedLocalSession session,
      SimulatedServerInspection inspection,
      SimulatedServerConfiguration configuration,
      DelaySampler delays,
      boolean neverStopsPrimary) {
    this.world = world;
    this.server = server;
    this.session = session;
    this.inspection = inspection;
    this.configuration = configuration;
    this.delays = delays;
    this.neverStopsPrimary = neverStopsPrimary;
  }

  /** Creates a new cluster and starts it as a primary. */
  void bootstrap() {
    inspection.setState(ServerState.INITIALIZING);
    world.sleep(Duration.ofNanos(delays.nanos(Delays::initdb)));
    int suffix = delays.random().nextInt(1_000_000_000);
    server.data().initialize(Long.toString(7_000_000_000_000_000_000L + suffix));
    start(false, Optional.empty(), Duration.ofSeconds(60));
  }

  void abandonBootstrap() {
    if (server.isAlive()) {
      stop(StopMode.IMMEDIATE, Duration.ZERO);
    }
    server.data().empty();
    inspection.setState(ServerState.INITDB_FAILED);
  }

  /** Starts the server and returns once it accepts connections. */
  void start(boolean replica, Optional<Upstream> upstream, Duration limit) {
    if (server.isAlive()) {
      throw new PortFailure.Refused("the server is already running");
    }
    if (!server.data().hasCluster()) {
      throw new PortFailure.Refused("cannot start the server: the data directory is empty");
    }
    server.disk().useReserveIfFull();
    server.data().files().setStandbySignal(replica);
    configuration.write(upstream);
    inspection.markStarting();
    server.start();
    Moment end = world.monotonic().plus(limit);
    while (!server.acceptsConnections()) {
      if (!server.isAlive()) {
        inspection.markStartFailed();
        throw new PortFailure.Refused("the server ended while it was starting");
      }
      if (world.monotonic().isAfter(end)) {
        throw new PortFailure.Unavailable("the server is still starting");
      }
      world.sleep(POLL_INTERVAL);
    }
    inspection.setState(ServerState.RUNNING);
  }

  /** Promotes the server and returns once it accepts writes. */
  void promote(int timeline) {
    if (session.ask(() -> true).isEmpty()) {
      throw new PortFailure.Unavailable("cannot promote: the server does not answer");
    }
    long incarnation = server.incarnation();
    server.disk().useReserveIfFull();
    server.promote(timeline);
    while (!server.isPrimary()) {
      world.sleep(POLL_INTERVAL);
      if (!server.acceptsConnections() || server.incarnation() != incarnation) {
        throw new PortFailure.Unavailable("cannot promote: the session has ended");
      }
    }
    configuration.write(Optional.empty());
  }

  /** Stops the server, escalating from fast to immediate to SIGKILL; returns after its end. */
  void stop(StopMode mode, Duration limit) {
    if (neverStopsPrimary && server.isPrimary()) {
      return;
    }
    inspection.markStopping(ServerState.STOPPING);
    world.sleep(Duration.ofNanos(delays.nanos(Delays::tool)));
    if (mode == StopMode.FAST) {
      server.disk().useReserveIfFull();
      server.stopFast();
      if (awaitEnd(limit)) {
        inspection.setState(ServerState.STOPPED);
        return;
      }
    }
    server.stopImmediate();
    if (!awaitEnd(Duration.ofMillis(500))) {
      server.kill();
    }
    inspection.setState(ServerState.STOPPED);
  }

  /** Ends the wait for a stop or a checkpoint. */
  void interrupt() {
    interrupts++;
  }

  long interrupts() {
    return interrupts;
  }

  private boolean awaitEnd(Duration limit) {
    long before = interrupts;
    Moment end = world.monotonic().plus(limit);
    while (server.isAlive()) {
      if (world.monotonic().isAfter(end) || interrupts != before) {
        return false;
      }
      world.sleep(POLL_INTERVAL);
    }
    return true;
  }
}
