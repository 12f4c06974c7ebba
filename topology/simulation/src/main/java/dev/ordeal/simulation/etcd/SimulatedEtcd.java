package dev.ordeal.simulation.etcd;

import dev.ordeal.agent.cycle.Dcs;
import dev.ordeal.agent.etcd.EtcdMemberApi;
import dev.ordeal.agent.etcd.EtcdMemberApi.Write;
import dev.ordeal.agent.etcd.EtcdStore;
import dev.ordeal.agent.store.KeyValueDcs;
import dev.ordeal.agent.store.KeyValueStore;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.plan.StorePlan;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.network.Network;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.simulation.raft.RaftCluster;
import dev.ordeal.simulation.raft.RaftSettings;
import dev.ordeal.simulation.store.StoreInspection;
import dev.ordeal.world.SimulatedWorld;
import io.etcd.jetcd.Client;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A simulated etcd cluster: members with a log each, elections, read-index, leases and watches.
 * Rules from etcd 3.5's sources: a lease lasts at least one and a half election timeouts, in whole
 * seconds; expired ones are revoked every 500 ms; only a leader that a majority has just confirmed
 * renews or revokes; a new leader extends all leases by an election timeout; a member whose disk is
 * slow sends nothing during an fsync.
 *
 * <p>Not simulated, besides what {@link RaftCluster} names: reads of old revisions, lease
 * checkpoints, learners, authentication, gRPC's own retries, limits of request rates and of space.
 */
public final class SimulatedEtcd extends RaftCluster<EntryCommand, EtcdServer> {
  static final int CLIENT_PORT = StoreKind.ETCD.clientPort();
  static final int PEER_PORT = StoreKind.ETCD.peerPorts().getFirst();
  private static final long FIRST_LEASE = 0x694d_0000_0000_0001L;

  private long lastLease = FIRST_LEASE;

  public SimulatedEtcd(SimulatedWorld world, Network network, StorePlan plan, Delays delays) {
    super(world, network, plan, delays, settingsOf(plan));
  }

  private static RaftSettings settingsOf(StorePlan plan) {
    long election = plan.electionTimeout().toNanos();
    return new RaftSettings(
        plan.heartbeatInterval().toNanos(),
        election,
        /* spread= */ election,
        /* leaderLease= */ election,
        plan.preVote(),
        /* votesOnlyWithoutLeader= */ false,
        /* announcesCommits= */ false,
        RaftSettings.SlowDiskEffect.ALL_MESSAGES);
  }

  @Override
  protected EtcdServer newMember(NodeName name, OsProcess process) {
    return new EtcdServer(this, name, process);
  }

  /** A stalled member may do this (etcd issue 15247). */
  @Override
  public OptionalLong revokeLeaseOf(String key) {
    for (EtcdServer leader : leaders()) {
      EtcdMemberApi.Entry entry = leader.keys().below(key).entries().get("");
      if (entry != null && entry.lease() != 0) {
        leader.append(new EntryCommand.Revoke(entry.lease()));
        return OptionalLong.of(entry.lease());
      }
    }
    return OptionalLong.empty();
  }

  @Override
  public Optional<String> valueAtLeader(String key) {
    return leaders().stream()
        .findFirst()
        .flatMap(leader -> Optional.ofNullable(leader.keys().below(key).entries().get("")))
        .map(EtcdMemberApi.Entry::value);
  }

  @Override
  public int deleteBelow(String prefix) {
    if (leaders().isEmpty()) {
      return 0;
    }
    EtcdServer leader = leaders().getFirst();
    List<Write> deletes =
        leader.keys().below(prefix).entries().keySet().stream()
            .<Write>map(name -> new Write.Delete(prefix + name))
            .toList();
    leader.append(new EntryCommand.Transact(List.of(), deletes));
    return deletes.size();
  }

  @Override
  public boolean hasForgotten(long lease) {
    return leaders().stream().noneMatch(leader -> leader.keys().knows(lease));
  }

  @Override
  public Dcs connect(Client client) {
    List<EtcdMemberClient> members =
        client.members().stream()
            .map(member ->
                new EtcdMemberClient(
                    world(), network(), client.process(), member, client.stepNanos()))
            .toList();
    return new KeyValueDcs(
        world(),
        client
            .decorator()
            .decorate(
                KeyValueStore.class,
                new EtcdStore(
                    world(), members, client.tasks(), client.namespace(), client.scope())));
  }

  @Override
  public StoreInspection inspect(OsProcess judge) {
    return new EtcdInspection(this, judge);
  }

  long minimumLeaseSeconds() {
    return Math.ceilDiv(settings().election() * 3 / 2, 1_000_000_000L);
  }

  long nextLease() {
    return lastLease++;
  }
}
