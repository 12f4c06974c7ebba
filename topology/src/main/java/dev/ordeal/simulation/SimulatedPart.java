package dev.ordeal.simulation;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.FaultUnavailable;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.agent.SimulatedGuardian;
import dev.ordeal.simulation.network.HostPresence;
import dev.ordeal.simulation.postgres.SimulatedServer;
import dev.ordeal.simulation.proxy.SimulatedProxy;
import dev.ordeal.simulation.store.SimulatedStore;

/** The operations of process faults on any component. */
interface SimulatedPart {
  HostPresence presence();

  void kill();

  /** Stops it gracefully; {@code then} runs after the stop. */
  void stop(Runnable then);

  void start();

  void freeze();

  void thaw();

  /** Whether the agent starts it again: then there is nothing to heal. */
  default boolean isRestartedByAgent() {
    return false;
  }

  /** The simulated part of a component; client backends have none. */
  static SimulatedPart of(SimulatedCluster cluster, Component component) throws FaultUnavailable {
    return switch (component) {
      case Component.Node(NodeName host) -> new WholeNode(cluster.node(host));
      case Component.Agent(NodeName host) -> new Agent(cluster.node(host));
      case Component.Server(NodeName host) -> new Server(cluster.node(host));
      case Component.Postmaster(NodeName host) -> new Postmaster(cluster.node(host).server());
      case Component.Guardian(NodeName host) -> new Guardian(cluster.node(host).guardian());
      case Component.StoreMember(NodeName host) -> new Member(cluster.store(), host);
      case Component.Proxy(NodeName host) -> new Proxy(cluster.proxy(host));
      case Component.Backend(NodeName host) ->
          throw new FaultUnavailable("a client backend can only be killed: " + host);
    };
  }

  record WholeNode(SimulatedNode node) implements SimulatedPart {
    @Override
    public HostPresence presence() {
      if (node.isFrozen()) {
        return HostPresence.SILENT;
      }
      return node.isUp() ? HostPresence.LISTENING : HostPresence.CLOSED;
    }

    @Override
    public void kill() {
      node.kill();
    }

    @Override
    public void stop(Runnable then) {
      node.stop(then);
    }

    @Override
    public void start() {
      node.boot();
    }

    @Override
    public void freeze() {
      node.freeze();
    }

    @Override
    public void thaw() {
      node.thaw();
    }
  }

  record Agent(SimulatedNode node) implements SimulatedPart {
    @Override
    public HostPresence presence() {
      if (!node.hasAgent()) {
        return HostPresence.CLOSED;
      }
      return node.agentIsFrozen() ? HostPresence.SILENT : HostPresence.LISTENING;
    }

    @Override
    public void kill() {
      node.killAgent();
    }

    @Override
    public void stop(Runnable then) {
      node.stopAgent(then);
    }

    @Override
    public void start() {
      node.startAgent();
    }

    @Override
    public void freeze() {
      node.freezeAgent();
    }

    @Override
    public void thaw() {
      node.thawAgent();
    }
  }

  record Server(SimulatedNode node) implements SimulatedPart {
    @Override
    public HostPresence presence() {
      if (!node.server().isAlive()) {
        return HostPresence.CLOSED;
      }
      return node.server().runs() ? HostPresence.LISTENING : node.presence(ServicePorts.POSTGRESQL);
    }

    @Override
    public void kill() {
      node.server().kill();
    }

    @Override
    public void stop(Runnable then) {
      node.server().stopFast();
      then.run();
    }

    @Override
    public void start() {}

    @Override
    public void freeze() {
      node.server().freeze();
    }

    @Override
    public void thaw() {
      node.server().thaw();
    }

    @Override
    public boolean isRestartedByAgent() {
      return true;
    }
  }

  /** Only the process that accepts connections: it can be paused, and nothing else. */
  record Postmaster(SimulatedServer server) implements SimulatedPart {
    @Override
    public HostPresence presence() {
      if (!server.isAlive()) {
        return HostPresence.CLOSED;
      }
      return server.acceptsLogins() ? HostPresence.LISTENING : HostPresence.SILENT;
    }

    @Override
    public void kill() {
      throw new IllegalStateException("the postmaster alone can only be paused");
    }

    @Override
    public void stop(Runnable then) {
      kill();
    }

    @Override
    public void start() {}

    @Override
    public void freeze() {
      server.freezePostmaster();
    }

    @Override
    public void thaw() {
      server.thawPostmaster();
    }
  }

  record Guardian(SimulatedGuardian guardian) implements SimulatedPart {
    @Override
    public HostPresence presence() {
      if (guardian.process().isDead()) {
        return HostPresence.CLOSED;
      }
      return guardian.process().isFrozen() ? HostPresence.SILENT : HostPresence.LISTENING;
    }

    @Override
    public void kill() {
      guardian.process().die();
    }

    @Override
    public void stop(Runnable then) {
      throw new IllegalStateException("a guardian is killed or paused, never stopped");
    }

    @Override
    public void start() {}

    @Override
    public void freeze() {
      guardian.freeze();
    }

    @Override
    public void thaw() {
      guardian.thaw();
    }

    @Override
    public boolean isRestartedByAgent() {
      return true;
    }
  }

  record Member(SimulatedStore store, NodeName name) implements SimulatedPart {
    @Override
    public HostPresence presence() {
      return store.presence(name);
    }

    @Override
    public void kill() {
      store.kill(name);
    }

    @Override
    public void stop(Runnable then) {
      store.stop(name, then);
    }

    @Override
    public void start() {
      store.start(name);
    }

    @Override
    public void freeze() {
      store.freeze(name);
    }

    @Override
    public void thaw() {
      store.thaw(name);
    }
  }

  record Proxy(SimulatedProxy proxy) implements SimulatedPart {
    @Override
    public HostPresence presence() {
      return proxy.presence();
    }

    @Override
    public void kill() {
      proxy.kill();
    }

    @Override
    public void stop(Runnable then) {
      proxy.kill();
      then.run();
    }

    @Override
    public void start() {
      proxy.start();
    }

    @Override
    public void freeze() {
      proxy.process().freeze();
    }

    @Override
    public void thaw() {
      proxy.process().thaw();
    }
  }
}
