package dev.ordeal.live.discovery;

import dev.ordeal.environment.plan.ConnectionSecurity;
import dev.ordeal.live.network.ClientTls;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.network.HttpService;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Asks a port of a Compose copy which protocol it speaks. An unknown program gets nothing but the
 * eight bytes with which a client of PostgreSQL asks for TLS.
 */
record PortProbe(Endpoint endpoint) {
  private static final Duration LIMIT = Duration.ofSeconds(1);
  private static final Duration HTTP_LIMIT = Duration.ofSeconds(2);
  private static final byte[] SSL_REQUEST = {0, 0, 0, 8, 0x04, (byte) 0xd2, 0x16, 0x2f};

  /** A greeting that begins with the same letter, as that of SSH does, goes on within this time. */
  private static final int REST_MILLIS = 50;

  /** {@link Protocol#PROXY} for PostgreSQL's protocol; empty if nothing came back in time. */
  Optional<Protocol> handshake() {
    try (var socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(endpoint.socketAddress(), (int) LIMIT.toMillis());
      socket.setSoTimeout((int) LIMIT.toMillis());
      socket.getOutputStream().write(SSL_REQUEST);
      int first = socket.getInputStream().read();
      if (first < 0) {
        return Optional.of(Protocol.CLOSED);
      }
      boolean answers = (first == 'S' || first == 'N') && staysSilent(socket);
      return Optional.of(answers ? Protocol.PROXY : Protocol.OTHER);
    } catch (SocketTimeoutException e) {
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(Protocol.CLOSED);
    }
  }

  private static boolean staysSilent(Socket socket) throws IOException {
    socket.setSoTimeout(REST_MILLIS);
    try (InputStream in = socket.getInputStream()) {
      in.read();
      return false;
    } catch (SocketTimeoutException e) {
      return true;
    }
  }

  /** The JSON at {@code path}; empty unless the answer is that, with status 200. */
  Optional<JsonNode> json(String path, Optional<ClientTls> tls) {
    var service = new HttpService(endpoint, ConnectionSecurity.NONE, tls.map(ClientTls::context));
    try {
      HttpService.Response response = service.getAndClose(path, Optional.empty(), HTTP_LIMIT);
      return response.status() == HttpURLConnection.HTTP_OK
          ? Optional.of(JsonMapper.shared().readTree(response.body()))
          : Optional.empty();
    } catch (IOException | JacksonException e) {
      return Optional.empty();
    }
  }

  /** For a port of the default store; both kinds tell the version, but only peers the members. */
  Optional<Protocol> ofStore() {
    Optional<ClientTls> tls = Optional.empty();
    if (json("/version", tls).isEmpty()) {
      tls = Optional.of(ClientTls.ANONYMOUS);
      if (json("/version", tls).isEmpty()) {
        return Optional.empty();
      }
    }
    return Optional.of(
        json("/members", tls).filter(JsonNode::isArray).isPresent()
            ? Protocol.STORE_PEERS
            : Protocol.STORE_CLIENTS);
  }
}
