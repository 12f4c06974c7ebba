package dev.ordeal.simulation.consul;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.network.HostPresence;
import dev.ordeal.simulation.network.OsProcess;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Simulates the failure detection of Consul's gossip protocol, without its messages. A server has
 * failed if it has been unreachable for several probe intervals, both directly and through every
 * other server or client agent; so one cut link between a node and a server goes unnoticed.
 */
final class Gossip {
  /** The probes until one hits the server and fails, and the shortest time of suspicion. */
  private static final int INTERVALS_TO_FAILURE = 7;

  private final SimulatedConsul cluster;
  private final int port;
  private final Set<String> nodes = new LinkedHashSet<>();

  /** Receives the changes that a client agent learns of. */
  interface Listener {
    void failed(NodeName server);

    void joined(NodeName server);
  }

  Gossip(SimulatedConsul cluster, int port) {
    this.cluster = cluster;
    this.port = port;
  }

  /** Reports on {@code servers}, which count as alive at first, until the process ends. */
  void join(OsProcess process, List<NodeName> servers, Listener listener) {
    nodes.add(process.host().name());
    probe(process, servers, new HashMap<>(), listener);
  }

  private void probe(
      OsProcess process, List<NodeName> servers, Map<NodeName, Integer> missed, Listener listener) {
    for (NodeName server : servers) {
      if (reaches(process.host().name(), server)) {
        Integer times = missed.remove(server);
        if (times != null && times >= INTERVALS_TO_FAILURE) {
          listener.joined(server);
        }
      } else if (missed.merge(server, 1, Integer::sum) == INTERVALS_TO_FAILURE) {
        listener.failed(server);
      }
    }
    cluster
        .world()
        .after(
            cluster.timers().probeInterval().toNanos(),
            () -> process.handle(() -> probe(process, servers, missed, listener)));
  }

  private boolean reaches(String node, NodeName server) {
    String target = server.value();
    return runs(server)
        && (connects(node, target)
            || relays().stream().anyMatch(via -> connects(node, via) && connects(via, target)));
  }

  private List<String> relays() {
    List<String> relays = new ArrayList<>();
    nodes.stream().filter(node -> cluster.network().host(node).isOn()).forEach(relays::add);
    cluster.members().stream().filter(this::runs).map(NodeName::value).forEach(relays::add);
    return relays;
  }

  private boolean runs(NodeName server) {
    return cluster.presence(server) == HostPresence.LISTENING;
  }

  private boolean connects(String from, String to) {
    return cluster.network().carries(new Cut.Flow(new Link(from, to, port), true, true));
  }
}
