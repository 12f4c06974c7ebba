package dev.ordeal.agent.consul;

import com.google.common.net.HostAndPort;
import dev.ordeal.agent.configuration.consul.ConsulSection;
import dev.ordeal.agent.configuration.values.TlsFiles;
import dev.ordeal.agent.tls.OutgoingTls;
import dev.ordeal.agent.tls.PemFiles;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Proxy;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.X509TrustManager;
import okhttp3.ConnectionPool;
import okhttp3.Response;
import org.kiwiproject.consul.Consul;
import org.kiwiproject.consul.ConsulException;
import org.kiwiproject.consul.config.CacheConfig;
import org.kiwiproject.consul.config.ClientConfig;
import org.kiwiproject.consul.util.failover.ConsulFailoverInterceptor;

/**
 * The client library's connections to one Consul agent. The library has no time limit per call, so
 * each call runs in a task that is killed at the limit, which closes its socket.
 */
final class ConsulConnection implements AutoCloseable {
  private static final int LONGEST_ERROR = 200;

  private final World world;
  private final Consul client;
  private volatile ConnectionPool pool = new ConnectionPool();

  ConsulConnection(World world, ConsulSection settings) throws IOException {
    if (settings.token().filter(token -> !token.matches("[!-~]+")).isPresent()) {
      throw new IOException(
          "invalid consul.token: it contains a blank or a character that is not ASCII; use the"
              + " token's SecretID");
    }
    ModelCorrections.apply();
    Consul.Builder builder =
        Consul.builder()
            .withUrl(settings.address().toString())
            .withPing(false)
            .withProxy(Proxy.NO_PROXY)
            .withConsulFailoverInterceptor(new SingleAttempt(settings.address()))
            .withReadTimeoutMillis(0)
            .withWriteTimeoutMillis(0)
            .withClientConfiguration(
                new ClientConfig(
                    CacheConfig.builder().withTimeoutAutoAdjustmentEnabled(false).build()));
    settings.token().ifPresent(builder::withTokenAuth);
    useTls(builder, settings);
    this.world = world;
    this.client = builder.build();
  }

  private static void useTls(Consul.Builder builder, ConsulSection settings) throws IOException {
    TlsFiles files =
        settings.address().getScheme().equals("https") ? settings.tls() : TlsFiles.NONE;
    if (!settings.verify()) {
      builder.withHostnameVerifier((_, _) -> true);
    }
    try {
      builder.withSslContext(
          OutgoingTls.of(
              files.certificate(),
              files.key(),
              Optional.empty(),
              files.authorities(),
              !settings.verify()));
      // The context verifies certificates. The library needs a trust manager for certificate
      // pinning only, and would read all authorities of the JVM for it.
      builder.withTrustManager((X509TrustManager) PemFiles.trustManagers(Optional.empty())[0]);
    } catch (IOException | GeneralSecurityException e) {
      throw new IOException(
          "could not load the TLS files of section consul: "
              + e.getMessage()
              + "; check their paths, permissions and format",
          e);
    }
  }

  /** The result of {@code request}, or its failure, within {@code limit}. */
  <T> T call(Function<Consul, T> request, Duration limit) throws ConsulFailure {
    ConnectionPool used = pool;
    Mailbox<Reply<T>> replies = world.mailbox();
    TaskGroup call = world.group("consul");
    try {
      call.spawn("request", () -> replies.put(reply(request, client)));
      Optional<Reply<T>> reply = replies.take(limit);
      if (reply.isEmpty()) {
        retire(used);
        throw ConsulFailure.unanswered("no answer in time");
      }
      return reply.get().value();
    } finally {
      call.kill();
    }
  }

  private interface Reply<T> {
    T value() throws ConsulFailure;
  }

  private static <T> Reply<T> reply(Function<Consul, T> request, Consul used) {
    try {
      T value = request.apply(used);
      return () -> value;
    } catch (Exception e) {
      // Also the InterruptedException that the HTTP client throws without declaring it.
      return () -> {
        throw failure(e);
      };
    }
  }

  private static ConsulFailure failure(Exception e) {
    String message = String.valueOf(e.getMessage());
    if (e instanceof ConsulException answer && answer.hasCode()) {
      String before = "failed with status [" + answer.getCode() + "]: ";
      int at = message.indexOf(before);
      String body = at < 0 ? message : message.substring(at + before.length());
      return ConsulFailure.answered(answer.getCode(), body.startsWith("{") ? body : oneLine(body));
    }
    Throwable cause = e;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    String reason =
        cause instanceof UnknownHostException
            ? "unknown host"
            : Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getSimpleName());
    return ConsulFailure.unanswered(oneLine(reason), e);
  }

  private static String oneLine(String text) {
    String line = text.strip().replaceAll("[\\s\\p{Cntrl}]+", " ");
    return line.length() <= LONGEST_ERROR ? line : line.substring(0, LONGEST_ERROR) + "...";
  }

  /**
   * Later calls get new connections. After a silent network failure the others in the pool are dead
   * as well, and an HTTP/2 connection survives the end of a call. Pending calls continue; the pool
   * closes their connections when they have been idle for some minutes.
   */
  private synchronized void retire(ConnectionPool used) {
    if (used.equals(pool)) {
      pool = new ConnectionPool();
    }
    used.evictAll();
  }

  @Override
  public void close() {
    retire(pool);
  }

  /**
   * Sends a request once, through the current pool. The HTTP client would repeat it after a lost
   * answer, and the caller would not know that a condition failed because of its own write. The
   * library accepts no other kind of interceptor.
   */
  private final class SingleAttempt extends ConsulFailoverInterceptor {
    SingleAttempt(URI address) {
      super(List.of(HostAndPort.fromString(address.getAuthority())), 1);
    }

    @Override
    public Response intercept(Chain chain) {
      try {
        return chain
            .withRetryOnConnectionFailure(false)
            .withConnectionPool(pool)
            .proceed(chain.request());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
