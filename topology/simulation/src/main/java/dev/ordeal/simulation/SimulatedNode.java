package dev.ordeal.simulation;

import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.agent.AgentLog;
import dev.ordeal.simulation.agent.SimulatedAgent;
import dev.ordeal.simulation.agent.SimulatedGuardian;
import dev.ordeal.simulation.network.Host;
import dev.ordeal.simulation.network.HostPresence;
import dev.ordeal.simulation.ports.DisturbedCalls;
import dev.ordeal.simulation.postgres.SimulatedServer;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A PostgreSQL node: server, guardian, and the agent while it runs. */
final class SimulatedNode {
  private final SimulatedCluster cluster;
  private final NodeName name;
  private final Host host;
  private final SimulatedServer server;
  private final SimulatedGuardian guardian;
  private final AgentLog log;
  private final DisturbedCalls calls;
  private @Nullable SimulatedAgent agent;
  private Duration skew = Duration.ZERO;
  private boolean up;
  private boolean frozen;
  private int starts;

  SimulatedNode(SimulatedCluster cluster, NodeName name) {
    this.cluster = cluster;
    this.name = name;
    this.host = cluster.network().host(name.value());
    this.log = new AgentLog(cluster.world());
    this.calls = new DisturbedCalls(cluster.world(), name.value());
    this.server =
        new SimulatedServer(
            cluster.world(), cluster.network(), host, cluster.delays(), cluster.archive());
    server.data().setChecksums(cluster.plan().storage().hasChecksums());
    this.guardian = new SimulatedGuardian(cluster.world(), host, server);
  }

  NodeName name() {
    return name;
  }

  SimulatedServer server() {
    return server;
  }

  DisturbedCalls calls() {
    return calls;
  }

  AgentLog log() {
    return log;
  }

  HostPresence presence(int port) {
    return host.presence(port);
  }

  /** Whether its machine runs. */
  boolean isUp() {
    return up;
  }

  boolean isFrozen() {
    return frozen;
  }

  boolean hasAgent() {
    return agent != null && !agent.process().isDead();
  }

  boolean agentIsFrozen() {
    return agent != null && agent.process().isFrozen();
  }

  /** Powers the node on; its agent starts the server. */
  void boot() {
    host.switchOn();
    up = true;
    frozen = false;
    startAgent();
  }

  /** Starts an agent after the delay {@code agentStart}, unless one runs by then. */
  void startAgent() {
    int startNumber = ++starts;
    cluster
        .world()
        .after(
            cluster.sampleAgentStart(),
            () -> {
              if (startNumber == starts && up && !hasAgent()) {
                createAgent();
              }
            });
  }

  private void createAgent() {
    SimulatedAgent started =
        new SimulatedAgent(
            new SimulatedAgent.Context(
                cluster.world(),
                cluster.network(),
                cluster.plan(),
                cluster.delays(),
                cluster.store(),
                host,
                server,
                other -> cluster.node(new NodeName(other)).server(),
                guardian,
                log,
                cluster.turningPoints(),
                calls,
                cluster.decorator()));
    agent = started;
    cluster.world().skew(started.group(), skew);
    started.start();
    if (frozen) {
      started.freeze();
    }
  }

  void killAgent() {
    starts++;
    if (agent != null) {
      agent.kill();
    }
  }

  /** SIGTERM to the agent; {@code then} runs when it has ended. */
  void stopAgent(Runnable then) {
    starts++;
    if (agent == null) {
      then.run();
    } else {
      agent.terminate(then);
    }
  }

  /** Kills all its processes; the node refuses connections. */
  void kill() {
    killAgent();
    up = false;
    frozen = false;
    server.kill();
    server.foreignReceivers().endAll();
    guardian.end();
  }

  /** Stops the agent, then all else; {@code then} runs after that. */
  void stop(Runnable then) {
    stopAgent(() -> {
      kill();
      then.run();
    });
  }

  /** Powers the node off: it does not respond, and unflushed data is lost. */
  void losePower() {
    starts++;
    if (agent != null) {
      agent.vanish();
    }
    up = false;
    frozen = false;
    server.losePower();
    server.foreignReceivers().endAll();
    guardian.end();
    host.switchOff();
  }

  void freezeAgent() {
    if (agent != null) {
      agent.freeze();
    }
  }

  void thawAgent() {
    if (agent != null && !agent.process().isDead()) {
      agent.thaw();
    }
  }

  void freeze() {
    frozen = true;
    freezeAgent();
    server.freeze();
    guardian.freeze();
  }

  /** Resumes the server first: it may run before its guardian does. */
  void thaw() {
    frozen = false;
    server.thaw();
    guardian.thaw();
    thawAgent();
  }

  /**
   * Suspends its virtual machine: all processes freeze, and the monotonic clock stops while the
   * wall clock continues.
   */
  void suspend() {
    frozen = true;
    if (agent != null) {
      agent.suspend();
    }
    server.freeze();
    guardian.suspend();
  }

  void resume() {
    frozen = false;
    server.thaw();
    guardian.resume();
    if (agent != null && !agent.process().isDead()) {
      agent.resume();
    }
  }

  SimulatedGuardian guardian() {
    return guardian;
  }

  void skew(Duration offset) {
    skew = offset;
    if (agent != null) {
      cluster.world().skew(agent.group(), offset);
    }
  }

  Duration skew() {
    return skew;
  }

  @Override
  public String toString() {
    return name.value();
  }
}
