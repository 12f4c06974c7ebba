package dev.ordeal.agent.zookeeper;

import static dev.ordeal.agent.store.MemberFailure.Kind.LEASE_GONE;
import static dev.ordeal.agent.store.MemberFailure.Kind.REFUSED;
import static dev.ordeal.agent.store.MemberFailure.Kind.UNREACHABLE;

import dev.ordeal.agent.configuration.values.HostAndPort;
import dev.ordeal.agent.store.MemberFailure;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Operation;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Outcome;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Session;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Snapshot;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.io.IOException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.curator.RetryPolicy;
import org.apache.curator.RetrySleeper;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * One connection through Curator, without its retries and reconnections. ZooKeeper's client leaves
 * a silent member only after two thirds of the session timeout and then pauses for up to a second,
 * which a short lease does not survive. Both libraries also report a session as expired when they
 * have merely not heard of it; here only the server's answer counts.
 */
final class CuratorConnection implements ZooKeeperApi.Connection {
  private static final RetryPolicy NO_RETRY =
      new RetryPolicy() {
        @Override
        public boolean allowRetry(int count, long elapsedMillis, RetrySleeper sleeper) {
          return false;
        }

        @Override
        public boolean allowRetry(Throwable exception) {
          return false;
        }
      };

  private final World world;
  private final TaskGroup tasks;
  private final String address;
  private final ClientSecurity security;
  private final Session requested;
  private final SingleAttempt host;
  private final CuratorFramework curator;
  private final Mailbox<Boolean> established;
  private final AtomicReference<@Nullable MemberFailure> ended = new AtomicReference<>();
  private final AtomicReference<ZooKeeperApi.@Nullable Watcher> watcher = new AtomicReference<>();
  private volatile @Nullable SessionHandle handle;
  private volatile @Nullable Session granted;

  /**
   * @param attempt number of earlier connections to this member
   * @param requested with the ID {@link SessionHandle#NEW_SESSION} to create one
   */
  CuratorConnection(
      World world,
      TaskGroup tasks,
      HostAndPort member,
      int attempt,
      ClientSecurity security,
      Session requested) {
    this.world = world;
    this.tasks = tasks;
    this.address = member.toString();
    this.security = security;
    this.requested = requested;
    this.established = world.mailbox();
    this.host =
        new SingleAttempt(member, attempt, security.usesTls(), reason -> end(UNREACHABLE, reason));
    int timeout = Math.toIntExact(requested.timeout().toMillis());
    this.curator =
        CuratorFrameworkFactory.builder()
            .connectString(address)
            .ensembleTracker(false)
            .zookeeperFactory((_, _, curatorWatcher, _) -> newHandle(curatorWatcher))
            .sessionTimeoutMs(timeout)
            .connectionTimeoutMs(timeout)
            .retryPolicy(NO_RETRY)
            .authorization(security.authentication())
            .build();
  }

  /** Connects and waits for the session. */
  CuratorConnection establish(Duration limit) throws MemberFailure {
    synchronized (curator) {
      curator.start();
    }
    if (established.take(limit).isEmpty()) {
      end(UNREACHABLE, noAnswer(limit) + SingleAttempt.HINT);
    }
    throwIfEnded();
    return this;
  }

  private ZooKeeper newHandle(Watcher curatorWatcher) throws IOException {
    if (handle != null) {
      throw new IOException("the connection to " + address + " has ended");
    }
    var created =
        new SessionHandle(
            address, requested, event -> onEvent(event, curatorWatcher), host, security.config());
    handle = created;
    return created;
  }

  private void onEvent(WatchedEvent event, Watcher curatorWatcher) {
    switch (event.getState()) {
      case SyncConnected -> {
        curatorWatcher.process(event);
        established.put(true);
      }
      case SaslAuthenticated -> {}
      case AuthFailed -> end(REFUSED, "authentication failed; check zookeeper.auth_data");
      // The client's own expiry comes later than the loss of the connection.
      case Expired -> end(LEASE_GONE, "the session has expired");
      default -> {}
    }
  }

  @Override
  public Session session() {
    Session known = granted;
    if (known == null) {
      SessionHandle client = Objects.requireNonNull(handle);
      known =
          new Session(
              client.getSessionId(),
              HexFormat.of().formatHex(client.getSessionPasswd()),
              Duration.ofMillis(client.getSessionTimeout()));
      granted = known;
    }
    return known;
  }

  @Override
  public boolean isOpen() {
    return ended.get() == null;
  }

  @Override
  public Snapshot read(List<String> nodes, List<String> parents, Duration limit)
      throws MemberFailure {
    // Curator has no call for multiRead.
    return call(
        limit,
        answers ->
            curator
                .getZookeeperClient()
                .getZooKeeper()
                .multi(
                    WireFormat.reads(nodes, parents),
                    (code, _, _, results) ->
                        answers.put(() ->
                            WireFormat.snapshot(address, nodes, parents, answered(code, results))),
                    null));
  }

  @Override
  public Outcome multi(List<Operation> operations, Duration limit) throws MemberFailure {
    return call(
        limit,
        answers ->
            curator
                .transaction()
                .inBackground((_, event) ->
                    answers.put(() ->
                        WireFormat.outcome(
                            address,
                            operations,
                            answered(event.getResultCode(), event.getOpResults()))))
                .forOperations(WireFormat.writes(curator, operations, security.acl())));
  }

  @Override
  public void watch(String path, ZooKeeperApi.Watcher receiver, Duration limit)
      throws MemberFailure {
    watcher.set(receiver);
    Watcher changes =
        event -> {
          if (event.getType() != EventType.None) {
            receiver.changed(event.getPath(), event.getZxid());
          }
        };
    // Curator's own watchers drop the ID of the transaction.
    call(
        limit,
        answers ->
            curator
                .getZookeeperClient()
                .getZooKeeper()
                .addWatch(
                    path,
                    changes,
                    AddWatchMode.PERSISTENT_RECURSIVE,
                    (code, _, _) ->
                        answers.put(() -> answered(code, code == Code.OK.intValue() ? true : null)),
                    null));
  }

  @Override
  public void closeSession(Duration limit) throws MemberFailure {
    try {
      call(
          limit,
          answers ->
              tasks.spawn(
                  "close a ZooKeeper session",
                  () -> {
                    try {
                      Objects.requireNonNull(handle).closeSession();
                      answers.put(() -> true);
                    } catch (IOException e) {
                      answers.put(() -> answered(Code.CONNECTIONLOSS.intValue(), null));
                    }
                  }));
    } finally {
      disconnect();
    }
  }

  @Override
  public void disconnect() {
    end(UNREACHABLE, "the connection was closed");
  }

  /** An answer, decoded by the task that waits for it. */
  private interface Answer<T> {
    T get() throws MemberFailure;
  }

  /** Sends a request without waiting. */
  private interface Request<T> {
    void send(Mailbox<Answer<T>> answers) throws Exception;
  }

  private <T> T call(Duration limit, Request<T> request) throws MemberFailure {
    throwIfEnded();
    Mailbox<Answer<T>> answers = world.mailbox();
    try {
      request.send(answers);
    } catch (IllegalArgumentException e) {
      throw new MemberFailure(REFUSED, address + ": " + e.getMessage());
    } catch (Exception e) {
      throwIfEnded();
      throw new MemberFailure(UNREACHABLE, address + ": " + e);
    }
    return answers
        .take(limit)
        .orElseThrow(() -> new MemberFailure(UNREACHABLE, address + ": " + noAnswer(limit)))
        .get();
  }

  /** The server's results; without any, the code may have been made up by the client. */
  private <T> T answered(int code, @Nullable T results) throws MemberFailure {
    if (results != null) {
      return results;
    }
    MemberFailure failure = WireFormat.failure(address, Code.get(code), "");
    if (failure.kind() == REFUSED) {
      throw failure;
    }
    end(UNREACHABLE, "the connection was lost");
    throw Objects.requireNonNull(ended.get());
  }

  private void throwIfEnded() throws MemberFailure {
    MemberFailure failure = ended.get();
    if (failure != null) {
      throw failure;
    }
  }

  private void end(MemberFailure.Kind kind, String reason) {
    if (!ended.compareAndSet(null, new MemberFailure(kind, address + ": " + reason))) {
      return;
    }
    established.put(false);
    ZooKeeperApi.Watcher receiver = watcher.getAndSet(null);
    if (receiver != null) {
      receiver.ended();
    }
    // Closing waits for the client's threads, and this may be one of them.
    tasks.spawn(
        "close a ZooKeeper connection",
        () -> {
          synchronized (curator) {
            curator.close();
          }
        });
  }

  private static String noAnswer(Duration limit) {
    return "no answer within " + limit.toMillis() + " ms";
  }
}
