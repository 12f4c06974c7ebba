package dev.ordeal.simulation.consul;

import dev.ordeal.agent.consul.ConsulApi;
import dev.ordeal.agent.consul.ConsulStore;
import dev.ordeal.agent.cycle.Dcs;
import dev.ordeal.agent.store.KeyValueDcs;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.plan.StoreKind;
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
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.LongSupplier;

/**
 * Simulated Consul servers, with a client agent on each node. Rules from Consul's sources: a
 * session ends twice its TTL after its last renewal or after an election; a TTL below {@code
 * session_ttl_min} is refused; the leader answers renewals and default reads without a majority,
 * and every server answers stale reads; the end of a session delays locks on its keys; there is no
 * pre-vote, and a leader that is stopped does not hand over.
 *
 * <p>Not simulated: services, health checks and the sessions that they end; the messages of gossip,
 * and the time that it needs to reunite agents after a long partition; servers that leave, and
 * autopilot; the periodic change of a client agent's server; flags and lock indexes of keys; the
 * removal of tombstones; ACLs, TLS, other datacenters, and limits of rates and sizes.
 */
public final class SimulatedConsul extends RaftCluster<ConsulCommand, ConsulServer> {
  private final StoreTimers.Consul timers;
  private final Gossip gossip;
  private long lastSession;

  public SimulatedConsul(SimulatedWorld world, Network network, StorePlan plan, Delays delays) {
    super(world, network, plan, delays, settings(plan));
    this.timers = (StoreTimers.Consul) plan.timers();
    this.gossip = new Gossip(this, StoreKind.CONSUL.clientAgent().orElseThrow().gossipPort());
  }

  /** A follower looks at its timer at random intervals, so the spread exceeds the timeout. */
  private static RaftSettings settings(StorePlan plan) {
    long election = plan.electionTimeout().toNanos();
    return new RaftSettings(
        plan.heartbeatInterval().toNanos(),
        election,
        /* spread= */ election * 5 / 4,
        /* leaderLease= */ election / 2,
        /* preVote= */ false,
        /* votesOnlyWithoutLeader= */ true,
        /* announcesCommits= */ false,
        RaftSettings.SlowDiskEffect.NEW_ENTRIES);
  }

  @Override
  protected ConsulServer newMember(NodeName name, OsProcess process) {
    return new ConsulServer(this, name, process);
  }

  /** Destroys the session that has locked {@code key}. */
  @Override
  public OptionalLong revokeLeaseOf(String key) {
    for (ConsulServer leader : leaders()) {
      Optional<String> session =
          Optional.ofNullable(leader.state().list(key(key)).entries().get(""))
              .flatMap(ConsulApi.Entry::session);
      if (session.isPresent()) {
        leader.append(new ConsulCommand.DestroySession(session.get()));
        return OptionalLong.of(UUID.fromString(session.get()).getLeastSignificantBits());
      }
    }
    return OptionalLong.empty();
  }

  @Override
  public boolean hasForgotten(long lease) {
    return leaders().stream()
        .noneMatch(leader -> leader.state().sessions().containsKey(session(lease)));
  }

  @Override
  public Optional<String> valueAtLeader(String key) {
    return leaders().stream()
        .findFirst()
        .flatMap(leader -> Optional.ofNullable(leader.state().list(key(key)).entries().get("")))
        .map(ConsulApi.Entry::value);
  }

  @Override
  public int deleteBelow(String prefix) {
    List<ConsulServer> leaders = leaders();
    if (leaders.isEmpty()) {
      return 0;
    }
    int keys = leaders.getFirst().state().list(key(prefix)).entries().size();
    leaders.getFirst().append(new ConsulCommand.DeleteTree(key(prefix)));
    return keys;
  }

  @Override
  public Dcs connect(Client client) {
    ConsulApi api =
        api(
            client.process(),
            client.members(),
            SessionSettings.Behavior.DELETE,
            client.stepNanos());
    return new KeyValueDcs(
        world(),
        new ConsulStore(
            world(),
            List.of(client.decorator().decorate(ConsulApi.class, api)),
            client.tasks(),
            client.namespace(),
            client.scope(),
            client.process().host().name(),
            client.log()));
  }

  /** Starts a client agent that knows {@code servers}, and returns its API. */
  ConsulApi api(
      OsProcess process,
      List<NodeName> servers,
      SessionSettings.Behavior behavior,
      LongSupplier delay) {
    var agent = new ClientAgent(this, process, servers);
    gossip.join(process, servers, agent);
    return new HttpApi(world(), agent, behavior, delay);
  }

  @Override
  public StoreInspection inspect(OsProcess judge) {
    return new ConsulInspection(this, judge);
  }

  /** Consul's name of a key, which has no leading slash. */
  static String key(String path) {
    return path.startsWith("/") ? path.substring(1) : path;
  }

  StoreTimers.Consul timers() {
    return timers;
  }

  RpcHold hold(OsProcess process) {
    return new RpcHold(world(), process, timers.rpcHoldTimeout().toNanos(), random());
  }

  ServerConnection connection(OsProcess from, NodeName server) {
    var link = new Link(from.host().name(), server.value(), peerPort());
    return new ServerConnection(world(), network(), from, link);
  }

  String nextSession() {
    return session(++lastSession);
  }

  private static String session(long number) {
    return new UUID(0, number).toString();
  }
}
