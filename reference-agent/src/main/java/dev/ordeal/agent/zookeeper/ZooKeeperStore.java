package dev.ordeal.agent.zookeeper;

import dev.ordeal.agent.cycle.Lease;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.StoreCapability;
import dev.ordeal.agent.store.ClusterKeys;
import dev.ordeal.agent.store.KeyValueStore;
import dev.ordeal.agent.store.MemberFailure;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Node;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The keys of a cluster in ZooKeeper. A lease is a session, a key under it an ephemeral node, and a
 * revision the ID of the transaction that last wrote the node.
 *
 * <p>A follower answers pings and reads even when it is cut off, and {@code sync} needs no
 * majority, so reads and renewals begin with a transaction that must be committed. Followers report
 * activity late, so a session can expire before its client expects. The client library keeps the
 * session of a hung agent alive, so a session that is not renewed is closed.
 */
public final class ZooKeeperStore implements KeyValueStore {
  private final World world;
  private final TaskGroup tasks;
  private final ClusterNodes cluster;
  private final Map<LeaseId, LeaseSession> leases = new LinkedHashMap<>();
  private volatile Ensemble ensemble;
  private Optional<Watcher> watcher = Optional.empty();

  /** The nodes after the last transaction with {@link Condition.Under}, which recurs often. */
  private volatile Map<String, Node> recurring = Map.of();

  /**
   * Starts to connect, without waiting.
   *
   * @param tasks group for the tasks that keep the connections
   */
  public ZooKeeperStore(
      World world,
      List<? extends ZooKeeperApi> members,
      TaskGroup tasks,
      String namespace,
      String scope) {
    this.world = world;
    this.tasks = tasks;
    this.cluster = new ClusterNodes(ClusterKeys.of(namespace, scope).prefix());
    this.ensemble = new Ensemble(world, members, tasks, cluster);
  }

  /**
   * Replaces the members and all connections; the leases stay valid. The old connections serve
   * until new ones are open or {@code limit} has passed.
   */
  void use(List<? extends ZooKeeperApi> members, Duration limit) {
    var next = new Ensemble(world, members, tasks, cluster);
    Deadline end = Deadline.after(world, limit);
    try {
      next.fastest(end);
    } catch (MemberFailure e) {
      // The new settings apply regardless; the next request reports what is wrong.
    }
    Ensemble before = ensemble;
    switchTo(next).forEach(lease -> lease.move(end));
    before.close();
  }

  private synchronized List<LeaseSession> switchTo(Ensemble next) {
    ensemble = next;
    watcher.ifPresent(next::watch);
    return List.copyOf(leases.values());
  }

  @Override
  public Set<StoreCapability> capabilities() {
    return Set.of(StoreCapability.SHARED_REVISIONS);
  }

  @Override
  public Map<String, Entry> read(Duration limit) {
    return ensemble.inParallel("read the cluster state", cluster::read, limit);
  }

  @Override
  public Outcome transact(String what, List<Condition> when, List<Write> then, Duration limit) {
    boolean recurs = when.stream().anyMatch(Condition.Under.class::isInstance);
    var transaction = new Transaction(cluster, when, then, recurs ? recurring : Map.of());
    LeaseId lease = transaction.lease();
    if (lease.isNone()) {
      return ensemble.inTurn(what, transaction::run, limit);
    }
    Deadline end = Deadline.after(world, limit);
    try {
      return session(lease).call(transaction::run, end);
    } catch (MemberFailure e) {
      if (e.kind() == MemberFailure.Kind.LEASE_GONE && !holds(what, transaction, end)) {
        return transaction.failed();
      }
      throw failure(what, e);
    } finally {
      if (recurs) {
        recurring = transaction.expected();
      }
    }
  }

  private boolean holds(String what, Transaction transaction, Deadline end) {
    Map<String, Entry> entries =
        ensemble.inParallel(what, cluster::read, end.at().since(world.monotonic()));
    return transaction.holdsFor(key -> Optional.ofNullable(entries.get(key)));
  }

  @Override
  public Lease grant(Duration timeToLive, Duration limit) {
    Duration requested = Duration.ofMillis(timeToLive.plusNanos(999_999).toMillis());
    LeaseSession session;
    try {
      session =
          LeaseSession.open(
              world, tasks, () -> ensemble, cluster, requested, Deadline.after(world, limit));
    } catch (MemberFailure e) {
      throw failure("obtain a lease", e);
    }
    LeaseId id = LeaseId.of(session.session().id());
    keep(id, session);
    Duration granted = session.session().timeout();
    if (granted.equals(requested)) {
      return new Lease(id, granted);
    }
    String setting = granted.compareTo(requested) < 0 ? "maxSessionTimeout" : "minSessionTimeout";
    return new Lease(id, granted, Optional.of("ZooKeeper's " + setting));
  }

  private synchronized void keep(LeaseId id, LeaseSession session) {
    leases.put(id, session);
    tasks.spawn(
        "keep a session",
        () -> {
          session.keep();
          forget(id, session);
        });
  }

  private synchronized void forget(LeaseId id, LeaseSession session) {
    leases.remove(id, session);
  }

  private synchronized LeaseSession session(LeaseId lease) throws MemberFailure {
    LeaseSession session = leases.get(lease);
    if (session == null) {
      throw new MemberFailure(MemberFailure.Kind.LEASE_GONE, "the session has ended");
    }
    return session;
  }

  @Override
  public boolean renew(LeaseId lease, Duration limit) {
    try {
      return session(lease).renew(Deadline.after(world, limit));
    } catch (MemberFailure e) {
      if (e.kind() == MemberFailure.Kind.LEASE_GONE) {
        return false;
      }
      throw failure("renew the lease", e);
    }
  }

  private static PortFailure failure(String what, MemberFailure cause) {
    String failed = "could not " + what + ": " + Ensemble.NAME;
    return cause.kind() == MemberFailure.Kind.UNREACHABLE
        ? new PortFailure.Unavailable(failed + " is unavailable: " + cause.getMessage(), cause)
        : new PortFailure.Refused(failed + " rejected the request: " + cause.getMessage(), cause);
  }

  @Override
  public synchronized void watch(Watcher receiver) {
    watcher = Optional.of(receiver);
    ensemble.watch(receiver);
  }

  @Override
  public synchronized void close() {
    ensemble.close();
    leases.values().forEach(LeaseSession::abandon);
  }
}
