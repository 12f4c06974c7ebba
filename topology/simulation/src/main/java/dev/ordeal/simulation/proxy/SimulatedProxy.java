package dev.ordeal.simulation.proxy;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.configuration.ProxyModel;
import dev.ordeal.environment.configuration.ProxyModel.Listener;
import dev.ordeal.environment.plan.ProxyPlan;
import dev.ordeal.environment.running.Probes.ProxyLine;
import dev.ordeal.evidence.Event;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.network.Connection;
import dev.ordeal.simulation.network.Host;
import dev.ordeal.simulation.network.HostPresence;
import dev.ordeal.simulation.network.Network;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.world.Moment;
import dev.ordeal.world.SimulatedWorld;
import java.util.ArrayList;
import java.util.List;

/**
 * A simulated HAProxy with the configuration of {@code docker/haproxy.cfg.template} or of a user's
 * file: a port for writes and one for reads, health checks by the agents' REST API or by TCP with
 * interval, rise and fall, backup servers, balancing, and the end of sessions that are idle or
 * whose server is marked down.
 *
 * <p>Not simulated: queues and {@code maxconn}, slow start, {@code spread-checks}, weights, rules,
 * hashing of addresses (all clients have the same one), multiple threads.
 */
public final class SimulatedProxy {
  private static final int RUNTIME_PORT = 9999;

  private final SimulatedWorld world;
  private final Network network;
  private final ProxyPlan plan;
  private final List<NodeName> nodes;
  private final Delays delays;
  private final ProxyModel model;
  private final Host host;
  private OsProcess process;
  private ProxyListener primary;
  private ProxyListener replicas;

  public SimulatedProxy(
      SimulatedWorld world, Network network, ProxyPlan plan, List<NodeName> nodes, Delays delays) {
    this.world = world;
    this.network = network;
    this.plan = plan;
    this.nodes = nodes;
    this.delays = delays;
    this.model = ProxyModels.of(plan, nodes.size());
    this.host = network.host(plan.name().value());
    this.process = new OsProcess(host, "haproxy");
    this.primary = new ProxyListener(this, model.writes(), List.of());
    this.replicas = primary;
    process.die();
  }

  /** Starts the proxy with all counters at zero. */
  public void start() {
    host.switchOn();
    process = new OsProcess(host, "haproxy");
    primary = port(Event.PRIMARY, model.writes());
    replicas = port(Event.REPLICAS, model.reads());
    after(
        delays.proxyStart().median(),
        () -> {
          host.listen(ServicePorts.PROXY_PRIMARY, primary);
          host.listen(ServicePorts.PROXY_REPLICAS, replicas);
          host.listen(RUNTIME_PORT, new Runtime());
          startChecks(primary);
          startChecks(replicas);
          primary.endIdleSessions();
          replicas.endIdleSessions();
        });
  }

  private ProxyListener port(String name, Listener listener) {
    return new ProxyListener(
        this,
        listener,
        model.servers(listener, nodes.size()).stream()
            .map(server -> new BackendServer(this, name, nodes, listener, server))
            .toList());
  }

  /** Spreads the first checks over one interval. */
  private void startChecks(ProxyListener port) {
    long step = plan.checkInterval().toNanos() / Math.max(1, nodes.size());
    for (int i = 0; i < port.servers().size(); i++) {
      after(i * step, port.servers().get(i)::check);
    }
  }

  /** The runtime socket. */
  private final class Runtime implements Host.Listener {
    @Override
    public OsProcess process() {
      return process;
    }

    @Override
    public void accept(Connection connection) {
      connection.serveBy(SimulatedProxy.this);
    }
  }

  /** The port of the runtime socket, for the judge. */
  public static int runtimePort() {
    return RUNTIME_PORT;
  }

  /** The output of {@code show stat}. */
  public List<ProxyLine> lines() {
    List<ProxyLine> lines = new ArrayList<>(primary.lines());
    lines.addAll(replicas.lines());
    return List.copyOf(lines);
  }

  /** How the port for writes responds. */
  public HostPresence presence() {
    return host.presence(ServicePorts.PROXY_PRIMARY);
  }

  /** The current process. */
  public OsProcess process() {
    return process;
  }

  /** SIGKILL or SIGTERM: HAProxy closes its sessions in both cases. */
  public void kill() {
    host.close(ServicePorts.PROXY_PRIMARY, primary);
    host.close(ServicePorts.PROXY_REPLICAS, replicas);
    process.die();
  }

  public NodeName name() {
    return plan.name();
  }

  ProxyPlan plan() {
    return plan;
  }

  Network network() {
    return network;
  }

  Moment now() {
    return world.monotonic();
  }

  void after(long nanos, Runnable work) {
    OsProcess now = process;
    world.after(nanos, () -> now.handle(work));
  }
}
