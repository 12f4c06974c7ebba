package dev.ordeal.simulation.consul;

import dev.ordeal.agent.consul.ConsulApi;
import dev.ordeal.agent.cycle.Dcs;
import dev.ordeal.contracts.dcs.StoreFixture;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.plan.StorePlan;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.agent.AgentLog;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.network.Network;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.simulation.ports.Decorator;
import dev.ordeal.simulation.store.SimulatedStore;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Three simulated Consul servers that have a leader, and the clients of three agents. */
record ConsulFixture(SimulatedConsul consul, Dcs dcs, Dcs another, Dcs otherCluster)
    implements StoreFixture.Place {
  interface Steps {
    void run(ConsulFixture place) throws Exception;
  }

  static void run(Steps steps) {
    SimulatedWorld.run(
        Long.getLong("ordeal.seed", 7),
        SimulationLimits.USUAL,
        world -> {
          StorePlan plan = StorePlan.usual(StoreKind.CONSUL, 3);
          var consul =
              new SimulatedConsul(
                  world, new Network(world, Delays.shipped()), plan, Delays.shipped());
          plan.members().forEach(consul::start);
          var place =
              new ConsulFixture(
                  consul,
                  connect(consul, "node1", "cluster"),
                  connect(consul, "node2", "cluster"),
                  connect(consul, "node3", "cluster2"));
          place.awaitLeader();
          steps.run(place);
        });
  }

  private static Dcs connect(SimulatedConsul consul, String node, String scope) {
    Dcs dcs =
        consul.connect(
            new SimulatedStore.Client(
                new OsProcess(consul.network().host(node), "agent"),
                consul.world().group(node),
                consul.members(),
                () -> 0,
                "/service",
                scope,
                new AgentLog(consul.world()),
                Decorator.NONE));
    dcs.useTiming(StoreFixture.LIMIT, StoreFixture.LIMIT);
    return dcs;
  }

  /** Waits until all running servers follow one leader, and gossip has spread that they run. */
  void awaitLeader() {
    until(
        Duration.ofSeconds(20),
        () ->
            consul.leaders().size() == 1
                && consul.running().stream().allMatch(server -> server.leader().isPresent()));
    world().sleep(consul.timers().probeInterval());
  }

  /** The API of a new client agent on {@code node4} that knows only these servers. */
  ConsulApi api(SessionSettings.Behavior behavior, List<NodeName> servers) {
    var process = new OsProcess(consul.network().host("node4"), "agent");
    return consul.api(process, servers, behavior, () -> 0);
  }

  ConsulApi api(NodeName server) {
    return api(SessionSettings.Behavior.DELETE, List.of(server));
  }

  NodeName follower() {
    return members().stream().filter(member -> !member.equals(leader())).findFirst().orElseThrow();
  }

  /** Drops all packets between a server and the others. */
  Cut cutFromServers(NodeName server) {
    return cut(
        members().stream()
            .filter(other -> !other.equals(server))
            .flatMap(other ->
                Stream.of(
                    new Link(server.value(), other.value(), consul.peerPort()),
                    new Link(other.value(), server.value(), consul.peerPort())))
            .toList());
  }

  Cut cut(List<Link> links) {
    var cut =
        new Cut(
            links.stream().map(link -> new Cut.Flow(link, true, true)).toList(),
            Cut.Manner.SILENCE);
    consul.network().cut(cut);
    return cut;
  }

  @Override
  public SimulatedWorld world() {
    return consul.world();
  }

  @Override
  public List<NodeName> members() {
    return consul.members();
  }

  @Override
  public NodeName leader() {
    return consul.leaders().getFirst().name();
  }

  @Override
  public void kill(NodeName member) {
    consul.kill(member);
  }

  @Override
  public void start(NodeName member) {
    consul.start(member);
  }

  @Override
  public void freeze(NodeName member) {
    consul.freeze(member);
  }

  @Override
  public void thaw(NodeName member) {
    consul.thaw(member);
  }
}
