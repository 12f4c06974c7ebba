package dev.ordeal.agent.rest;

import dev.ordeal.agent.cycle.Dcs;
import dev.ordeal.agent.cycle.Lease;
import dev.ordeal.agent.cycle.PortFailure;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;

/** A store that returns one fixed view until it is replaced, and records all writes. */
final class FakeDcs implements Dcs {
  volatile StoreView view = Nodes.cluster();
  volatile boolean reachable = true;
  volatile boolean writable = true;
  volatile boolean wins = true;
  final List<String> written = Collections.synchronizedList(new ArrayList<>());

  /** Runs when the key {@code failover} is written. */
  volatile Runnable onFailover = () -> {};

  @Override
  public StoreView read() {
    if (!reachable) {
      throw new PortFailure.Unavailable("no answer", new IllegalStateException("no answer"));
    }
    return view;
  }

  @Override
  public boolean replaceConfiguration(Map<String, Object> configuration, long revision) {
    write("config where " + revision + " " + configuration);
    return wins;
  }

  @Override
  public void writeConfiguration(Map<String, Object> configuration) {
    write("config " + configuration);
  }

  @Override
  public void writeFailover(Map<String, Object> value) {
    write("failover " + value);
    onFailover.run();
  }

  @Override
  public boolean clearFailover(long revision) {
    write("failover cleared where " + revision);
    return wins;
  }

  private void write(String what) {
    if (!reachable || !writable) {
      throw new PortFailure.Unavailable("no answer", new IllegalStateException("no answer"));
    }
    written.add(what);
  }

  private static UnsupportedOperationException notOfRest() {
    return new UnsupportedOperationException("the REST API has no business here");
  }

  @Override
  public void useTiming(Duration retryTimeout, Duration renewal) {
    throw notOfRest();
  }

  @Override
  public Set<StoreCapability> capabilities() {
    throw notOfRest();
  }

  @Override
  public boolean recordRenewal(LeaseId lease, boolean late) {
    throw notOfRest();
  }

  @Override
  public Lease grantLease(Duration timeToLive) {
    throw notOfRest();
  }

  @Override
  public boolean renewLease(LeaseId lease) {
    throw notOfRest();
  }

  @Override
  public Optional<Duration> leaseLeft(LeaseId lease) {
    throw notOfRest();
  }

  @Override
  public boolean takeLeaderKey(String name, LeaseId lease, TimelineClaim seen) {
    throw notOfRest();
  }

  @Override
  public boolean takeLeaderKeyToBePromoted(
      StoreView seen, String name, LeaseId lease, TimelineClaim claim) {
    throw notOfRest();
  }

  @Override
  public boolean replaceLeaderKey(
      LeaderKey outdated, String name, LeaseId lease, TimelineClaim seen) {
    throw notOfRest();
  }

  @Override
  public boolean moveLeaderKey(String name, LeaseId lease) {
    throw notOfRest();
  }

  @Override
  public boolean handLeaderKey(
      LeaderKey held, Member to, ClusterStatus status, TimelineClaim claim) {
    throw notOfRest();
  }

  @Override
  public boolean releaseLeaderKey(String name) {
    throw notOfRest();
  }

  @Override
  public void writeMember(String name, Map<String, Object> value, LeaseId lease) {
    throw notOfRest();
  }

  @Override
  public boolean createInitialize(String name, String value) {
    throw notOfRest();
  }

  @Override
  public void writeInitialize(String value) {
    throw notOfRest();
  }

  @Override
  public void deleteInitialize(String name) {
    throw notOfRest();
  }

  @Override
  public boolean writeStatus(ClusterStatus status, String leader) {
    throw notOfRest();
  }

  @Override
  public boolean writeFailsafe(Map<String, String> addresses, String leader) {
    throw notOfRest();
  }

  @Override
  public boolean writeHistory(List<HistoryLine> lines, String leader) {
    throw notOfRest();
  }

  @Override
  public boolean claimTimeline(TimelineClaim claim, String leader) {
    throw notOfRest();
  }

  @Override
  public OptionalLong writeSync(SyncState state, String leader) {
    throw notOfRest();
  }

  @Override
  public boolean deleteSync(long revision, String leader) {
    throw notOfRest();
  }

  @Override
  public void watch(Consumer<String> onChange) {
    throw notOfRest();
  }

  @Override
  public boolean openBallot(LeaderKey leader) {
    throw notOfRest();
  }

  @Override
  public boolean vote(Ballot ballot, String name, Ballot.Vote vote, LeaderKey leader) {
    throw notOfRest();
  }

  @Override
  public void closeBallot(Ballot ballot) {
    throw notOfRest();
  }

  @Override
  public boolean takeOver(
      StoreView seen, String name, LeaseId lease, TimelineClaim claim, SyncState sync) {
    throw notOfRest();
  }

  @Override
  public boolean beginEpoch(Epoch next, String leader) {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean markUnfenced(LeaderKey held) {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean clearUnfenced(StoreView seen) {
    throw new UnsupportedOperationException();
  }
}
