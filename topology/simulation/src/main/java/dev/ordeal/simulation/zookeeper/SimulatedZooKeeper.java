package dev.ordeal.simulation.zookeeper;

import dev.ordeal.agent.cycle.Dcs;
import dev.ordeal.agent.store.KeyValueDcs;
import dev.ordeal.agent.zookeeper.ZooKeeperApi;
import dev.ordeal.agent.zookeeper.ZooKeeperStore;
import dev.ordeal.environment.plan.StorePlan;
import dev.ordeal.environment.plan.StoreTimers;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.network.Network;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.simulation.raft.RaftCluster;
import dev.ordeal.simulation.raft.RaftSettings;
import dev.ordeal.simulation.store.StoreInspection;
import dev.ordeal.world.SimulatedWorld;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A simulated ZooKeeper ensemble. Rules from ZooKeeper 3.9's sources:
 *
 * <ul>
 *   <li>A member limits the timeout that a client requests. Only the leader expires sessions, at
 *       the first tick after their timeout, and a new leader restarts all timeouts.
 *   <li>A follower reports touched sessions with its reply to the leader's next ping. A forwarded
 *       write does not touch its session.
 *   <li>Every member answers reads and pings alone, also when it is cut off, for up to {@code
 *       syncLimit} ticks. Then it closes the connections of all clients, as it does when the
 *       connection to its leader is closed.
 *   <li>The leader answers {@code sync} and resumes sessions without asking a majority.
 *   <li>The leader drops a follower whose disk takes longer than {@code syncLimit} ticks.
 * </ul>
 *
 * <p>Raft stands in for Zab: elections take about as long as ZooKeeper's, but any member with a
 * complete log may win, their messages use the replication port, and a member acknowledges
 * proposals even while it has no connection to the leader.
 *
 * <p>Not simulated, besides what {@link RaftCluster} names: one-shot watches and the restoration of
 * watches, sequential, container and TTL nodes, ACLs and session passwords, local sessions,
 * observers, read-only mode, epochs in zxids, the refusal of a client that has seen a later zxid,
 * quotas, and limits of sizes, connections and request rates.
 */
public final class SimulatedZooKeeper extends RaftCluster<LoggedTransaction, ZooKeeperServer> {
  private static final long FIRST_SESSION = 0x0100_0000_0000_0001L;

  private final StoreTimers.ZooKeeper timers;
  private long nextSession = FIRST_SESSION;

  public SimulatedZooKeeper(SimulatedWorld world, Network network, StorePlan plan, Delays delays) {
    super(world, network, plan, delays, settingsOf(plan));
    this.timers = (StoreTimers.ZooKeeper) plan.timers();
  }

  private static RaftSettings settingsOf(StorePlan plan) {
    long heartbeat = plan.heartbeatInterval().toNanos();
    long election = plan.electionTimeout().toNanos();
    return new RaftSettings(
        heartbeat,
        election,
        /* spread= */ election,
        /* leaderLease= */ election,
        /* preVote= */ true,
        /* votesOnlyWithoutLeader= */ false,
        /* announcesCommits= */ true,
        RaftSettings.SlowDiskEffect.NOTHING);
  }

  @Override
  protected ZooKeeperServer newMember(NodeName name, OsProcess process) {
    return new ZooKeeperServer(this, name, process);
  }

  /** Anyone who has the password of a session can close it. */
  @Override
  public OptionalLong revokeLeaseOf(String key) {
    for (ZooKeeperServer server : leaders()) {
      long owner = server.tree().at(key).map(stored -> stored.node().owner()).orElse(0L);
      Optional<EnsembleRole> role = server.serving();
      if (owner != 0 && role.isPresent()) {
        role.get().submit(new LoggedTransaction.CloseSession(owner), _ -> {});
        return OptionalLong.of(owner);
      }
    }
    return OptionalLong.empty();
  }

  @Override
  public boolean hasForgotten(long lease) {
    return leaders().stream().noneMatch(leader -> leader.tree().sessions().containsKey(lease));
  }

  /** A prefix that ends in a slash takes the parent node along, as {@code patronictl remove}. */
  @Override
  public Optional<String> valueAtLeader(String key) {
    return leaders().stream()
        .findFirst()
        .flatMap(leader -> leader.tree().at(key))
        .map(at -> at.node().data());
  }

  @Override
  public int deleteBelow(String prefix) {
    for (ZooKeeperServer server : leaders()) {
      if (server.serving().isPresent()) {
        server.append(new LoggedTransaction.DeleteBelow(prefix));
        return server.tree().below(prefix).size();
      }
    }
    return 0;
  }

  @Override
  public Dcs connect(Client client) {
    List<ZooKeeperApi> members =
        client.members().stream()
            .<ZooKeeperApi>map(member ->
                client
                    .decorator()
                    .decorate(
                        ZooKeeperApi.class,
                        new ZooKeeperMemberClient(
                            this, client.process(), member, client.stepNanos())))
            .toList();
    return new KeyValueDcs(
        world(),
        new ZooKeeperStore(world(), members, client.tasks(), client.namespace(), client.scope()));
  }

  @Override
  public StoreInspection inspect(OsProcess judge) {
    return new ZooKeeperInspection(this, judge);
  }

  StoreTimers.ZooKeeper timers() {
    return timers;
  }

  /** The timeout that a member grants. */
  Duration negotiate(Duration requested) {
    return Duration.ofMillis(
        Math.clamp(
            requested.toMillis(),
            timers.minSessionTimeout().toMillis(),
            timers.maxSessionTimeout().toMillis()));
  }

  long nextSession() {
    return nextSession++;
  }
}
