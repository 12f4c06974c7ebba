package dev.ordeal.simulation.zookeeper;

import dev.ordeal.agent.store.MemberFailure;
import dev.ordeal.agent.zookeeper.ZooKeeperApi;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Connection;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.plan.StorePlan;
import dev.ordeal.environment.plan.StoreTimers;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.network.Network;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.simulation.store.StoreInspection;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A running simulated ZooKeeper of three members, for tests. */
record Ensemble(SimulatedWorld world, Network network, SimulatedZooKeeper store) {
  static final Duration LIMIT = Duration.ofSeconds(1);

  /** The host of the clients. */
  private static final String NODE = "node1";

  interface Steps {
    void run(Ensemble ensemble) throws Exception;
  }

  static void run(StoreTimers timers, Steps steps) {
    SimulatedWorld.run(
        7,
        SimulationLimits.USUAL,
        world -> {
          Network network = new Network(world, Delays.shipped());
          StorePlan plan = new StorePlan(StoreKind.ZOOKEEPER.members(3), timers);
          SimulatedZooKeeper store = new SimulatedZooKeeper(world, network, plan, Delays.shipped());
          plan.members().forEach(store::start);
          world.sleep(Duration.ofSeconds(5));
          steps.run(new Ensemble(world, network, store));
        });
  }

  NodeName leader() {
    return store.leaders().getFirst().name();
  }

  NodeName follower() {
    return store.members().stream()
        .filter(name -> !name.equals(leader()))
        .findFirst()
        .orElseThrow();
  }

  ZooKeeperApi client(NodeName member) {
    return new ZooKeeperMemberClient(
        store, new OsProcess(network.host(NODE), "agent"), member, () -> 0);
  }

  Connection open(NodeName member, int seconds) throws MemberFailure {
    return client(member).open(Duration.ofSeconds(seconds), LIMIT);
  }

  StoreInspection inspection() {
    return store.inspect(new OsProcess(network.host(Network.JUDGE), "judge"));
  }

  /** Whether any running member has the node. */
  boolean has(String path) {
    return store.running().stream().anyMatch(server -> server.tree().at(path).isPresent());
  }

  /** Drops all packets between a member and the others; its clients still reach it. */
  Cut isolate(NodeName member) {
    return cut(
        store.members().stream()
            .flatMap(other -> Stream.of(peers(member, other), peers(other, member)))
            .map(link -> new Cut.Flow(link, true, true))
            .toList());
  }

  private Link peers(NodeName from, NodeName to) {
    return new Link(from.value(), to.value(), store.peerPort());
  }

  void loseAnswersOf(NodeName member) {
    cut(List.of(new Cut.Flow(new Link(NODE, member.value(), store.clientPort()), false, true)));
  }

  private Cut cut(List<Cut.Flow> flows) {
    Cut cut = new Cut(flows, Cut.Manner.SILENCE);
    network.cut(cut);
    return cut;
  }

  void sleep(long millis) {
    world.sleep(Duration.ofMillis(millis));
  }

  /** Sleeps until {@code millis} after the next tick of two seconds. */
  void sleepPastTick(long millis) {
    long tick = 2_000_000_000L;
    world.sleep(Duration.ofNanos(tick - world.nanos() % tick).plusMillis(millis));
  }
}
