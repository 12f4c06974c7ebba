package dev.ordeal.simulation.network;

import dev.ordeal.environment.Link;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;

/** A client on one machine and a server on another, with an open connection between them. */
record TwoMachines(SimulatedWorld world, Network network, OsProcess server, Connection connection) {
  static final Link LINK = new Link("client", "server", 5432);

  /** Runs {@code steps} in a new world once both machines are connected. */
  static void play(Consumer<TwoMachines> steps) {
    SimulatedWorld.run(1, SimulationLimits.USUAL, world -> steps.accept(connected(world)));
  }

  /** The same with a result. */
  static <T> T find(Function<TwoMachines, T> steps) {
    return SimulatedWorld.compute(
        1, SimulationLimits.USUAL, world -> steps.apply(connected(world)));
  }

  private static TwoMachines connected(SimulatedWorld world) {
    var network = new Network(world, Delays.shipped());
    Host host = network.host(LINK.destination());
    var server = new OsProcess(host, "postgres");
    host.listen(LINK.port(), listener(server));
    Mailbox<Connection> opened = world.mailbox();
    var client = new OsProcess(network.host(LINK.source()), "psql");
    network.connect(client, LINK, opened::put, () -> {});
    return new TwoMachines(
        world, network, server, opened.take(Duration.ofSeconds(10)).orElseThrow());
  }

  private static Host.Listener listener(OsProcess server) {
    return new Host.Listener() {
      @Override
      public OsProcess process() {
        return server;
      }

      @Override
      public void accept(Connection connection) {
        connection.serveBy(server);
      }
    };
  }
}
