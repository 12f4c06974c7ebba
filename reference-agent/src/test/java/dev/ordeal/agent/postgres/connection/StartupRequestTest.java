package dev.ordeal.agent.postgres.connection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.postgres.Servers;
import dev.ordeal.agent.postgres.process.ServerSettings;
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
final class StartupRequestTest {
  private static final Duration LIMIT = Duration.ofMillis(150);

  @TempDir Path folder;
  private ServerSocketChannel server;
  private StartupRequest request;

  @BeforeEach
  void listen() throws IOException {
    server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    server.bind(UnixDomainSocketAddress.of(folder.resolve(".s.PGSQL.5432")));
    ServerSettings settings = Servers.onSocket(folder, Servers.by("true", false, Map.of()));
    var world = RealWorld.of(1);
    request = new StartupRequest(world, new LocalAddress(settings, () -> folder));
  }

  @AfterEach
  void close() throws IOException {
    server.close();
  }

  @Test
  void a_connection_is_answered_only_if_a_process_serves_it() throws Exception {
    assertThat(request.isAnswered(LIMIT)).isFalse();
    Thread postmaster = Thread.ofVirtual().start(this::answerAll);
    assertThat(request.isAnswered(Duration.ofMinutes(1))).isTrue();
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
    server.close();
    assertThat(request.isAnswered(Duration.ofMinutes(1))).isTrue();
    Files.delete(folder.resolve(".s.PGSQL.5432"));
    assertThat(request.isAnswered(Duration.ofMinutes(1))).isTrue();
  }
}
