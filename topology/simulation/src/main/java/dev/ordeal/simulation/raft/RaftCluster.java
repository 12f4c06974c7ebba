package dev.ordeal.simulation.raft;

import dev.ordeal.environment.plan.StorePlan;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.network.Host;
import dev.ordeal.simulation.network.HostPresence;
import dev.ordeal.simulation.network.Network;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.simulation.store.SimulatedStore;
import dev.ordeal.world.SimulatedWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The members of a simulated store with their disks, and the faults that are the same for every
 * kind of store.
 *
 * <p>Not simulated: changes of membership, compaction, and snapshots between members. Only the log
 * repeats lost messages between members, not their connection.
 *
 * @param <C> the commands in the log
 * @param <M> a running member
 */
public abstract class RaftCluster<C, M extends RaftMember<C, ?, M>> implements SimulatedStore {
  private final SimulatedWorld world;
  private final Network network;
  private final StorePlan plan;
  private final Delays delays;
  private final RaftSettings settings;
  private final RandomGenerator random;
  private final List<RaftDisk<C>> disks = new ArrayList<>();
  private final List<@Nullable M> servers = new ArrayList<>();
  private long lastRequest;
  private int restores;

  protected RaftCluster(
      SimulatedWorld world, Network network, StorePlan plan, Delays delays, RaftSettings settings) {
    this.world = world;
    this.network = network;
    this.plan = plan;
    this.delays = delays;
    this.settings = settings;
    this.random = world.random(plan.kind().product());
    for (int i = 0; i < plan.members().size(); i++) {
      disks.add(new RaftDisk<>());
      servers.add(null);
    }
  }

  /** Creates the server of a member, with an empty state. */
  protected abstract M newMember(NodeName name, OsProcess process);

  @Override
  public final void start(NodeName member) {
    if (servers.get(indexOf(member)) != null) {
      return;
    }
    Host host = network.host(member.value());
    host.switchOn();
    OsProcess process = new OsProcess(host, plan.kind().product());
    M server = newMember(member, process);
    server.replay();
    servers.set(indexOf(member), server);
    world.after(
        delays.storeStart().sample(random),
        () ->
            process.handle(() -> {
              host.listen(clientPort(), server);
              server.start();
            }));
  }

  @Override
  public final void kill(NodeName member) {
    M server = servers.get(indexOf(member));
    if (server != null) {
      server.process().die();
      network.host(member.value()).close(clientPort(), server);
      servers.set(indexOf(member), null);
    }
  }

  @Override
  public final void losePower(NodeName member) {
    network.host(member.value()).switchOff();
    server(indexOf(member)).ifPresent(server -> server.process().vanish());
    servers.set(indexOf(member), null);
  }

  @Override
  public final void stop(NodeName member, Runnable then) {
    M server = servers.get(indexOf(member));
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
  public final void freeze(NodeName member) {
    M server = servers.get(indexOf(member));
    if (server != null) {
      server.process().freeze();
    }
  }

  @Override
  public final void thaw(NodeName member) {
    M server = servers.get(indexOf(member));
    if (server != null) {
      server.process().thaw();
    }
  }

  @Override
  public final void slowDisk(NodeName member, long nanos) {
    disk(member).writes.slow(nanos);
  }

  @Override
  public final long slowerFsyncNanos(NodeName member) {
    return disk(member).writes.extraNanos();
  }

  @Override
  public final HostPresence presence(NodeName member) {
    return network.host(member.value()).presence(clientPort());
  }

  @Override
  public final Runnable snapshot() {
    RaftDisk<C> source = disk(leaders().getFirst().name());
    List<RaftEntry<C>> applied = source.after(0).subList(0, (int) source.applied);
    return () -> {
      restores++;
      members().forEach(this::kill);
      disks.replaceAll(_ -> RaftDisk.restoredFrom(applied));
      members().forEach(this::start);
    };
  }

  /** How often it has been restored from a snapshot. */
  public final int restores() {
    return restores;
  }

  @Override
  public final boolean hasLeader() {
    return !leaders().isEmpty();
  }

  /** The members that are neither dead nor frozen. */
  public final List<M> running() {
    List<M> running = new ArrayList<>();
    for (M server : servers) {
      if (server != null && server.process().runs()) {
        running.add(server);
      }
    }
    return running;
  }

  /** The running members that act as leader; a deposed one may not know yet. */
  public final List<M> leaders() {
    return running().stream().filter(server -> server.isLeader()).toList();
  }

  public final List<NodeName> members() {
    return plan.members();
  }

  public final int clientPort() {
    return plan.kind().clientPort();
  }

  /** The port over which the log is replicated. */
  public final int peerPort() {
    return plan.kind().peerPorts().getFirst();
  }

  public final SimulatedWorld world() {
    return world;
  }

  public final Network network() {
    return network;
  }

  public final RaftSettings settings() {
    return settings;
  }

  public final RandomGenerator random() {
    return random;
  }

  /** The server of a member, which may be frozen; empty if it is dead. */
  final Optional<M> server(int number) {
    return Optional.ofNullable(servers.get(number));
  }

  final RaftDisk<C> disk(NodeName member) {
    return disks.get(indexOf(member));
  }

  final int indexOf(NodeName member) {
    int number = members().indexOf(member);
    if (number < 0) {
      throw new IllegalArgumentException("no member '" + member + "'");
    }
    return number;
  }

  final long fsync() {
    return delays.fsync().sample(random);
  }

  final long nextRequest() {
    return ++lastRequest;
  }
}
