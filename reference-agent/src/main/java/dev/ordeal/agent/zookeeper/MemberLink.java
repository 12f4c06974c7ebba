package dev.ordeal.agent.zookeeper;

import static dev.ordeal.agent.policy.model.Comparables.clamp;
import static dev.ordeal.agent.store.MemberFailure.Kind.LEASE_GONE;
import static dev.ordeal.agent.store.MemberFailure.Kind.UNREACHABLE;

import dev.ordeal.agent.store.KeyValueStore;
import dev.ordeal.agent.store.MemberFailure;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Connection;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Node;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a connection to one member, in a session that owns no nodes, for reads, the watch and
 * transactions without a lease. All members are watched at once, so that the failure of one delays
 * no change.
 */
final class MemberLink {
  private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(12);
  private static final Duration LEAST_CONNECT = Duration.ofSeconds(2);
  private static final Duration MOST_CONNECT = Duration.ofSeconds(10);

  /** A connection is replaced when its requests have failed for this long. */
  private static final Duration SILENCE = Duration.ofSeconds(1);

  /** Members close all connections during an election, which is short. */
  private static final Duration QUICK_RETRY = Duration.ofMillis(50);

  private static final int QUICK_RETRIES = 20;
  private static final Duration RETRY = Duration.ofMillis(400);
  private static final Duration IDLE = Duration.ofHours(1);

  private final World world;
  private final ZooKeeperApi member;
  private final ClusterNodes cluster;
  private volatile @Nullable Connection connection;
  private volatile MemberFailure failure;
  private volatile @Nullable Moment failingSince;
  private volatile KeyValueStore.@Nullable Watcher watcher;
  private volatile Duration connectLimit = LEAST_CONNECT;
  private volatile boolean closed;

  /** Requests on one connection. */
  interface Request<T> {
    T on(Connection connection, Deadline end) throws MemberFailure;
  }

  MemberLink(World world, ZooKeeperApi member, ClusterNodes cluster) {
    this.world = world;
    this.member = member;
    this.cluster = cluster;
    this.failure =
        new MemberFailure(UNREACHABLE, member + ": not connected yet" + SingleAttempt.HINT);
  }

  ZooKeeperApi member() {
    return member;
  }

  /** Lets attempts to connect take as long as the agent waits for a read. */
  void allowForConnecting(Duration limit) {
    connectLimit = clamp(limit, LEAST_CONNECT, MOST_CONNECT);
  }

  /** Fails at once, with the last reason, while there is no connection. */
  <T> T call(Request<T> request, Duration limit) throws MemberFailure {
    Connection used = connection;
    if (used == null) {
      throw failure;
    }
    Moment sent = world.monotonic();
    try {
      T answer = request.on(used, new Deadline(world, sent.plus(limit)));
      failingSince = null;
      return answer;
    } catch (MemberFailure e) {
      if (e.kind() == LEASE_GONE) {
        used.disconnect();
        throw new MemberFailure(UNREACHABLE, String.valueOf(e.getMessage()));
      }
      if (e.kind() == UNREACHABLE) {
        Moment since = Optional.ofNullable(failingSince).orElse(sent);
        failingSince = since;
        if (world.monotonic().since(since).compareTo(SILENCE) >= 0) {
          used.disconnect();
        }
      }
      throw e;
    }
  }

  void watch(KeyValueStore.Watcher receiver) {
    watcher = receiver;
    if (connection != null) {
      receiver.interrupted();
    }
  }

  /** Connects again and again, until {@link #close}. */
  void run() {
    int failures = 0;
    while (!closed) {
      try {
        serve(member.open(SESSION_TIMEOUT, connectLimit));
        failures = 0;
      } catch (MemberFailure e) {
        failure =
            e.kind() == LEASE_GONE
                ? new MemberFailure(UNREACHABLE, String.valueOf(e.getMessage()))
                : e;
        failures++;
      }
      world.sleep(failures < QUICK_RETRIES ? QUICK_RETRY : RETRY);
    }
  }

  private void serve(Connection opened) throws MemberFailure {
    var events = new Events();
    try {
      opened.watch(cluster.root(), events, connectLimit);
      failure = new MemberFailure(UNREACHABLE, member + ": the connection was lost");
      failingSince = null;
      connection = opened;
      Optional.ofNullable(watcher).ifPresent(KeyValueStore.Watcher::interrupted);
      while (!closed && opened.isOpen()) {
        Optional<String> path = events.withoutZxid.take(IDLE).flatMap(each -> each);
        if (path.isPresent()) {
          Node node =
              opened.read(List.of(path.get()), List.of(), connectLimit).nodes().get(path.get());
          report(path.get(), node == null ? 0 : node.modified());
        }
      }
    } finally {
      connection = null;
      opened.disconnect();
    }
  }

  private void report(String path, long revision) {
    KeyValueStore.Watcher receiver = watcher;
    if (receiver != null) {
      cluster.key(path).ifPresent(key -> receiver.changed(key, revision));
    }
  }

  /** The events of one connection. */
  private final class Events implements ZooKeeperApi.Watcher {
    /** The paths whose revision has to be read; empty when the connection has ended. */
    private final Mailbox<Optional<String>> withoutZxid = world.mailbox();

    @Override
    public void changed(String path, long zxid) {
      if (zxid > 0) {
        report(path, zxid);
      } else {
        withoutZxid.put(Optional.of(path));
      }
    }

    @Override
    public void ended() {
      withoutZxid.put(Optional.empty());
    }
  }

  void close() {
    closed = true;
    Optional.ofNullable(connection).ifPresent(Connection::disconnect);
  }
}
