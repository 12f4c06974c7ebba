package dev.ordeal.simulation;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.ProxyPlan;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.network.Network;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.simulation.ports.Decorator;
import dev.ordeal.simulation.ports.TurningPoints;
import dev.ordeal.simulation.postgres.SimulatedArchive;
import dev.ordeal.simulation.proxy.SimulatedProxy;
import dev.ordeal.simulation.store.SimulatedStore;
import dev.ordeal.world.SimulatedWorld;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.random.RandomGenerator;

/** All components of a simulated environment, from one start to the next. */
final class SimulatedCluster {
  private final EnvironmentPlan plan;
  private final SimulatedWorld world;
  private final Decorator decorator;
  private final Delays delays;
  private final Network network;
  private final List<SimulatedNode> nodes = new ArrayList<>();
  private final SimulatedArchive archive = new SimulatedArchive();
  private final SimulatedStore store;
  private final StoreFaults storeFaults = new StoreFaults(this);
  private final Map<NodeName, SimulatedProxy> proxies = new LinkedHashMap<>();
  private final OsProcess clients;
  private final OsProcess judge;

  private final RandomGenerator random;
  private final TurningPoints turningPoints;

  SimulatedCluster(EnvironmentPlan plan, SimulatedWorld world, Decorator decorator, Delays delays) {
    this.plan = plan;
    this.world = world;
    this.decorator = decorator;
    this.delays = delays;
    this.network = new Network(world, delays);
    this.random = world.random("cluster");
    this.turningPoints = new TurningPoints(world);
    for (NodeName name : plan.nodes()) {
      nodes.add(new SimulatedNode(this, name));
    }
    this.store = SimulatedStores.of(plan.store(), world, network, delays);
    for (ProxyPlan proxy : plan.route().proxies()) {
      proxies.put(proxy.name(), new SimulatedProxy(world, network, proxy, plan.nodes(), delays));
    }
    this.clients = new OsProcess(network.host(Link.CLIENTS), "clients");
    this.judge = new OsProcess(network.host(Network.JUDGE), "judge");
  }

  void start() {
    plan.store().members().forEach(store::start);
    nodes.forEach(SimulatedNode::boot);
    proxies.values().forEach(SimulatedProxy::start);
  }

  /** Ends all processes and tasks. */
  void end() {

    proxies.values().forEach(SimulatedProxy::kill);
    nodes.forEach(SimulatedNode::kill);
    plan.store().members().forEach(store::kill);
    clients.die();
    judge.die();
  }

  EnvironmentPlan plan() {
    return plan;
  }

  SimulatedWorld world() {
    return world;
  }

  Delays delays() {
    return delays;
  }

  long sampleAgentStart() {
    return delays.agentStart().sample(random);
  }

  Decorator decorator() {
    return decorator;
  }

  TurningPoints turningPoints() {
    return turningPoints;
  }

  SimulatedArchive archive() {
    return archive;
  }

  Network network() {
    return network;
  }

  SimulatedStore store() {
    return store;
  }

  StoreFaults storeFaults() {
    return storeFaults;
  }

  SimulatedProxy proxy(NodeName name) {
    return Objects.requireNonNull(proxies.get(name), () -> "no proxy named " + name);
  }

  /** The process of the workload's clients. */
  OsProcess clients() {
    return clients;
  }

  /** The process of the probes. */
  OsProcess judge() {
    return judge;
  }

  List<SimulatedNode> nodes() {
    return nodes;
  }

  /**
   * Returns the node {@code name}.
   *
   * @throws IllegalArgumentException when there is no such node
   */
  SimulatedNode node(NodeName name) {
    for (SimulatedNode node : nodes) {
      if (node.name().equals(name)) {
        return node;
      }
    }
    throw new IllegalArgumentException("no node '" + name + "'");
  }
}
