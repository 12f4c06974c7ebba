package dev.ordeal.agent.etcd;

import dev.ordeal.agent.cycle.Dcs;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.etcd.EtcdMemberApi.Condition;
import dev.ordeal.agent.etcd.EtcdMemberApi.Transacted;
import dev.ordeal.agent.etcd.EtcdMemberApi.Write;
import dev.ordeal.agent.json.Json;
import dev.ordeal.agent.policy.model.ClusterStatus;
import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.TimelineClaim;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Stores the cluster state in etcd. Reads and idempotent requests go to several members in
 * parallel, all others to one member at a time.
 */
public final class EtcdDcs implements Dcs, AutoCloseable {
  private final World world;
  private final TaskGroup tasks;
  private final ClusterKeys keys;
  private volatile List<EtcdMemberApi> members;
  private volatile EtcdRequests requests;
  private volatile Optional<DistinctChanges> changes = Optional.empty();
  private final DecodedValueCache decoded = new DecodedValueCache();
  private volatile Duration limit = Duration.ofSeconds(10);
  private volatile Duration renewalLimit = Duration.ofSeconds(3);

  /**
   * @param members tried in this order; empty while none is known
   * @param tasks group for the tasks that wait for answers
   */
  public EtcdDcs(
      World world,
      List<? extends EtcdMemberApi> members,
      TaskGroup tasks,
      String namespace,
      String scope) {
    this.world = world;
    this.tasks = tasks;
    this.keys = ClusterKeys.of(namespace, scope);
    this.members = List.copyOf(members);
    this.requests = new EtcdRequests(world, members, tasks);
  }

  /**
   * Replaces the members. Those in both lists keep their connections; pending requests to the
   * others complete.
   */
  public synchronized void use(List<? extends EtcdMemberApi> fresh) {
    List<EtcdMemberApi> before = members;
    members = List.copyOf(fresh);
    requests = new EtcdRequests(world, fresh, tasks);
    follow(without(members, before));
    without(before, members).forEach(EtcdMemberApi::close);
  }

  private static List<EtcdMemberApi> without(List<EtcdMemberApi> all, List<EtcdMemberApi> others) {
    return all.stream().filter(each -> !others.contains(each)).toList();
  }

  @Override
  public void useTiming(Duration retryTimeout, Duration renewal) {
    limit = retryTimeout;
    renewalLimit = renewal;
  }

  @Override
  public StoreView read() {
    EtcdMemberApi.Range answer =
        requests.inParallel(
            "read the cluster state", (member, time) -> member.range(keys.prefix(), time), limit);
    return StoreDecoding.view(answer.entries(), decoded);
  }

  @Override
  public long grantLease(Duration timeToLive) {
    long seconds = Math.max(1, timeToLive.plusMillis(999).toSeconds());
    return requests.inTurn(
        "obtain a lease", (member, time) -> member.grant(seconds, time), renewalLimit);
  }

  @Override
  public boolean renewLease(long lease) {
    return requests.inParallel(
        "renew the lease", (member, time) -> renew(member, lease, time), renewalLimit);
  }

  private static boolean renew(EtcdMemberApi member, long lease, Duration time)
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
  public Optional<Duration> leaseLeft(long lease) {
    long left =
        requests.inParallel(
            "query the leader's lease",
            (member, time) -> member.timeToLive(lease, time),
            renewalLimit);
    return left < 0 ? Optional.empty() : Optional.of(Duration.ofSeconds(left));
  }

  @Override
  public boolean takeLeaderKey(String name, long lease, TimelineClaim seen) {
    return commitSigned(
        "acquire the leader key",
        List.of(absent("leader"), unchanged("timeline", seen.revision())),
        List.of(put("leader", name, lease)));
  }

  @Override
  public boolean takeLeaderKeyToBePromoted(String name, long lease, TimelineClaim claim) {
    return commitSigned(
        "acquire the leader key",
        List.of(absent("leader"), unchanged("timeline", claim.revision())),
        List.of(put("leader", name, lease), claimed(claim)));
  }

  @Override
  public boolean replaceLeaderKey(LeaderKey outdated, String name, long lease, TimelineClaim seen) {
    return commitSigned(
        "take the leader key back",
        List.of(
            unchanged("leader", outdated.modRevision()), unchanged("timeline", seen.revision())),
        List.of(put("leader", name, lease)));
  }

  @Override
  public boolean moveLeaderKey(String name, long lease) {
    return commit(
        "move the leader key", List.of(holds("leader", name)), List.of(put("leader", name, lease)));
  }

  @Override
  public boolean handLeaderKey(
      LeaderKey held, Member to, ClusterStatus status, TimelineClaim claim) {
    // Two transactions: a key that changes its owner without being free looks like two leaders to
    // its watchers.
    Transacted freed =
        transaction(
            "release the leader key",
            List.of(unchanged("leader", held.modRevision())),
            List.of(
                new Write.Delete(keys.key("leader")),
                put("released", held.name()),
                put("status", StoreEncoding.status(status))));
    // Only if the status is unchanged: another leader in between would have written a new one.
    return freed.succeeded()
        && commit(
            "hand over the leader key",
            List.of(
                absent("leader"),
                unchanged("status", freed.revision()),
                unchanged("timeline", claim.revision())),
            List.of(put("leader", to.name(), to.lease()), claimed(claim)));
  }

  @Override
  public boolean releaseLeaderKey(String name) {
    // Compare the revision instead of the name: a delayed request must not release a newer key.
    return read()
        .leader()
        .filter(held -> held.name().equals(name))
        .filter(held ->
            commit(
                "release the leader key",
                List.of(unchanged("leader", held.modRevision())),
                List.of(new Write.Delete(keys.key("leader")), put("released", name))))
        .isPresent();
  }

  @Override
  public void writeMember(String name, Map<String, Object> value, long lease) {
    write(ClusterKeys.MEMBERS + name, Json.text(value), lease);
  }

  @Override
  public boolean createInitialize(String name, String value) {
    return commitSigned(
        "create /initialize",
        List.of(absent("initialize")),
        List.of(put("initialize", value), put("initializer", name)));
  }

  @Override
  public void writeInitialize(String value) {
    StoreView store = read();
    Condition asRead =
        store.initialize().map(old -> holds("initialize", old)).orElse(absent("initialize"));
    boolean written =
        store.systemIdentifier().isPresent()
            ? store.systemIdentifier().get().equals(value)
            : commitSigned("write /initialize", List.of(asRead), List.of(put("initialize", value)));
    if (!written) {
      throw new PortFailure.Refused(
          "could not write /initialize: another node has already initialized the cluster");
    }
  }

  @Override
  public void deleteInitialize(String name) {
    commit(
        "delete /initialize",
        List.of(holds("initializer", name)),
        List.of(
            new Write.Delete(keys.key("initialize")), new Write.Delete(keys.key("initializer"))));
  }

  @Override
  public boolean replaceConfiguration(Map<String, Object> configuration, long revision) {
    return commit(
        "write /config",
        List.of(unchanged("config", revision)),
        List.of(put("config", Json.text(configuration))));
  }

  @Override
  public void writeConfiguration(Map<String, Object> configuration) {
    write("config", Json.text(configuration), 0);
  }

  @Override
  public void writeFailover(Map<String, Object> request) {
    write("failover", Json.text(request), 0);
  }

  @Override
  public boolean clearFailover(long revision) {
    return commit(
        "clear /failover",
        List.of(unchanged("failover", revision)),
        List.of(put("failover", "{}")));
  }

  @Override
  public boolean writeStatus(ClusterStatus status, String leader) {
    return commit(
        "write /status",
        List.of(holds("leader", leader)),
        List.of(put("status", StoreEncoding.status(status))));
  }

  @Override
  public boolean writeFailsafe(Map<String, String> addresses, String leader) {
    Write write =
        addresses.isEmpty()
            ? new Write.Delete(keys.key("failsafe"))
            : put("failsafe", Json.text(addresses));
    return commit("write /failsafe", List.of(holds("leader", leader)), List.of(write));
  }

  @Override
  public boolean writeHistory(List<HistoryLine> lines, String leader) {
    return commit(
        "write /history",
        List.of(holds("leader", leader)),
        List.of(put("history", StoreEncoding.history(lines))));
  }

  @Override
  public boolean claimTimeline(TimelineClaim claim, String leader) {
    return commit(
        "claim a timeline",
        List.of(unchanged("timeline", claim.revision()), holds("leader", leader)),
        List.of(claimed(claim)));
  }

  @Override
  public OptionalLong writeSync(SyncState state, String leader) {
    Transacted answer =
        transaction(
            "write /sync",
            List.of(unchanged("sync", state.revision()), holds("leader", leader)),
            List.of(put("sync", StoreEncoding.sync(state))));
    return answer.succeeded() ? OptionalLong.of(answer.revision()) : OptionalLong.empty();
  }

  @Override
  public boolean deleteSync(long revision, String leader) {
    return commit(
        "delete /sync",
        List.of(unchanged("sync", revision), holds("leader", leader)),
        List.of(new Write.Delete(keys.key("sync"))));
  }

  @Override
  public synchronized void watch(Consumer<String> onChange) {
    changes = Optional.of(new DistinctChanges(onChange));
    follow(members);
  }

  private void follow(List<EtcdMemberApi> followed) {
    changes.ifPresent(each -> followed.forEach(member -> member.follow(keys.prefix(), each)));
  }

  private void write(String key, String value, long lease) {
    Write.Put write = put(key, value, lease);
    requests.inTurn(
        "write /" + key,
        (member, time) -> {
          member.put(write, time);
          return true;
        },
        limit);
  }

  private boolean commit(String what, List<Condition> when, List<Write> then) {
    return transaction(what, when, then).succeeded();
  }

  /** As {@link #commit}, and also true if the answer to a successful first attempt was lost. */
  private boolean commitSigned(String what, List<Condition> when, List<Write.Put> then) {
    return requests
        .inTurn(what, new SignedTransaction(keys.prefix(), when, then), limit)
        .succeeded();
  }

  private Transacted transaction(String what, List<Condition> when, List<Write> then) {
    return requests.inTurn(what, (member, time) -> member.transact(when, then, time), limit);
  }

  private Condition absent(String key) {
    return new Condition.Absent(keys.key(key));
  }

  private Condition unchanged(String key, long revision) {
    return new Condition.Unchanged(keys.key(key), revision);
  }

  private Condition holds(String key, String value) {
    return new Condition.Holds(keys.key(key), value);
  }

  private Write.Put claimed(TimelineClaim claim) {
    return put("timeline", Integer.toString(claim.timeline()));
  }

  private Write.Put put(String key, String value) {
    return put(key, value, 0);
  }

  private Write.Put put(String key, String value, long lease) {
    return new Write.Put(keys.key(key), value, lease);
  }

  @Override
  public void close() {
    members.forEach(EtcdMemberApi::close);
  }
}
