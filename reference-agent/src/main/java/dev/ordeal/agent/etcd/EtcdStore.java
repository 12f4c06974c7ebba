package dev.ordeal.agent.etcd;

import dev.ordeal.agent.cycle.Lease;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.etcd.EtcdMemberApi.Transacted;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.StoreCapability;
import dev.ordeal.agent.store.ClusterKeys;
import dev.ordeal.agent.store.KeyValueStore;
import dev.ordeal.agent.store.MemberFailure;
import dev.ordeal.agent.store.MemberRequests;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The keys of a cluster in etcd. Reads and idempotent requests go to several members in parallel,
 * all others to one member at a time.
 */
public final class EtcdStore implements KeyValueStore {
  private final World world;
  private final TaskGroup tasks;
  private final ClusterKeys keys;
  private volatile List<EtcdMemberApi> members;
  private volatile MemberRequests<EtcdMemberApi> requests;
  private volatile Optional<EtcdMemberApi.Follower> follower = Optional.empty();

  /**
   * @param members tried in this order; empty while none is known
   * @param tasks group for the tasks that wait for answers
   */
  public EtcdStore(
      World world,
      List<? extends EtcdMemberApi> members,
      TaskGroup tasks,
      String namespace,
      String scope) {
    this.world = world;
    this.tasks = tasks;
    this.keys = ClusterKeys.of(namespace, scope);
    this.members = List.copyOf(members);
    this.requests = requestsTo(members);
  }

  private MemberRequests<EtcdMemberApi> requestsTo(List<? extends EtcdMemberApi> all) {
    return new MemberRequests<>(
        world, "etcd", "check the etcd3 section, DNS and the network", all, tasks);
  }

  /**
   * Replaces the members. Those in both lists keep their connections; pending requests to the
   * others complete.
   */
  public void use(List<? extends EtcdMemberApi> fresh) {
    replace(fresh, requestsTo(fresh));
  }

  /** Replaces the members as soon as a new one answers a read, or after {@code limit}. */
  void useWhenConnected(List<? extends EtcdMemberApi> fresh, Duration limit) {
    MemberRequests<EtcdMemberApi> toFresh = requestsTo(fresh);
    try {
      toFresh.inParallel("connect", (member, time) -> member.range(keys.prefix(), time), limit);
    } catch (PortFailure e) {
      // New settings apply even if they do not work yet; the next HA cycle reports the error.
    }
    replace(fresh, toFresh);
  }

  private synchronized void replace(
      List<? extends EtcdMemberApi> fresh, MemberRequests<EtcdMemberApi> toFresh) {
    List<EtcdMemberApi> before = members;
    members = List.copyOf(fresh);
    requests.redirectTo(toFresh);
    requests = toFresh;
    follow(without(members, before));
    without(before, members).forEach(EtcdMemberApi::close);
  }

  private static List<EtcdMemberApi> without(List<EtcdMemberApi> all, List<EtcdMemberApi> others) {
    return all.stream().filter(each -> !others.contains(each)).toList();
  }

  @Override
  public Set<StoreCapability> capabilities() {
    return EnumSet.of(
        StoreCapability.LEASE_LEFT, StoreCapability.HANDOVER, StoreCapability.SHARED_REVISIONS);
  }

  @Override
  public Map<String, Entry> read(Duration limit) {
    EtcdMemberApi.Range answer =
        requests.inParallel(
            "read the cluster state", (member, time) -> member.range(keys.prefix(), time), limit);
    Map<String, Entry> entries = new LinkedHashMap<>();
    answer
        .entries()
        .forEach((key, entry) ->
            entries.put(
                key, new Entry(entry.value(), entry.modRevision(), LeaseId.of(entry.lease()))));
    return entries;
  }

  @Override
  public Outcome transact(String what, List<Condition> when, List<Write> then, Duration limit) {
    List<EtcdMemberApi.Condition> conditions = when.stream().map(this::condition).toList();
    List<EtcdMemberApi.Write> writes = then.stream().map(this::write).toList();
    var attempts = new AtomicInteger();
    Transacted answer =
        requests.inTurn(
            what,
            (member, time) -> {
              attempts.incrementAndGet();
              return member.transact(conditions, writes, time);
            },
            limit);
    return new Outcome(answer.succeeded(), answer.revision(), attempts.get() > 1);
  }

  private EtcdMemberApi.Condition condition(Condition condition) {
    String key = keys.key(condition.key());
    return switch (condition) {
      case Condition.Absent _ -> new EtcdMemberApi.Condition.Absent(key);
      case Condition.Unchanged(String _, long revision) ->
          new EtcdMemberApi.Condition.Unchanged(key, revision);
      case Condition.Holds(String _, String value) -> new EtcdMemberApi.Condition.Holds(key, value);
      case Condition.Under _ ->
          throw new UnsupportedOperationException("renewals are not recorded in etcd");
    };
  }

  private EtcdMemberApi.Write write(Write write) {
    return switch (write) {
      case Write.Put put -> onWire(put);
      case Write.Delete(String key) -> new EtcdMemberApi.Write.Delete(keys.key(key));
    };
  }

  private EtcdMemberApi.Write.Put onWire(Write.Put put) {
    return new EtcdMemberApi.Write.Put(keys.key(put.key()), put.value(), put.lease().number());
  }

  @Override
  public void put(String what, Write.Put write, Duration limit) {
    requests.inTurn(
        what,
        (member, time) -> {
          member.put(onWire(write), time);
          return true;
        },
        limit);
  }

  /** etcd may make a lease longer than requested, never shorter. */
  @Override
  public Lease grant(Duration timeToLive, Duration limit) {
    long seconds = Math.max(1, timeToLive.plusMillis(999).toSeconds());
    long number =
        requests.inTurn("obtain a lease", (member, time) -> member.grant(seconds, time), limit);
    return new Lease(LeaseId.of(number), Duration.ofSeconds(seconds));
  }

  @Override
  public boolean renew(LeaseId lease, Duration limit) {
    return requests.inParallel(
        "renew the lease", (member, time) -> keepAlive(member, lease.number(), time), limit);
  }

  private static boolean keepAlive(EtcdMemberApi member, long lease, Duration time)
      throws MemberFailure {
    try {
      return member.keepAlive(lease, time) > 0;
    } catch (MemberFailure e) {
      if (e.kind() == MemberFailure.Kind.LEASE_GONE) {
        return false;
      }
      throw e;
    }
  }

  @Override
  public Optional<Duration> leaseLeft(LeaseId lease, Duration limit) {
    long left =
        requests.inParallel(
            "query the leader's lease",
            (member, time) -> member.timeToLive(lease.number(), time),
            limit);
    return left < 0 ? Optional.empty() : Optional.of(Duration.ofSeconds(left));
  }

  @Override
  public synchronized void watch(Watcher watcher) {
    follower =
        Optional.of(
            new EtcdMemberApi.Follower() {
              @Override
              public void changed(String key, long revision) {
                watcher.changed(key, revision);
              }

              @Override
              public void interrupted() {
                watcher.interrupted();
              }
            });
    follow(members);
  }

  private void follow(List<EtcdMemberApi> followed) {
    follower.ifPresent(each -> followed.forEach(member -> member.follow(keys.prefix(), each)));
  }

  @Override
  public void close() {
    members.forEach(EtcdMemberApi::close);
  }
}
