package dev.ordeal.live.network;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.ConnectionSecurity;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.PortPurposes;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;

/**
 * An HTTP service of a member, at the container's own address and without any HTTP proxy of this
 * machine. The JDK's newer HTTP client would cost several times as much CPU time.
 */
public final class HttpService {
  private final Endpoint endpoint;
  private final ConnectionSecurity security;
  private final Optional<SSLContext> tls;
  private final boolean verifiesHost;

  /** One for all requests, or the JDK would not reuse connections. */
  private final Optional<SSLSocketFactory> sockets;

  public HttpService(Endpoint endpoint, ConnectionSecurity security) {
    this(endpoint, security, Optional.empty());
  }

  /**
   * @param tls present for a service of a copy that uses HTTPS
   */
  public HttpService(Endpoint endpoint, ConnectionSecurity security, Optional<SSLContext> tls) {
    this(endpoint, security, tls, false);
  }

  /**
   * @param verifiesHost whether the certificate must name the host, which a copy's cannot
   */
  public HttpService(
      Endpoint endpoint,
      ConnectionSecurity security,
      Optional<SSLContext> tls,
      boolean verifiesHost) {
    this.verifiesHost = verifiesHost;
    this.endpoint = endpoint;
    this.security = security;
    this.tls = tls;
    this.sockets = tls.map(SSLContext::getSocketFactory);
  }

  /**
   * A response, which may be an error.
   *
   * @param headers by their names, in any case
   */
  public record Response(int status, String body, Function<String, Optional<String>> headers) {
    public Optional<String> header(String name) {
      return headers.apply(name);
    }
  }

  /**
   * Empty if {@code member} does not offer the service.
   *
   * @param port one of {@link ServicePorts}
   */
  public static Optional<HttpService> of(
      EnvironmentPlan plan, Addresses addresses, NodeName member, int port) {
    return PortPurposes.isServed(plan, member, port)
        ? Optional.of(
            new HttpService(
                addresses.of(member, port),
                plan.security(),
                addresses.tls(member, port),
                addresses.verifiesHosts()))
        : Optional.empty();
  }

  public Endpoint endpoint() {
    return endpoint;
  }

  public Optional<SSLContext> tls() {
    return tls;
  }

  /** The same service, reached by HTTPS. */
  public HttpService withTls(SSLContext context) {
    return new HttpService(endpoint, security, Optional.of(context), verifiesHost);
  }

  /**
   * @param path with the leading slash, and the query
   */
  public URI uri(String path) {
    String root = tls.isPresent() ? "https://" + endpoint : security.url(endpoint.toString());
    return URI.create(root + path);
  }

  /**
   * Sends a GET request over a connection that is kept for the next one.
   *
   * @param limit for connecting, and again for each read
   */
  public Response get(String path, Duration limit) throws IOException {
    return get(path, Map.of(), limit);
  }

  /** The same with request headers. */
  public Response get(String path, Map<String, String> headers, Duration limit) throws IOException {
    HttpURLConnection connection = connection(path, limit);
    headers.forEach(connection::setRequestProperty);
    return read(connection);
  }

  /** The same for a PUT request. */
  public Response put(String path, Map<String, String> headers, String body, Duration limit)
      throws IOException {
    return send("PUT", path, headers, body, limit);
  }

  /** The same for any request with a body. */
  public Response send(
      String method, String path, Map<String, String> headers, String body, Duration limit)
      throws IOException {
    HttpURLConnection connection = connection(path, limit);
    headers.forEach(connection::setRequestProperty);
    connection.setRequestMethod(method);
    connection.setDoOutput(true);
    try (OutputStream out = connection.getOutputStream()) {
      out.write(body.getBytes(StandardCharsets.UTF_8));
    }
    return read(connection);
  }

  /** As {@link #get}, but closes the connection: for a server that allows few of them. */
  public Response getAndClose(String path, Optional<Credentials> login, Duration limit)
      throws IOException {
    HttpURLConnection connection = connection(path, limit);
    login.ifPresent(each -> connection.setRequestProperty("Authorization", each.basic()));
    connection.setRequestProperty("Connection", "close");
    try {
      return read(connection);
    } finally {
      connection.disconnect();
    }
  }

  private HttpURLConnection connection(String path, Duration limit) throws IOException {
    var connection = (HttpURLConnection) uri(path).toURL().openConnection(Proxy.NO_PROXY);
    // A redirect could lead outside the environment.
    connection.setInstanceFollowRedirects(false);
    if (connection instanceof HttpsURLConnection https && sockets.isPresent()) {
      https.setSSLSocketFactory(sockets.get());
      if (!verifiesHost) {
        https.setHostnameVerifier((_, _) -> true);
      }
    }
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
      return new Response(
          status, text, name -> Optional.ofNullable(connection.getHeaderField(name)));
    }
  }
}
