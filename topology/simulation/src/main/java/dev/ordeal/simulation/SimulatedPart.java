package dev.ordeal.simulation;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.agent.SimulatedGuardian;
import dev.ordeal.simulation.network.HostPresence;
import dev.ordeal.simulation.postgres.SimulatedServer;
import dev.ordeal.simulation.proxy.SimulatedProxy;
import dev.ordeal.simulation.store.SimulatedStore;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * How a simulated component is killed, paused, stopped and started, so that process faults can
 * treat all components alike.
 *
 * @param stop stops it gracefully, and then runs its argument
 * @param start empty if the agent starts it again, so that there is nothing to heal
 */
record SimulatedPart(
    Supplier<HostPresence> presence,
    Runnable kill,
    Consumer<Runnable> stop,
    Optional<Runnable> start,
    Runnable freeze,
    Runnable thaw) {
  /** The simulated part of a component; client backends have none. */
  static SimulatedPart of(SimulatedCluster cluster, Component component) throws FaultUnavailable {
    NodeName host = component.host();
    return switch (component) {
      case Component.Node _ -> node(cluster.node(host));
      case Component.Agent _ -> agent(cluster.node(host));
      case Component.Server _ -> server(cluster.node(host));
      case Component.Postmaster _ -> postmaster(cluster.node(host).server());
      case Component.Replay _ -> replay(cluster.node(host).server());
      case Component.Checkpointer _ -> checkpointer(cluster.node(host).server());
      case Component.Guardian _ -> guardian(cluster.node(host).guardian());
      case Component.StoreMember _ -> storeMember(cluster.store(), host);
      case Component.Proxy _ -> proxy(cluster.proxy(host));
      case Component.Daemon _ -> throw new FaultUnavailable(component + " is not simulated");
      case Component.Backend _ ->
          throw new FaultUnavailable("a client backend can only be killed: " + host);
    };
  }

  boolean is(HostPresence state) {
    return presence.get() == state;
  }

  private static SimulatedPart node(SimulatedNode node) {
    return new SimulatedPart(
        () -> presenceOf(node.isUp() || node.isFrozen(), node.isFrozen()),
        node::kill,
        node::stop,
        Optional.of(node::boot),
        node::freeze,
        node::thaw);
  }

  private static SimulatedPart agent(SimulatedNode node) {
    return new SimulatedPart(
        () -> presenceOf(node.hasAgent(), node.agentIsFrozen()),
        node::killAgent,
        node::stopAgent,
        Optional.of(node::startAgent),
        node::freezeAgent,
        node::thawAgent);
  }

  private static SimulatedPart server(SimulatedNode node) {
    SimulatedServer server = node.server();
    Supplier<HostPresence> presence =
        () ->
            server.isAlive() && !server.runs()
                ? node.presence(ServicePorts.POSTGRESQL)
                : presenceOf(server.isAlive(), false);
    return new SimulatedPart(
        presence,
        server::kill,
        atOnce(server::stopFast),
        Optional.empty(),
        server::freeze,
        server::thaw);
  }

  /** Only the process that accepts connections: it can be paused, and nothing else. */
  private static SimulatedPart postmaster(SimulatedServer server) {
    Runnable unsupported = unsupported("the postmaster alone can only be paused");
    return new SimulatedPart(
        () -> server.isAlive() ? presenceOf(true, !server.acceptsLogins()) : HostPresence.CLOSED,
        unsupported,
        atOnce(unsupported),
        Optional.empty(),
        server::freezePostmaster,
        server::thawPostmaster);
  }

  private static SimulatedPart replay(SimulatedServer server) {
    return child(
        "replay",
        server,
        server::isReplica,
        server::isReplayFrozen,
        server::freezeReplay,
        server::thawReplay);
  }

  private static SimulatedPart checkpointer(SimulatedServer server) {
    return child(
        "the checkpointer",
        server,
        () -> server.runs() && server.acceptsConnections(),
        server::isCheckpointerFrozen,
        server::freezeCheckpointer,
        server::thawCheckpointer);
  }

  /** One process of a server. */
  private static SimulatedPart child(
      String name,
      SimulatedServer server,
      BooleanSupplier runs,
      BooleanSupplier isFrozen,
      Runnable freeze,
      Runnable thaw) {
    Runnable unsupported = unsupported(name + " can only be paused");
    long incarnation = server.incarnation();
    return new SimulatedPart(
        () -> presenceOf(runs.getAsBoolean() || isFrozen.getAsBoolean(), isFrozen.getAsBoolean()),
        unsupported,
        atOnce(unsupported),
        Optional.empty(),
        freeze,
        () -> {
          if (server.incarnation() == incarnation) {
            thaw.run();
          }
        });
  }

  private static SimulatedPart guardian(SimulatedGuardian guardian) {
    return new SimulatedPart(
        () -> presenceOf(!guardian.process().isDead(), guardian.process().isFrozen()),
        () -> guardian.process().die(),
        atOnce(unsupported("a guardian cannot be stopped, only killed or paused")),
        Optional.empty(),
        guardian::freeze,
        guardian::thaw);
  }

  private static SimulatedPart storeMember(SimulatedStore store, NodeName name) {
    return new SimulatedPart(
        () -> store.presence(name),
        () -> store.kill(name),
        then -> store.stop(name, then),
        Optional.of(() -> store.start(name)),
        () -> store.freeze(name),
        () -> store.thaw(name));
  }

  private static SimulatedPart proxy(SimulatedProxy proxy) {
    return new SimulatedPart(
        proxy::presence,
        proxy::kill,
        atOnce(proxy::kill),
        Optional.of(proxy::start),
        () -> proxy.process().freeze(),
        () -> proxy.process().thaw());
  }

  private static HostPresence presenceOf(boolean alive, boolean frozen) {
    if (!alive) {
      return HostPresence.CLOSED;
    }
    return frozen ? HostPresence.SILENT : HostPresence.LISTENING;
  }

  private static Consumer<Runnable> atOnce(Runnable stop) {
    return then -> {
      stop.run();
      then.run();
    };
  }

  private static Runnable unsupported(String message) {
    return () -> {
      throw new IllegalStateException(message);
    };
  }
}
