package dev.ordeal.live.discovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.ordeal.live.network.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

/** Against mock servers on the loopback interface. */
class PortProbeTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private static PortProbe probe(int port) {
    return new PortProbe(new Endpoint(LOOPBACK.getHostAddress(), port));
  }

  /** Also checks that the server gets nothing but the request for TLS. */
  private static Optional<Protocol> handshake(String answer, boolean closes)
      throws IOException, ExecutionException, InterruptedException {
    try (var server = new ServerSocket(0, 1, LOOPBACK)) {
      var received =
          new FutureTask<>(() -> {
            try (Socket client = server.accept()) {
              String request = HexFormat.of().formatHex(client.getInputStream().readNBytes(8));
              client.getOutputStream().write(answer.getBytes(UTF_8));
              return closes || answer.length() > 1
                  ? request
                  : request + HexFormat.of().formatHex(client.getInputStream().readAllBytes());
            }
          });
      Thread.ofPlatform().start(received);
      Optional<Protocol> protocol = probe(server.getLocalPort()).handshake();
      assertThat(received.get()).isEqualTo("0000000804d2162f");
      return protocol;
    }
  }

  @Test
  void postgresql_answers_with_one_letter_and_waits() throws Exception {
    assertThat(handshake("N", false)).contains(Protocol.PROXY);
    assertThat(handshake("S", false)).contains(Protocol.PROXY);
  }

  @Test
  void other_protocols_are_not_mistaken_for_it() throws Exception {
    assertThat(handshake("SSH-2.0-OpenSSH\r\n", false)).contains(Protocol.OTHER);
    assertThat(handshake("HTTP/1.1 400 Bad Request\r\n", true)).contains(Protocol.OTHER);
  }

  @Test
  void a_closed_connection_and_silence_decide_nothing() throws Exception {
    assertThat(handshake("", true)).contains(Protocol.CLOSED);
    assertThat(handshake("", false)).isEmpty();
  }

  private static Optional<Protocol> ofStore(Map<String, String> pages) throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
    pages.forEach((path, text) ->
        server.createContext(
            path,
            exchange -> {
              try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(text.getBytes(UTF_8));
              }
            }));
    server.start();
    try {
      return probe(server.getAddress().getPort()).ofStore();
    } finally {
      server.stop(0);
    }
  }

  @Test
  void only_the_port_for_peers_lists_the_members() throws IOException {
    assertThat(ofStore(Map.of("/version", "{}"))).contains(Protocol.STORE_CLIENTS);
    assertThat(ofStore(Map.of("/version", "{}", "/members", "[]"))).contains(Protocol.STORE_PEERS);
  }
}
