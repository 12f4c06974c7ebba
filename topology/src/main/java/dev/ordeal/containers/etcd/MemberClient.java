package dev.ordeal.containers.etcd;

import dev.ordeal.containers.addresses.Endpoint;
import dev.ordeal.containers.inspection.ClientTls;
import dev.ordeal.containers.inspection.Credentials;
import dev.ordeal.containers.inspection.RunningPatroni;
import dev.ordeal.containers.probes.ReachRules;
import dev.ordeal.containers.probes.StoreProbes;
import dev.ordeal.environment.plan.ConnectionSecurity;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.NodeName;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.maintenance.StatusResponse;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * The client of one etcd member. A connection that failed is replaced: gRPC waits up to minutes
 * between its attempts, and would report a refusal by a member that is already back.
 */
final class MemberClient implements AutoCloseable {
  private final NodeName name;
  private final Endpoint endpoint;
  private volatile String url;
  private volatile Optional<Credentials> login = Optional.empty();
  private volatile Optional<SslContext> tls = Optional.empty();
  private @Nullable Client client;

  /** A call on a client that may still be opening its connection. */
  interface Call<T> {
    CompletableFuture<T> on(Client client);
  }

  MemberClient(NodeName name, Endpoint endpoint, ConnectionSecurity security) {
    this.name = name;
    this.endpoint = endpoint;
    this.url = security.url(endpoint.toString());
  }

  NodeName name() {
    return name;
  }

  synchronized void connectLike(RunningPatroni.Store agents) {
    login = agents.login();
    tls = agents.tls().map(MemberClient::context);
    if (tls.isPresent()) {
      url = "https://" + endpoint;
    }
    close();
  }

  private static SslContext context(ClientTls tls) {
    SslContextBuilder context = GrpcSslContexts.forClient().trustManager(ClientTls.trustManager());
    Arrays.stream(tls.keyManagers()).findFirst().ifPresent(context::keyManager);
    try {
      return context.build();
    } catch (SSLException e) {
      throw new IllegalStateException("this Java runtime does not support TLS", e);
    }
  }

  /** A new client for this member alone, with a limit on every call but watches. */
  Client connect() {
    ClientBuilder builder = Client.builder();
    tls.ifPresent(builder::sslContext);
    login.ifPresent(each -> builder.user(bytes(each.user())).password(bytes(each.password())));
    return builder
        .endpoints(url)
        .waitForReady(false)
        .retryMaxAttempts(0)
        // etcd closes connections on which a client pings without a call.
        .keepaliveWithoutCalls(false)
        .connectTimeout(Duration.ofSeconds(1))
        .interceptor(new CallDeadline(Duration.ofSeconds(2)))
        .build();
  }

  /** Whether its port for clients takes connections. */
  boolean takesConnections(Duration limit) {
    try (Socket socket = new Socket()) {
      socket.connect(endpoint.socketAddress(), (int) limit.toMillis());
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /** Reads linearizably. */
  static CompletableFuture<StoreProbes.Entry> get(Client client, String key) {
    return client
        .getKVClient()
        .get(bytes(key))
        .thenApply(answer ->
            new StoreProbes.Entry(
                answer.getKvs().stream().findFirst().map(MemberClient::text),
                answer.getHeader().getRevision()));
  }

  /** Empty if the member does not answer. */
  Optional<StatusResponse> status(Duration limit) {
    try {
      return Optional.of(await(each -> each.getMaintenanceClient().statusMember(url), limit));
    } catch (ExecutionException | TimeoutException e) {
      return Optional.empty();
    }
  }

  /** How far a failed call got. */
  static Reach reach(Exception error) {
    return ReachRules.of(
        error,
        cause ->
            switch (cause) {
              case StatusRuntimeException e ->
                  e.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED;
              case StatusException e -> e.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED;
              default -> false;
            });
  }

  private synchronized Client client() {
    Client kept = client;
    if (kept == null) {
      kept = connect();
      client = kept;
    }
    return kept;
  }

  private synchronized void drop(Client failed) {
    if (client == failed) {
      client = null;
    }
    failed.close();
  }

  <T> T await(Call<T> call, Duration limit) throws ExecutionException, TimeoutException {
    Client used = client();
    try {
      return call.on(used).get(limit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      drop(used);
      throw e;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ExecutionException("interrupted", e);
    }
  }

  static ByteSequence bytes(String text) {
    return ByteSequence.from(text, StandardCharsets.UTF_8);
  }

  static String text(KeyValue pair) {
    return pair.getValue().toString(StandardCharsets.UTF_8);
  }

  @Override
  public synchronized void close() {
    if (client != null) {
      client.close();
      client = null;
    }
  }
}
