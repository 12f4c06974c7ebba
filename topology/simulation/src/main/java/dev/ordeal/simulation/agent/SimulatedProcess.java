package dev.ordeal.simulation.agent;

import dev.ordeal.agent.postgres.process.ServerProcess;
import dev.ordeal.simulation.delays.DelaySampler;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.simulation.postgres.SimulatedServer;
import dev.ordeal.world.SimulatedWorld;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The processes of a simulated server, as one agent controls them. */
final class SimulatedProcess implements ServerProcess {
  private final SimulatedWorld world;
  private final OsProcess agent;
  private final SimulatedServer server;
  private final DelaySampler delays;
  private boolean shouldRun;

  SimulatedProcess(
      SimulatedWorld world, OsProcess agent, SimulatedServer server, DelaySampler delays) {
    this.world = world;
    this.agent = agent;
    this.server = server;
    this.delays = delays;
  }

  /** Whether the server has ended without a signal from this agent. */
  boolean hasCrashed() {
    return shouldRun && !server.isAlive();
  }

  @Override
  public void adopt() {
    shouldRun = server.isAlive();
  }

  /** A simulated server leaves neither processes nor lock files. */
  @Override
  public void cleanUpAfterCrash(List<Path> sockets) {}

  /** Without a cluster, or beside a running server, the new process exits at once. */
  @Override
  public void start(List<String> arguments) {
    if (server.data().hasCluster() && !server.isAlive()) {
      shouldRun = true;
      server.start();
    }
  }

  /** The delay of a reload includes that of its signal. */
  @Override
  public boolean signal(Signal signal) {
    Optional<Long> pid = pid();
    if (pid.isPresent() && signal != Signal.HUP) {
      shouldRun = false;
      world.sleep(Duration.ofNanos(delays.nanos(Delays::tool)));
    }
    if (pid.isEmpty() || !pid.equals(pid())) {
      return false;
    }
    switch (signal) {
      case HUP -> server.reload();
      case INT -> server.stopFast();
      case QUIT -> server.stopImmediate();
    }
    return true;
  }

  /** Simulated work takes a finite time, so it stalls only for a frozen process or the archive. */
  @Override
  public Optional<Long> activity(boolean stopping) {
    return Optional.of(server.isWorking() ? server.confirmedAtShutdown().orElse(world.nanos()) : 0);
  }

  @Override
  public void whenItEnds(Runnable action) {
    server.whenItEnds(() -> agent.handle(action));
  }

  @Override
  public Optional<Long> pid() {
    return server.processNumber();
  }

  @Override
  public boolean isAlive() {
    return server.isAlive();
  }

  @Override
  public boolean takesConnections() {
    return server.acceptsConnections();
  }

  @Override
  public Optional<Child> child(long pid) {
    return Optional.empty();
  }

  @Override
  public void killAll() {
    server.kill();
  }
}
