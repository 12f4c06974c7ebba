package dev.ordeal.agent.postgres.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.configuration.BootstrapSection;
import dev.ordeal.agent.postgres.Servers;
import dev.ordeal.agent.postgres.control.LocalQueries;
import dev.ordeal.agent.postgres.local.LocalServer;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.world.RealWorld;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A server that listens on a Unix socket and on TCP. Both take connections even if no process
 * serves them, as with a postmaster that hangs or has a long queue there.
 */
final class StartupRequestTest {
  private static final Duration SHORT = Duration.ofMillis(150);
  private static final Duration LONG = Duration.ofSeconds(4);

  @TempDir Path folder;
  private ServerSocketChannel socket;
  private ServerSocketChannel tcp;
  private LocalQueries queries;
  private final AtomicInteger served = new AtomicInteger();

  @BeforeEach
  void listen() throws IOException {
    tcp = ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", 0));
    int port = tcp.socket().getLocalPort();
    Path data = Files.createDirectory(folder.resolve("data"));
    socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    socket.bind(UnixDomainSocketAddress.of(folder.resolve(".s.PGSQL." + port)));
    Files.writeString(data.resolve("postmaster.pid"), "0\n" + data + "\n0\n" + port + "\n..\n");
    ServerSettings usual = Servers.in(folder, BootstrapSection.NONE);
    var settings =
        new ServerSettings(
            usual.scope(),
            usual.name(),
            data,
            usual.programs(),
            usual.configuration(),
            new ServerSettings.Address("127.0.0.1", port, "127.0.0.1", false),
            usual.logins(),
            usual.replicaMethods(),
            usual.commands(),
            usual.bootstrap());
    queries = LocalServer.of(RealWorld.of(1), settings).parts().queries();
  }

  @AfterEach
  void close() throws IOException {
    socket.close();
    tcp.close();
  }

  @Test
  void a_postmaster_that_serves_neither_does_not_answer() {
    assertThat(queries.answersNewConnection(SHORT)).isFalse();
  }

  @Test
  void a_queue_on_tcp_does_not_delay_the_answer() {
    serve(socket);
    assertThat(queries.answersNewConnection(LONG)).isTrue();
  }

  @Test
  void a_queue_on_the_socket_does_not_prevent_it() {
    serve(tcp);
    assertThat(queries.answersNewConnection(LONG)).isTrue();
  }

  @Test
  void a_refused_connection_is_an_answer_unless_another_one_hangs() throws IOException {
    socket.close();
    assertThat(queries.answersNewConnection(SHORT)).isFalse();
    tcp.close();
    assertThat(queries.answersNewConnection(LONG)).isTrue();
  }

  @Test
  void a_login_that_times_out_on_tcp_is_tried_on_the_socket() {
    serve(socket);
    assertThatThrownBy(() -> queries.status(LocalQueries.Session.HEARTBEAT))
        .isInstanceOf(SQLException.class);
    assertThat(served).hasPositiveValue();
  }

  /** Answers as a server without GSSAPI, and admits no login. */
  private void serve(ServerSocketChannel listener) {
    Thread.ofVirtual()
        .start(() -> {
          while (listener.isOpen()) {
            try (SocketChannel client = listener.accept()) {
              served.incrementAndGet();
              client.read(ByteBuffer.allocate(1024));
              client.write(ByteBuffer.wrap(new byte[] {'N'}));
            } catch (IOException e) {
              // The client has left, or the test ends.
            }
          }
        });
  }
}
