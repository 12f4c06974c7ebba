package dev.ordeal.live.etcd;

import dev.ordeal.environment.plan.ConnectionSecurity;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.evidence.Reach;
import dev.ordeal.live.inspection.RunningPatroni;
import dev.ordeal.live.network.ClientTls;
import dev.ordeal.live.network.Credentials;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.network.HttpService;
import dev.ordeal.live.probes.ReachRules;
import dev.ordeal.live.probes.StoreProbes.Entry;
import dev.ordeal.live.probes.StoreProbes.Fsyncs;
import dev.ordeal.live.probes.StoreProbes.Version;
import dev.ordeal.live.security.Secrets;
import dev.ordeal.live.security.StoreAccount;
import dev.ordeal.live.store.AccessDenied;
import dev.ordeal.live.store.KeyWatch;
import dev.ordeal.live.store.MemberClient;
import dev.ordeal.live.store.Metrics;
import dev.ordeal.names.NodeName;
import dev.ordeal.names.Role;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.cluster.Member;
import io.etcd.jetcd.common.exception.CompactedException;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.maintenance.StatusResponse;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * The client of one etcd member. A connection that failed is replaced: gRPC waits up to minutes
 * between its attempts, and would report a refusal by a member that is already back.
 */
final class EtcdClient implements MemberClient {
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);
  private static final Duration WATCH_LIMIT = Duration.ofSeconds(2);

  // A watcher that is closed with its client still submits a retry to jetcd's terminated executor,
  // and gRPC logs the rejection. The logger is held here, because the log manager has only a weak
  // reference to it.
  private static final Logger CLOSED_CALLS = Logger.getLogger("io.grpc.internal.ClientCallImpl");

  static {
    CLOSED_CALLS.setLevel(Level.OFF);
  }

  private final Endpoint endpoint;
  private volatile String url;
  private volatile Optional<Credentials> login = Optional.empty();
  private volatile Optional<SslContext> tls = Optional.empty();
  private volatile HttpService metrics;
  private @Nullable Client client;

  /** A call on a client that may still be opening its connection. */
  private interface Call<T> {
    CompletableFuture<T> on(Client client);
  }

  EtcdClient(Endpoint endpoint, ConnectionSecurity security) {
    this.endpoint = endpoint;
    this.url = security.url(endpoint.toString());
    this.metrics = new HttpService(endpoint, security);
  }

  @Override
  public synchronized void connectLike(RunningPatroni.Store agents) {
    login = agents.login();
    tls = agents.tls().map(EtcdClient::context);
    if (tls.isPresent()) {
      url = "https://" + endpoint;
    }
    agents.tls().ifPresent(each -> metrics = metrics.withTls(each.context()));
    close();
  }

  /** Where certificates are verified, the administrator's CN logs it in, and needs no token. */
  @Override
  public synchronized void connectAs(StoreAccount account, Secrets secrets) {
    MemberClient.super.connectAs(account, secrets);
    if (account.equals(secrets.administrator()) && secrets.settings().clientCertificates()) {
      login = Optional.empty();
    }
  }

  @Override
  public void createAccounts(Secrets secrets, Duration limit) throws IOException {
    try (Client own = connect(Optional.empty())) {
      new EtcdAccounts(own.getAuthClient(), limit).create(secrets);
    }
  }

  @Override
  public void setWritable(StoreAccount account, String key, boolean writable, Duration limit)
      throws IOException {
    try (Client own = connect(login)) {
      new EtcdAccounts(own.getAuthClient(), limit).setWritable(account, key, writable);
    }
  }

  /** etcd refuses a member that it has seen before, and that has lost its log. */
  @Override
  public boolean needsReadmission() {
    return true;
  }

  @Override
  public boolean readmit(NodeName other, Duration limit) throws IOException {
    URI peer =
        URI.create(
            url.replace(endpoint.toString(), other + ":" + StoreKind.ETCD.peerPorts().getFirst()));
    Optional<Member> known =
        await(etcd -> etcd.getClusterClient().listMember(), limit).getMembers().stream()
            .filter(member -> member.getPeerURIs().contains(peer))
            .findFirst();
    if (known.filter(member -> member.getClientURIs().isEmpty()).isPresent()) {
      // It has never run in this cluster: one that was added has no name yet.
      return known.get().getName().isEmpty();
    }
    if (known.isPresent()) {
      await(etcd -> etcd.getClusterClient().removeMember(known.get().getId()), limit);
    }
    await(etcd -> etcd.getClusterClient().addMember(List.of(peer)), limit);
    return true;
  }

  @Override
  public Fsyncs fsyncs() throws IOException {
    return LiveEtcd.fsyncsIn(Metrics.read(metrics, "/metrics"));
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
  private Client connect(Optional<Credentials> user) {
    ClientBuilder builder = Client.builder();
    tls.ifPresent(builder::sslContext);
    user.ifPresent(each -> builder.user(bytes(each.user())).password(bytes(each.password())));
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
  private boolean takesConnections() {
    try (Socket socket = new Socket()) {
      socket.connect(endpoint.socketAddress(), (int) CHECK_INTERVAL.toMillis());
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public void put(String key, String value, Duration limit) throws IOException {
    await(etcd -> etcd.getKVClient().put(bytes(key), bytes(value)), limit);
  }

  @Override
  public Entry get(String key, Duration limit) throws IOException {
    GetResponse answer = await(etcd -> etcd.getKVClient().get(bytes(key)), limit);
    return entry(answer.getKvs().stream().findFirst(), answer.getHeader().getRevision());
  }

  private static Entry entry(Optional<KeyValue> pair, long revision) {
    return new Entry(
        pair.map(each -> each.getValue().toString(StandardCharsets.UTF_8)),
        revision,
        pair.map(each ->
            new Version(
                each.getCreateRevision(),
                each.getModRevision(),
                Optional.of(each.getLease()).filter(id -> id != 0).map(Object::toString),
                false)));
  }

  @Override
  public long deleteBelow(String prefix, Duration limit) throws IOException {
    DeleteOption below = DeleteOption.builder().isPrefix(true).build();
    return await(etcd -> etcd.getKVClient().delete(bytes(prefix), below), limit).getDeleted();
  }

  @Override
  public void revoke(String lease, Duration limit) throws IOException {
    await(etcd -> etcd.getLeaseClient().revoke(Long.parseLong(lease)), limit);
  }

  @Override
  public Optional<Role> role(Duration limit) throws IOException {
    StatusResponse status = await(etcd -> etcd.getMaintenanceClient().statusMember(url), limit);
    return status.getLeader() == 0
        ? Optional.empty()
        : Optional.of(
            new Role(status.getLeader() == status.getHeader().getMemberId(), status.getRaftTerm()));
  }

  /** Replays every change since the latest known one, unless they were compacted. */
  @Override
  public void follow(String key, KeyWatch watch) throws IOException, InterruptedException {
    if (!takesConnections()) {
      return;
    }
    watch.resume(() -> get(key, WATCH_LIMIT));
    if (watchUntilEnd(key, watch).orElse(null) instanceof CompactedException) {
      watch.offer(get(key, WATCH_LIMIT));
    }
  }

  /** Returns the error that ended the watch, if one did. */
  private Optional<Throwable> watchUntilEnd(String key, KeyWatch watch)
      throws InterruptedException {
    WatchOption options =
        WatchOption.builder().withRevision(watch.revision() + 1).withRequireLeader(true).build();
    BlockingQueue<Optional<Throwable>> ends = new LinkedBlockingQueue<>();
    Watch.Listener listener =
        Watch.listener(
            response -> response.getEvents().forEach(event -> watch.offer(entry(event))),
            error -> ends.add(Optional.of(error)),
            () -> ends.add(Optional.empty()));
    try (Client own = connect(login);
        var _ = own.getWatchClient().watch(bytes(key), options, listener)) {
      // jetcd would retry by itself, but with growing pauses.
      do {
        Optional<Throwable> end = ends.poll(CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        if (end != null) {
          return end;
        }
      } while (!watch.isClosed() && takesConnections());
      return Optional.empty();
    }
  }

  private static Entry entry(WatchEvent event) {
    return entry(
        Optional.of(event.getKeyValue())
            .filter(_ -> event.getEventType() == WatchEvent.EventType.PUT),
        event.getKeyValue().getModRevision());
  }

  @Override
  public Reach reach(IOException error) {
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
      kept = connect(login);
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

  private <T> T await(Call<T> call, Duration limit) throws IOException {
    Client used = client();
    try {
      return call.on(used).get(limit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      drop(used);
      throw EtcdAccounts.says(e, "permission denied")
          ? new AccessDenied("permission denied")
          : new IOException(e);
    } catch (TimeoutException e) {
      throw new IOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  static ByteSequence bytes(String text) {
    return ByteSequence.from(text, StandardCharsets.UTF_8);
  }

  @Override
  public synchronized void close() {
    if (client != null) {
      client.close();
      client = null;
    }
  }
}
