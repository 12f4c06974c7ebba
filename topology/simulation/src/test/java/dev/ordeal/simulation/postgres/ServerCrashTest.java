package dev.ordeal.simulation.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.network.Connection;
import dev.ordeal.simulation.network.Network;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A crash of one backend, after which the server restarts all its processes. */
class ServerCrashTest {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(1);

  private interface Steps {
    void run(SimulatedWorld world, Network network, SimulatedServer server);
  }

  /** Runs {@code steps} on a server with one client session, whose backend can be killed. */
  private static void at(Steps steps) {
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          var network = new Network(world, Delays.shipped());
          var server =
              new SimulatedServer(
                  world, network, network.host("one"), Delays.shipped(), new SimulatedArchive());
          server.data().initialize("7000000000000000001");
          server.start();
          while (!server.acceptsConnections()) {
            world.sleep(POLL_INTERVAL);
          }
          Mailbox<String> first = world.mailbox();
          login(network, "first", first);
          assertThat(first.take(LIMIT)).contains("asked");
          assertThat(first.take(LIMIT)).contains("in");
          steps.run(world, network, server);
        });
  }

  /** Puts the arrival of the login request and its result into {@code events}. */
  private static void login(Network network, String client, Mailbox<String> events) {
    network.connect(
        new OsProcess(network.host(client), client),
        new Link(client, "one", ServicePorts.POSTGRESQL),
        connection -> {
          connection.whenLostByClient(() -> events.put("lost"));
          connection.request(100, () -> ask(connection, events));
        },
        () -> events.put("refused"));
  }

  private static void ask(Connection connection, Mailbox<String> events) {
    events.put("asked");
    connection
        .service(SqlPort.class)
        .login(answer -> connection.answer(100, () -> events.put("in")));
  }

  @Test
  void a_client_that_logs_in_during_the_crash_loses_its_connection() {
    at((world, network, server) -> {
      Mailbox<String> second = world.mailbox();
      login(network, "second", second);
      assertThat(second.take(LIMIT)).contains("asked");
      assertThat(server.killBackend()).isTrue();
      assertThat(second.take(LIMIT)).contains("lost");
    });
  }

  @Test
  void a_server_stopped_during_crash_recovery_accepts_no_connections() {
    at((world, network, server) -> {
      assertThat(server.killBackend()).isTrue();
      server.stopFast();
      for (long end = world.nanos() + LIMIT.toNanos();
          server.isAlive() && world.nanos() < end;
          world.sleep(POLL_INTERVAL)) {
        assertThat(server.acceptsConnections()).isFalse();
      }
      assertThat(server.isAlive()).isFalse();
    });
  }
}
