package dev.ordeal.containers.probes;

import dev.ordeal.containers.addresses.Addresses;
import dev.ordeal.containers.addresses.Endpoint;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.ConnectionSecurity;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;

/**
 * An HTTP service of a member, at the container's own address and without any HTTP proxy of this
 * machine. The JDK's newer HTTP client would cost several times as much CPU time.
 */
public record HttpService(Endpoint endpoint, ConnectionSecurity security) {
  /** The status and body of a response, which may be an error. */
  record Response(int status, String body) {}

  /**
   * Empty if {@code member} does not offer the service.
   *
   * @param port one of {@link ServicePorts}
   */
  public static Optional<HttpService> of(
      EnvironmentPlan plan, Addresses addresses, NodeName member, int port) {
    return ServicePorts.isServed(plan, member, port)
        ? Optional.of(new HttpService(addresses.of(member, port), plan.security()))
        : Optional.empty();
  }

  /**
   * @param path with the leading slash, and the query
   */
  public URI uri(String path) {
    return URI.create(security.url(endpoint.toString()) + path);
  }

  /**
   * Sends a GET request over a connection that is kept for the next one.
   *
   * @param limit for connecting, and again for each read
   */
  Response get(String path, Duration limit) throws IOException {
    return read(connection(path, limit));
  }

  /** As {@link #get}, but closes the connection: for a server that allows few of them. */
  Response getAndClose(String path, Duration limit) throws IOException {
    HttpURLConnection connection = connection(path, limit);
    connection.setRequestProperty("Connection", "close");
    try {
      return read(connection);
    } finally {
      connection.disconnect();
    }
  }

  private HttpURLConnection connection(String path, Duration limit) throws IOException {
    var connection = (HttpURLConnection) uri(path).toURL().openConnection(Proxy.NO_PROXY);
    int millis = (int) Math.max(1, limit.toMillis());
    connection.setConnectTimeout(millis);
    connection.setReadTimeout(millis);
    return connection;
  }

  private static Response read(HttpURLConnection connection) throws IOException {
    int status = connection.getResponseCode();
    try (InputStream body =
        status >= HttpURLConnection.HTTP_BAD_REQUEST
            ? connection.getErrorStream()
            : connection.getInputStream()) {
      String text = body == null ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8);
      return new Response(status, text);
    }
  }
}
