package dev.ordeal.agent.store;

import dev.ordeal.agent.cycle.Dcs;
import dev.ordeal.agent.cycle.Lease;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.json.Json;
import dev.ordeal.agent.policy.model.Ballot;
import dev.ordeal.agent.policy.model.ClusterStatus;
import dev.ordeal.agent.policy.model.Epoch;
import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.StoreCapability;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.TimelineClaim;
import dev.ordeal.agent.store.KeyValueStore.Condition;
import dev.ordeal.agent.store.KeyValueStore.Entry;
import dev.ordeal.agent.store.KeyValueStore.Outcome;
import dev.ordeal.agent.store.KeyValueStore.Write;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Patroni's keys and values, in any {@link KeyValueStore}. */
public final class KeyValueDcs implements Dcs, AutoCloseable {
  private final World world;
  private final KeyValueStore store;
  private final RenewalRecorder recorder;
  private final Sightings renewals;
  private final Sightings statuses;
  private final Sightings ballots;
  private final DecodedValueCache decoded = new DecodedValueCache();
  private volatile Duration limit = Duration.ofSeconds(10);
  private volatile Duration renewalLimit = Duration.ofSeconds(3);

  public KeyValueDcs(World world, KeyValueStore store) {
    this.world = world;
    this.store = store;
    this.recorder = new RenewalRecorder(store);
    this.renewals = new Sightings(world, ClusterKeys.RENEWED);
    this.statuses = new Sightings(world, "status");
    this.ballots = new Sightings(world, Ballot.KEY);
  }

  @Override
  public Set<StoreCapability> capabilities() {
    return store.capabilities();
  }

  @Override
  public void useTiming(Duration retryTimeout, Duration renewal) {
    limit = retryTimeout;
    renewalLimit = renewal;
  }

  @Override
  public StoreView read() {
    var deadline = new RequestDeadline(world, "read the cluster state", limit);
    for (Duration left = deadline.limit(); ; left = deadline.left()) {
      long before = recorder.beforeRead();
      Map<String, Entry> entries = store.read(left);
      StoreView view =
          StoreDecoding.view(
              entries,
              renewals.in(entries).map(seen -> StoreDecoding.renewal(seen.entry(), seen.first())),
              statuses.in(entries).map(Sightings.Sighting::first),
              ballots.in(entries).map(seen -> BallotKeys.decode(seen, entries)),
              decoded);
      if (recorder.accepts(before, view.leader(), deadline)) {
        return view;
      }
    }
  }

  @Override
  public Lease grantLease(Duration timeToLive) {
    Lease lease = store.grant(timeToLive, renewalLimit);
    recorder.granted(lease.id(), lease.reliedOn(timeToLive));
    return lease;
  }

  @Override
  public boolean renewLease(LeaseId lease) {
    return store.renew(lease, renewalLimit);
  }

  @Override
  public boolean recordRenewal(LeaseId lease, boolean late) {
    return recorder.record(lease, late, renewalLimit);
  }

  @Override
  public Optional<Duration> leaseLeft(LeaseId lease) {
    return store.leaseLeft(lease, renewalLimit);
  }

  @Override
  public boolean takeLeaderKey(String name, LeaseId lease, TimelineClaim seen) {
    return acquire(
        "acquire the leader key",
        lease,
        List.of(absent("leader"), unchanged("timeline", seen.revision())),
        List.of(put("leader", name, lease)),
        put("acquired", name));
  }

  @Override
  public boolean takeLeaderKeyToBePromoted(
      StoreView seen, String name, LeaseId lease, TimelineClaim claim) {
    return acquire(
        "acquire the leader key",
        lease,
        List.of(
            absent("leader"),
            unchanged("timeline", claim.revision()),
            unchanged("acquired", seen.acquired()),
            // Patroni and earlier releases do not write that key.
            unchanged("released", seen.released()),
            unchanged("sync", seen.sync().revision())),
        List.of(put("leader", name, lease), claimed(claim)));
  }

  @Override
  public boolean replaceLeaderKey(
      LeaderKey outdated, String name, LeaseId lease, TimelineClaim seen) {
    return acquire(
        "take the leader key back",
        lease,
        List.of(
            unchanged("leader", outdated.modRevision()), unchanged("timeline", seen.revision())),
        List.of(put("leader", name, lease)),
        put("acquired", name));
  }

  @Override
  public boolean openBallot(LeaderKey leader) {
    return commit(
        "create /ballot",
        List.of(absent(Ballot.KEY), unchanged("leader", leader.modRevision())),
        List.of(put(Ballot.KEY, leader.name(), leader.lease())));
  }

  @Override
  public boolean vote(Ballot ballot, String name, Ballot.Vote vote, LeaderKey leader) {
    return commit(
        "vote",
        List.of(unchanged(Ballot.KEY, ballot.revision())),
        List.of(put(BallotKeys.VOTES + name, BallotKeys.encode(vote), leader.lease())));
  }

  @Override
  public void closeBallot(Ballot ballot) {
    commit("delete /ballot", List.of(), BallotKeys.deletions(ballot));
  }

  @Override
  public boolean takeOver(
      StoreView seen, String name, LeaseId lease, TimelineClaim claim, SyncState sync) {
    return acquire(
        "replace the leader key",
        lease,
        List.of(
            unchanged("leader", seen.leader().orElseThrow().modRevision()),
            unchanged(Ballot.KEY, seen.ballot().orElseThrow().revision()),
            unchanged("sync", seen.sync().revision()),
            unchanged("config", seen.configuration().revision()),
            unchanged("timeline", claim.revision())),
        List.of(put("leader", name, lease), claimed(claim)),
        put("sync", StoreEncoding.sync(sync)),
        new Write.Delete(Ballot.KEY));
  }

  private boolean acquire(
      String what, LeaseId lease, List<Condition> when, List<Write.Put> then, Write... more) {
    return recorder.changeLeaderKey(
        lease,
        () ->
            new SignedTransaction(what, when, then, recorded(lease, more))
                .commit(world, store, limit, deadline -> recorder.confirm(lease, deadline)));
  }

  @Override
  public boolean moveLeaderKey(String name, LeaseId lease) {
    return recorder.changeLeaderKey(
        lease,
        () ->
            commit(
                "move the leader key",
                List.of(holds("leader", name)),
                recorded(lease, put("leader", name, lease))));
  }

  private List<Write> recorded(LeaseId lease, Write... writes) {
    return Stream.concat(Stream.of(writes), recorder.writes(lease).stream()).toList();
  }

  @Override
  public boolean handLeaderKey(
      LeaderKey held, Member to, ClusterStatus status, TimelineClaim claim) {
    if (!capabilities().contains(StoreCapability.HANDOVER)) {
      throw new UnsupportedOperationException("this store cannot hand a key to another lease");
    }
    return recorder.changeLeaderKey(LeaseId.NONE, () -> handOver(held, to, status, claim));
  }

  private boolean handOver(LeaderKey held, Member to, ClusterStatus status, TimelineClaim claim) {
    // Two transactions: a key that changes its owner without being free looks like two leaders to
    // its watchers.
    Outcome freed =
        transaction(
            "release the leader key",
            List.of(unchanged("leader", held.modRevision())),
            List.of(
                new Write.Delete("leader"),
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
            recorded(to.lease(), put("leader", to.name(), to.lease()), claimed(claim)));
  }

  @Override
  public boolean releaseLeaderKey(String name) {
    // Compare the revision instead of the name: a delayed request must not release a newer key.
    StoreView view = read();
    return view.leader()
        .filter(held -> held.name().equals(name))
        .filter(held ->
            recorder.changeLeaderKey(
                LeaseId.NONE, () -> release(held, view.unfenced().isPresent())))
        .isPresent();
  }

  private boolean release(LeaderKey held, boolean unfenced) {
    List<Write> writes =
        new ArrayList<>(List.of(new Write.Delete("leader"), put("released", held.name())));
    if (unfenced) {
      writes.add(new Write.Delete(ClusterKeys.UNFENCED));
    }
    return commit(
        "release the leader key", List.of(unchanged("leader", held.modRevision())), writes);
  }

  @Override
  public void writeMember(String name, Map<String, Object> value, LeaseId lease) {
    store.advertise(name, value);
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
    StoreView view = read();
    Condition asRead =
        view.initialize().map(old -> holds("initialize", old)).orElse(absent("initialize"));
    boolean written =
        view.systemIdentifier().isPresent()
            ? view.systemIdentifier().get().equals(value)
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
        List.of(new Write.Delete("initialize"), new Write.Delete("initializer")));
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
    write("config", Json.text(configuration), LeaseId.NONE);
  }

  @Override
  public void writeFailover(Map<String, Object> request) {
    write("failover", Json.text(request), LeaseId.NONE);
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
        addresses.isEmpty() ? new Write.Delete("failsafe") : put("failsafe", Json.text(addresses));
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
    Outcome answer =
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
        List.of(new Write.Delete("sync")));
  }

  @Override
  public boolean beginEpoch(Epoch next, String leader) {
    return commit(
        "write /epoch",
        List.of(unchanged(ClusterKeys.EPOCH, next.revision()), holds("leader", leader)),
        List.of(put(ClusterKeys.EPOCH, Long.toString(next.number()))));
  }

  @Override
  public boolean markUnfenced(LeaderKey held) {
    return commit(
        "write /unfenced",
        List.of(unchanged("leader", held.modRevision())),
        List.of(put(ClusterKeys.UNFENCED, StoreEncoding.unfenced(held))));
  }

  @Override
  public boolean clearUnfenced(StoreView seen) {
    return commit(
        "delete /unfenced",
        List.of(
            unchanged(ClusterKeys.UNFENCED, seen.unfenced().orElseThrow().revision()),
            unchanged("config", seen.configuration().revision())),
        List.of(new Write.Delete(ClusterKeys.UNFENCED)));
  }

  @Override
  public void watch(Consumer<String> onChange) {
    store.watch(new DistinctChanges(onChange, List.of(renewals, statuses, ballots)));
  }

  private void write(String key, String value, LeaseId lease) {
    store.put("write /" + key, put(key, value, lease), limit);
  }

  private boolean commit(String what, List<Condition> when, List<Write> then) {
    return transaction(what, when, then).succeeded();
  }

  /** As {@link #commit}, and also true if the answer to a successful first attempt was lost. */
  private boolean commitSigned(String what, List<Condition> when, List<Write.Put> then) {
    return new SignedTransaction(what, when, then, List.of())
        .commit(world, store, limit, _ -> true);
  }

  private Outcome transaction(String what, List<Condition> when, List<Write> then) {
    return store.transact(what, when, then, limit);
  }

  private static Condition absent(String key) {
    return new Condition.Absent(key);
  }

  private static Condition unchanged(String key, long revision) {
    return new Condition.Unchanged(key, revision);
  }

  private static Condition holds(String key, String value) {
    return new Condition.Holds(key, value);
  }

  private static Write.Put claimed(TimelineClaim claim) {
    return put("timeline", Integer.toString(claim.timeline()));
  }

  private static Write.Put put(String key, String value) {
    return put(key, value, LeaseId.NONE);
  }

  private static Write.Put put(String key, String value, LeaseId lease) {
    return new Write.Put(key, value, lease);
  }

  @Override
  public void close() {
    store.close();
  }
}
