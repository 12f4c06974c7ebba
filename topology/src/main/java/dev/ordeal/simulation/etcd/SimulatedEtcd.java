package dev.ordeal.simulation.etcd;

import dev.ordeal.agent.cycle.Dcs;
import dev.ordeal.agent.etcd.EtcdDcs;
import dev.ordeal.agent.etcd.EtcdMemberApi;
import dev.ordeal.agent.etcd.EtcdMemberApi.Write;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.plan.StorePlan;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.network.Host;
import dev.ordeal.simulation.network.HostPresence;
import dev.ordeal.simulation.network.Network;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.simulation.store.SimulatedStore;
import dev.ordeal.simulation.store.StoreInspection;
import dev.ordeal.world.SimulatedWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A simulated etcd cluster: members with a log each, elections, read-index, leases and watches.
 * Rules from etcd 3.5's sources: a lease lasts at least one and a half election timeouts, in whole
 * seconds; expired ones are revoked every 500 ms; only a leader that a majority has just confirmed
 * renews or revokes; a new leader extends all leases by an election timeout; a member whose disk is
 * slow sends nothing during an fsync.
 *
 * <p>Not simulated: compaction and reads of old revisions, snapshots between members, lease
 * checkpoints, learners, authentication, gRPC's own retries, limits of request rates and of space.
 * Only Raft repeats lost messages between members, not their connection.
 */
public final class SimulatedEtcd implements SimulatedStore {
  static final int CLIENT_PORT = StoreKind.ETCD.clientPort();
  static final int PEER_PORT = StoreKind.ETCD.peerPorts().getFirst();
  private static final long FIRST_LEASE = 0x694d_0000_0000_0001L;

  private final SimulatedWorld world;
  private final Network network;
  private final StorePlan plan;
  private final Delays delays;
  private final Raft.Timing timing;
  private final RandomGenerator random;
  private final List<EtcdDisk> disks = new ArrayList<>();
  private final List<@Nullable EtcdServer> servers = new ArrayList<>();
  private long lastLease = FIRST_LEASE;
  private long lastRequest;

  public SimulatedEtcd(SimulatedWorld world, Network network, StorePlan plan, Delays delays) {
    this.world = world;
    this.network = network;
    this.plan = plan;
    this.delays = delays;
    this.timing =
        new Raft.Timing(
            plan.heartbeatInterval().toNanos(), plan.electionTimeout().toNanos(), plan.preVote());
    this.random = world.random("etcd");
    for (int i = 0; i < plan.members().size(); i++) {
      disks.add(new EtcdDisk());
      servers.add(null);
    }
  }

  @Override
  public void start(NodeName member) {
    Host host = network.host(member.value());
    host.switchOn();
    int number = indexOf(member);
    OsProcess process = new OsProcess(host, "etcd");
    EtcdServer server = new EtcdServer(this, number, member, process, disks.get(number));
    servers.set(number, server);
    world.after(
        delays.storeStart().sample(random),
        () ->
            process.handle(() -> {
              host.listen(CLIENT_PORT, server);
              server.start();
            }));
  }

  @Override
  public void kill(NodeName member) {
    EtcdServer server = servers.get(indexOf(member));
    if (server != null) {
      server.process().die();
      network.host(member.value()).close(CLIENT_PORT, server);
      servers.set(indexOf(member), null);
    }
  }

  /** A leader transfers its leadership first. */
  @Override
  public void stop(NodeName member, Runnable then) {
    EtcdServer server = servers.get(indexOf(member));
    Runnable end =
        () -> {
          kill(member);
          then.run();
        };
    if (server != null && server.process().runs()) {
      server.stop(end);
    } else {
      end.run();
    }
  }

  @Override
  public void freeze(NodeName member) {
    EtcdServer server = servers.get(indexOf(member));
    if (server != null) {
      server.process().freeze();
    }
  }

  @Override
  public void thaw(NodeName member) {
    EtcdServer server = servers.get(indexOf(member));
    if (server != null) {
      server.process().thaw();
    }
  }

  @Override
  public void slowDisk(NodeName member, long nanos) {
    disks.get(indexOf(member)).writes.slow(nanos);
  }

  @Override
  public long slowerFsyncNanos(NodeName member) {
    return disks.get(indexOf(member)).writes.extraNanos();
  }

  @Override
  public HostPresence presence(NodeName member) {
    return network.host(member.value()).presence(CLIENT_PORT);
  }

  public List<EtcdServer> running() {
    List<EtcdServer> running = new ArrayList<>();
    for (EtcdServer server : servers) {
      if (server != null && server.process().runs()) {
        running.add(server);
      }
    }
    return running;
  }

  /** A stalled member may do this (etcd issue 15247). */
  @Override
  public OptionalLong revokeLeaseOf(String key) {
    for (EtcdServer server : running()) {
      EtcdMemberApi.Entry entry = server.keys().below(key).entries().get("");
      if (server.isLeader() && entry != null && entry.lease() != 0) {
        server.revoke(entry.lease());
        return OptionalLong.of(entry.lease());
      }
    }
    return OptionalLong.empty();
  }

  @Override
  public int deleteBelow(String prefix) {
    for (EtcdServer server : running()) {
      if (server.isLeader()) {
        List<Write> deletes =
            server.keys().below(prefix).entries().keySet().stream()
                .<Write>map(name -> new Write.Delete(prefix + name))
                .toList();
        server.delete(deletes);
        return deletes.size();
      }
    }
    return 0;
  }

  @Override
  public Runnable snapshot() {
    EtcdServer leader = running().stream().filter(EtcdServer::isLeader).findFirst().orElseThrow();
    EtcdDisk source = disks.get(indexOf(leader.name()));
    List<RaftEntry> applied = source.after(0).subList(0, (int) source.applied);
    return () -> {
      plan.members().forEach(this::kill);
      disks.replaceAll(_ -> EtcdDisk.restoredFrom(applied));
      plan.members().forEach(this::start);
    };
  }

  @Override
  public boolean hasForgotten(long lease) {
    return running().stream()
        .filter(EtcdServer::isLeader)
        .noneMatch(server -> server.keys().knows(lease));
  }

  @Override
  public Dcs connect(Client client) {
    List<MemberClient> members =
        client.members().stream()
            .map(member ->
                new MemberClient(world, network, client.process(), member, client.stepNanos()))
            .toList();
    return new EtcdDcs(world, members, client.tasks(), client.namespace(), client.scope());
  }

  @Override
  public StoreInspection inspect(OsProcess judge) {
    return new EtcdInspection(this, judge, plan.members());
  }

  @Nullable EtcdServer running(int number) {
    return servers.get(number);
  }

  private int indexOf(NodeName member) {
    int number = plan.members().indexOf(member);
    if (number < 0) {
      throw new IllegalArgumentException("no member '" + member + "'");
    }
    return number;
  }

  NodeName name(int number) {
    return plan.members().get(number);
  }

  int size() {
    return plan.members().size();
  }

  SimulatedWorld world() {
    return world;
  }

  Network network() {
    return network;
  }

  Raft.Timing timing() {
    return timing;
  }

  RandomGenerator random() {
    return random;
  }

  long fsync() {
    return delays.fsync().sample(random);
  }

  long minimumLeaseSeconds() {
    return Math.ceilDiv(timing.election() * 3 / 2, 1_000_000_000L);
  }

  long nextLease() {
    return lastLease++;
  }

  long nextRequest() {
    return ++lastRequest;
  }
}
