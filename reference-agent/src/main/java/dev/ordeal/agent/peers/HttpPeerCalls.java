package dev.ordeal.agent.peers;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls peers over HTTP with a new connection each time: calls are rare, and a kept connection may
 * lead to a dead member. Java's newer HTTP client starts a thread and loads TLS even for plain
 * HTTP, which would delay the agent's start.
 */
public final class HttpPeerCalls implements PeerCalls {
  private static final Logger LOG = LoggerFactory.getLogger(HttpPeerCalls.class);
  private static final Duration WARM_UP_LIMIT = Duration.ofSeconds(30);

  private final Map<String, String> lastFailures = new ConcurrentHashMap<>();
  private volatile Access access;

  /** Credentials and TLS settings; replaced on a reload. */
  private static final class Access {
    private final Optional<String> authorization;
    private final Supplier<SSLContext> tls;
    private @Nullable SSLSocketFactory sockets;

    Access(Optional<String> credentials, Supplier<SSLContext> tls) {
      this.authorization =
          credentials.map(text ->
              "Basic " + Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
      this.tls = tls;
    }

    synchronized SSLSocketFactory sockets() {
      if (sockets == null) {
        sockets = tls.get().getSocketFactory();
      }
      return sockets;
    }
  }

  /**
   * @param credentials {@code user:password} for unsafe methods
   * @param tls TLS context, created only for https
   */
  public HttpPeerCalls(Optional<String> credentials, Supplier<SSLContext> tls) {
    this.access = new Access(credentials, tls);
  }

  /** Applies new credentials and TLS settings. */
  public void use(Optional<String> credentials, Supplier<SSLContext> tls) {
    access = new Access(credentials, tls);
  }

  /**
   * Calls this agent's own REST API if it uses TLS. A JVM loads its TLS classes during the first
   * handshake, as client and as server; on a busy machine that takes longer than an election waits
   * for an answer.
   */
  public void warmUp(String ownAddress) {
    if (ownAddress.startsWith("https:")) {
      get(ownAddress, WARM_UP_LIMIT);
    }
  }

  @Override
  public Optional<Reply> get(String address, Duration limit) {
    try {
      return answered(address, answer(open(URI.create(address), limit)));
    } catch (IOException | IllegalArgumentException e) {
      return failed(address, e);
    }
  }

  @Override
  public Optional<Reply> post(String address, String path, String json, Duration limit) {
    try {
      HttpURLConnection call = open(URI.create(address).resolve(path), limit);
      call.setRequestMethod("POST");
      call.setRequestProperty("Content-Type", "application/json");
      access.authorization.ifPresent(value -> call.setRequestProperty("Authorization", value));
      call.setDoOutput(true);
      try (OutputStream body = call.getOutputStream()) {
        body.write(json.getBytes(StandardCharsets.UTF_8));
      }
      return answered(address, answer(call));
    } catch (IOException | IllegalArgumentException e) {
      return failed(address, e);
    }
  }

  private Optional<Reply> answered(String address, Reply reply) {
    lastFailures.remove(address);
    return Optional.of(reply);
  }

  /** Logs a failure unless it repeats the last one. A refusal only means that no agent runs. */
  private Optional<Reply> failed(String address, Exception failure) {
    String text = failure.toString();
    if (!text.equals(lastFailures.put(address, text)) && !(failure instanceof ConnectException)) {
      LOG.warn("request to {} failed: {}", address, text);
    }
    return Optional.empty();
  }

  private HttpURLConnection open(URI address, Duration limit) throws IOException {
    if (!(address.toURL().openConnection(Proxy.NO_PROXY) instanceof HttpURLConnection call)) {
      throw new IOException(
          "invalid api_url " + address + ": it must begin with http:// or https://");
    }
    if (call instanceof HttpsURLConnection secure) {
      secure.setSSLSocketFactory(access.sockets());
    }
    int millis = Math.max(1, Math.toIntExact(limit.toMillis()));
    call.setConnectTimeout(millis);
    call.setReadTimeout(millis);
    call.setInstanceFollowRedirects(false);
    call.setRequestProperty("Connection", "close");
    return call;
  }

  private static Reply answer(HttpURLConnection call) throws IOException {
    int status = call.getResponseCode();
    try (InputStream body = status < 400 ? call.getInputStream() : call.getErrorStream()) {
      // An error response without a body has no stream.
      String text = body == null ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8);
      return new Reply(status, text, Reply.position(call.getHeaderField("lsn")));
    }
  }
}
