package dev.ordeal.environment.plan;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.names.NodeName;
import java.util.ArrayList;
import java.util.List;

/** How clients reach the PostgreSQL nodes: the members in between, and the links they use. */
public sealed interface ClientRoute {
  /** A route through any one of {@code proxies}, or directly to the nodes if there is none. */
  static ClientRoute through(List<ProxyPlan> proxies) {
    return proxies.isEmpty() ? new Direct() : new Proxied(proxies);
  }

  /** The HAProxy instances on the route. */
  List<ProxyPlan> proxies();

  /** Every member that the route adds to the environment. */
  default List<NodeName> members() {
    return proxies().stream().map(ProxyPlan::name).toList();
  }

  /** The links from these members to the next hop, including those of health checks. */
  List<Link> links(List<NodeName> nodes);

  /** The links on which clients can connect for writes, in order of preference. */
  List<Link> writes(List<NodeName> nodes);

  /** The links on which clients can connect for reads from replicas, in order of preference. */
  List<Link> reads(List<NodeName> nodes);

  private static List<Link> fromClients(List<NodeName> members, int port) {
    return Link.between(Link.CLIENTS, members, List.of(port));
  }

  /** No proxy: clients connect to the nodes themselves. */
  record Direct() implements ClientRoute {
    @Override
    public List<ProxyPlan> proxies() {
      return List.of();
    }

    @Override
    public List<Link> links(List<NodeName> nodes) {
      return List.of();
    }

    @Override
    public List<Link> writes(List<NodeName> nodes) {
      return fromClients(nodes, ServicePorts.POSTGRESQL);
    }

    @Override
    public List<Link> reads(List<NodeName> nodes) {
      return writes(nodes);
    }
  }

  /** Independent proxies, each of which checks and reaches every node. */
  record Proxied(List<ProxyPlan> proxies) implements ClientRoute {
    public Proxied {
      proxies = List.copyOf(proxies);
    }

    @Override
    public List<Link> links(List<NodeName> nodes) {
      List<Link> links = new ArrayList<>();
      for (NodeName proxy : members()) {
        links.addAll(Link.between(proxy.value(), nodes, ServicePorts.OF_NODE));
      }
      return links;
    }

    @Override
    public List<Link> writes(List<NodeName> nodes) {
      return fromClients(members(), ServicePorts.PROXY_PRIMARY);
    }

    @Override
    public List<Link> reads(List<NodeName> nodes) {
      return fromClients(members(), ServicePorts.PROXY_REPLICAS);
    }
  }
}
