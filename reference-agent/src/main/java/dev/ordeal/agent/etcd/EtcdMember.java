package dev.ordeal.agent.etcd;

import dev.ordeal.agent.store.MemberFailure;
import dev.ordeal.agent.tls.PemFiles;
import dev.ordeal.agent.tls.ServerTrust;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.cluster.MemberListResponse;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.LeaseOption;
import io.etcd.jetcd.options.PutOption;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Calls one etcd member through its own client, since a client with several endpoints stays with
 * one that hangs. After a failed call, a client without an answer for a second is replaced: gRPC
 * increases the delay between its connection attempts and could miss a recovered member for
 * minutes.
 */
final class EtcdMember implements EtcdMemberApi {
  private static final Duration CONNECT = Duration.ofSeconds(1);
  private static final Duration LONGEST_CALL = Duration.ofSeconds(10);

  private final URI endpoint;
  private final EtcdSettings settings;
  private final ExecutorService executor;
  private final World world;
  private final Optional<EtcdLogin> login;
  private final List<EtcdWatch> watches = new CopyOnWriteArrayList<>();
  private @Nullable SharedClient client;
  private boolean closed;

  EtcdMember(URI endpoint, EtcdSettings settings, ExecutorService executor, World world) {
    this.endpoint = endpoint;
    this.settings = settings;
    this.executor = executor;
    this.world = world;
    this.login =
        settings
            .user()
            .flatMap(
                user -> settings.password().map(password -> new EtcdLogin(user, password, world)));
  }

  URI endpoint() {
    return endpoint;
  }

  @Override
  public Range range(String prefix, Duration limit) throws MemberFailure {
    GetOption below = GetOption.builder().isPrefix(true).build();
    GetResponse answer = call(client -> client.getKVClient().get(bytes(prefix), below), limit);
    Map<String, Entry> entries = new LinkedHashMap<>();
    for (KeyValue pair : answer.getKvs()) {
      String key = pair.getKey().toString(StandardCharsets.UTF_8).substring(prefix.length());
      String value = pair.getValue().toString(StandardCharsets.UTF_8);
      entries.put(key, new Entry(value, pair.getModRevision(), pair.getLease()));
    }
    return new Range(entries, answer.getHeader().getRevision());
  }

  @Override
  public Transacted transact(List<Condition> when, List<Write> then, Duration limit)
      throws MemberFailure {
    TxnResponse answer =
        call(
            client ->
                client
                    .getKVClient()
                    .txn()
                    .If(when.stream().map(EtcdMember::compare).toArray(Cmp[]::new))
                    .Then(then.stream().map(EtcdMember::operation).toArray(Op[]::new))
                    .commit(),
            limit);
    return new Transacted(answer.isSucceeded(), answer.getHeader().getRevision());
  }

  private static Cmp compare(Condition condition) {
    CmpTarget<?> target =
        switch (condition) {
          case Condition.Absent absent -> CmpTarget.createRevision(0);
          case Condition.Unchanged same -> CmpTarget.modRevision(same.modRevision());
          case Condition.Holds holds -> CmpTarget.value(bytes(holds.value()));
        };
    return new Cmp(bytes(condition.key()), Cmp.Op.EQUAL, target);
  }

  private static Op operation(Write write) {
    return switch (write) {
      case Write.Put put -> Op.put(bytes(put.key()), bytes(put.value()), withLease(put.lease()));
      case Write.Delete delete -> Op.delete(bytes(delete.key()), DeleteOption.DEFAULT);
    };
  }

  private static PutOption withLease(long lease) {
    return lease == 0 ? PutOption.DEFAULT : PutOption.builder().withLeaseId(lease).build();
  }

  @Override
  public void put(Write.Put put, Duration limit) throws MemberFailure {
    call(
        client ->
            client.getKVClient().put(bytes(put.key()), bytes(put.value()), withLease(put.lease())),
        limit);
  }

  @Override
  public long grant(long seconds, Duration limit) throws MemberFailure {
    return call(client -> client.getLeaseClient().grant(seconds), limit).getID();
  }

  @Override
  public long keepAlive(long lease, Duration limit) throws MemberFailure {
    return call(client -> client.getLeaseClient().keepAliveOnce(lease), limit).getTTL();
  }

  @Override
  public long timeToLive(long lease, Duration limit) throws MemberFailure {
    return call(client -> client.getLeaseClient().timeToLive(lease, LeaseOption.DEFAULT), limit)
        .getTTL();
  }

  /** The members of the etcd cluster as this one knows them. */
  MemberList members(Duration limit) throws MemberFailure {
    MemberListResponse answer = call(client -> client.getClusterClient().listMember(), limit);
    return MemberList.of(answer.getHeader().getMemberId(), answer.getMembers());
  }

  @Override
  public void follow(String prefix, Follower follower) {
    var watch = new EtcdWatch(this, prefix, follower, world);
    watches.add(watch);
    watch.start();
  }

  /**
   * Calls the member and waits at most {@code limit}. Repeats the call if the member has forgotten
   * the token, since the first attempt had no effect.
   */
  private <T> T call(Function<Client, CompletableFuture<T>> request, Duration limit)
      throws MemberFailure {
    Moment end = world.monotonic().plus(limit);
    try {
      return callOnce(request, limit);
    } catch (MemberFailure failure) {
      Duration left = end.since(world.monotonic());
      if (!left.isPositive() || !dropTokenIfRefused(failure)) {
        throw failure;
      }
      return callOnce(request, left);
    }
  }

  /** As {@link EtcdLogin#dropIfRefused}; false without a login. */
  boolean dropTokenIfRefused(Throwable error) {
    return login.filter(each -> each.dropIfRefused(error)).isPresent();
  }

  private <T> T callOnce(Function<Client, CompletableFuture<T>> request, Duration limit)
      throws MemberFailure {
    SharedClient used = borrow();
    try {
      T answer = await(request.apply(used.client()), limit);
      used.answered();
      return answer;
    } catch (MemberFailure failure) {
      if (failure.kind() == MemberFailure.Kind.UNREACHABLE) {
        drop(used);
      }
      throw failure;
    } finally {
      used.giveBack();
    }
  }

  private <T> T await(CompletableFuture<T> answer, Duration limit) throws MemberFailure {
    try {
      return answer.get(Math.max(1, limit.toNanos()), TimeUnit.NANOSECONDS);
    } catch (TimeoutException | ExecutionException e) {
      answer.cancel(true);
      throw EtcdErrors.failure(endpoint, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new MemberFailure(MemberFailure.Kind.UNREACHABLE, e);
    }
  }

  /** The current client; the caller must give it back. */
  synchronized SharedClient borrow() throws MemberFailure {
    if (closed) {
      throw new MemberFailure(
          MemberFailure.Kind.UNREACHABLE, endpoint + " is no longer in the list of etcd members");
    }
    SharedClient kept = client;
    if (kept == null) {
      kept = new SharedClient(connect(), world);
      client = kept;
    }
    kept.borrow();
    return kept;
  }

  /** Drops a failed client unless it has just answered another call. */
  synchronized void drop(SharedClient failed) {
    if (client == failed && failed.isSilent()) {
      client = null;
      failed.retire();
    }
  }

  /**
   * Creates the client if there is none, without connecting.
   *
   * @throws IllegalArgumentException when the certificates are invalid
   */
  synchronized void prepare() {
    if (client == null) {
      client = new SharedClient(connect(), world);
    }
  }

  private Client connect() {
    ClientBuilder builder =
        Client.builder()
            // endpoints() rejects a host name with an underscore.
            .target("ip:///" + URLEncoder.encode(endpoint.getAuthority(), StandardCharsets.UTF_8))
            .waitForReady(false)
            .retryMaxAttempts(0)
            .connectTimeout(CONNECT)
            .executorService(executor)
            .interceptor(new Options());
    login.ifPresent(each -> builder.interceptors().add(each));
    if ("https".equals(endpoint.getScheme())) {
      secure(builder);
    }
    return builder.build();
  }

  private void secure(ClientBuilder builder) {
    try {
      Optional<KeyManager> loaded = Optional.empty();
      if (settings.certificate().isPresent()) {
        KeyManager[] read =
            PemFiles.keyManagers(settings.certificate().get(), settings.key(), Optional.empty());
        loaded = Optional.of(read[0]);
      }
      Optional<KeyManager> keyManager = loaded;
      TrustManager trust = ServerTrust.of(settings.authority(), List.of());
      builder.sslContext(context -> {
        context.trustManager(trust);
        keyManager.ifPresent(context::keyManager);
      });
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalArgumentException(
          "could not load the etcd certificates; check cacert, cert and key: " + e, e);
    }
  }

  static ByteSequence bytes(String text) {
    return ByteSequence.from(text, StandardCharsets.UTF_8);
  }

  @Override
  public void close() {
    watches.forEach(EtcdWatch::close);
    synchronized (this) {
      closed = true;
      if (client != null) {
        client.retire();
        client = null;
      }
    }
  }

  /**
   * Ends abandoned calls, except watches, which have no time limit. Responses are handled in the
   * network thread, since no handler blocks; that saves a wake-up for each.
   */
  private static final class Options implements ClientInterceptor {
    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(
        MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
      boolean watch = method.getFullMethodName().equals("etcdserverpb.Watch/Watch");
      CallOptions direct = options.withExecutor(Runnable::run);
      return next.newCall(
          method,
          watch
              ? direct
              : direct.withDeadlineAfter(LONGEST_CALL.toMillis(), TimeUnit.MILLISECONDS));
    }
  }
}
