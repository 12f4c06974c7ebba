package dev.ordeal.agent.postgres.connection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.postgres.Servers;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.agent.postgres.process.ServerStateTracker;
import dev.ordeal.world.RealWorld;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The socket of a hanging postmaster still takes connections, but no process serves them. */
final class ConnectionProbeTest {
  private static final Duration LIMIT = Duration.ofMillis(150);

  @TempDir Path folder;
  private final ServerStateTracker state = new ServerStateTracker();
  private ServerSocketChannel server;
  private ConnectionProbe probe;

  @BeforeEach
  void listen() throws IOException {
    server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    server.bind(UnixDomainSocketAddress.of(folder.resolve(".s.PGSQL.5432")));
    probe = withLimit(LIMIT);
  }

  private ConnectionProbe withLimit(Duration limit) {
    ServerSettings settings = Servers.onSocket(folder, Servers.by("true", false, Map.of()));
    var world = RealWorld.of(1);
    var request = new StartupRequest(world, new LocalAddress(settings, () -> folder));
    return new ConnectionProbe(world, world.group("probe"), request::isAnswered, state, limit);
  }

  @AfterEach
  void close() throws IOException {
    server.close();
  }

  @Test
  void the_waits_of_unanswered_connections_add_up_until_one_is_answered() throws Exception {
    assertThat(probe.unansweredFor()).isZero();
    probe.connect();
    assertThat(probe.unansweredFor()).isEqualTo(LIMIT);
    probe.connect();
    assertThat(probe.unansweredFor()).isEqualTo(LIMIT.multipliedBy(2));
    Thread postmaster = Thread.ofVirtual().start(this::answerAll);
    // On a busy machine the answer may be late for the first of them.
    for (int i = 0; i < 100 && probe.unansweredFor().isPositive(); i++) {
      probe.connect();
    }
    assertThat(probe.unansweredFor()).isZero();
    server.close();
    postmaster.join();
  }

  /** Answers as a server without GSSAPI. */
  private void answerAll() {
    while (server.isOpen()) {
      try (SocketChannel client = server.accept()) {
        client.write(ByteBuffer.wrap(new byte[] {'N'}));
      } catch (IOException e) {
        // The client of an earlier connection has left, or the test ends.
      }
    }
  }

  @Test
  void a_refused_connection_is_an_answer() throws IOException {
    probe.connect();
    server.close();
    probe.connect();
    assertThat(probe.unansweredFor()).isZero();
    Files.delete(folder.resolve(".s.PGSQL.5432"));
    probe.connect();
    assertThat(probe.unansweredFor()).isZero();
  }

  /** Otherwise a leader would be demoted for the postmaster that it has replaced. */
  @Test
  void a_server_started_since_is_not_held_responsible() {
    probe.connect();
    state.starting(ServerState.STARTING);
    assertThat(probe.unansweredFor()).isZero();
    probe.connect();
    assertThat(probe.unansweredFor()).isEqualTo(LIMIT);
  }

  /** Otherwise this test would take an hour. */
  @Test
  void the_agent_does_not_wait_for_the_answer() {
    ConnectionProbe patient = withLimit(Duration.ofHours(1));
    patient.connectIfDue();
    patient.connectIfDue();
    assertThat(patient.unansweredFor()).isZero();
  }
}
