package dev.ordeal.simulation.postgres;

import dev.ordeal.environment.Link;
import dev.ordeal.simulation.delays.Delay;
import dev.ordeal.simulation.delays.DelaySampler;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.network.Connection;
import dev.ordeal.simulation.network.ConnectionAttempt;
import dev.ordeal.simulation.network.Network;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.world.SimulatedWorld;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The postmaster with its child processes: runs their delayed work and opens their connections to
 * other servers. Pending work is dropped when the server ends, or when a crash of one child
 * replaces all of them.
 */
final class SimulatedPostmaster {
  private final SimulatedWorld world;
  private final Network network;
  private final OsProcess process;

  /** The postmaster without its children. */
  private final OsProcess parent;

  private final DelaySampler delays;
  private int generation;
  private int reloads;

  SimulatedPostmaster(
      SimulatedWorld world, Network network, OsProcess process, DelaySampler delays) {
    this.world = world;
    this.network = network;
    this.process = process;
    this.parent = new OsProcess(process.host(), "postmaster");
    this.delays = delays;
  }

  OsProcess process() {
    return process;
  }

  OsProcess parent() {
    return parent;
  }

  /** The name of the node. */
  String node() {
    return process.host().name();
  }

  long now() {
    return world.nanos();
  }

  /** A random delay of a kind, in nanoseconds. */
  long sample(Function<Delays, Delay> kind) {
    return delays.nanos(kind);
  }

  /** Runs {@code work} after {@code nanos}, unless its child process has ended by then. */
  void after(long nanos, Runnable work) {
    int child = generation;
    world.after(
        nanos,
        () -> {
          if (process.isFrozen()) {
            process.handle(() -> runIn(child, work));
          } else if (!process.isDead()) {
            runIn(child, work);
          }
        });
  }

  /** Passes SIGHUP on to the children, which do {@code work} after the delay {@code reload}. */
  void reload(Runnable work) {
    reloads++;
    after(
        sample(Delays::reload),
        () -> {
          reloads--;
          work.run();
        });
  }

  boolean isReloading() {
    return reloads > 0;
  }

  /** Starts a child process for a new connection, which then does {@code work}. */
  void fork(Runnable work) {
    parent.handle(() -> after(sample(Delays::backendStart), work));
  }

  private void runIn(int child, Runnable work) {
    if (child == generation) {
      work.run();
    }
  }

  /** Replaces all child processes and drops their pending work. */
  void replaceChildren() {
    generation++;
    reloads = 0;
  }

  ConnectionAttempt connect(Link link, Consumer<Connection> onOpen, Runnable onRefused) {
    return network.connect(process, link, onOpen, onRefused);
  }
}
