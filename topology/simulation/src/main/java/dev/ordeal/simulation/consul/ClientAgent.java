package dev.ordeal.simulation.consul;

import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.network.OsProcess;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The Consul client agent of a node. It sends all requests to one server, and turns to the next
 * after any error or when gossip declares that server failed. A silent server causes no error.
 *
 * <p>Not simulated: a process of its own. It starts, freezes and ends with the node's HA agent, and
 * knows the servers at once.
 */
final class ClientAgent implements Gossip.Listener {
  private final SimulatedConsul cluster;
  private final OsProcess process;
  private final RpcHold hold;
  private final Map<NodeName, ServerConnection> connections = new HashMap<>();

  /** The servers that have not failed; the first is in use. */
  private final List<NodeName> servers;

  ClientAgent(SimulatedConsul cluster, OsProcess process, List<NodeName> servers) {
    this.cluster = cluster;
    this.process = process;
    this.hold = cluster.hold(process);
    this.servers = new ArrayList<>(servers);
    Collections.shuffle(this.servers, cluster.random());
  }

  @Override
  public void failed(NodeName server) {
    servers.remove(server);
  }

  @Override
  public void joined(NodeName server) {
    servers.add(server);
  }

  void call(Request request, Consumer<ConsulResponse> answer) {
    hold.repeat(request, reply -> attempt(request, reply), answer);
  }

  private void attempt(Request request, Consumer<ConsulResponse> answer) {
    if (servers.isEmpty()) {
      answer.accept(ConsulResponse.NO_SERVERS);
      return;
    }
    NodeName server = servers.getFirst();
    connections
        .computeIfAbsent(server, _ -> cluster.connection(process, server))
        .call(
            request,
            response -> {
              if (response instanceof ConsulResponse.Failed && servers.indexOf(server) == 0) {
                Collections.rotate(servers, -1);
              }
              answer.accept(response);
            });
  }
}
