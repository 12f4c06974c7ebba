package dev.ordeal.environment.plan;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.names.NodeName;
import java.util.List;
import java.util.Optional;

/** How clients reach the PostgreSQL nodes: the members in between, and the links they use. */
public sealed interface ClientRoute {
  /** A route through any one of {@code proxies}, or directly to the nodes if there is none. */
  static ClientRoute through(List<ProxyPlan> proxies) {
    return proxies.isEmpty() ? new Direct() : new Proxied(proxies);
  }

  /**
   * The members between clients and nodes. In a copy they may be any proxy or connection pooler, of
   * which only the name is certain.
   */
  List<ProxyPlan> proxies();

  /** Every member that the route adds to the environment. */
  default List<NodeName> members() {
    return proxies().stream().map(ProxyPlan::name).toList();
  }

  /** What {@code proxy} means in a scenario: the member of that name, or else all of them. */
  default List<NodeName> calledProxy() {
    var named = new NodeName("proxy");
    return members().contains(named) ? List.of(named) : members();
  }

  /** The links from these members to the nodes, including those of health checks. */
  default List<Link> links(List<NodeName> nodes) {
    return members().stream()
        .flatMap(proxy -> Link.between(proxy.value(), nodes, ServicePorts.OF_NODE).stream())
        .toList();
  }

  /** The links on which clients can connect for writes, in order of preference. */
  List<Link> writes(List<NodeName> nodes);

  /** The links on which clients can connect for reads from replicas, in order of preference. */
  List<Link> reads(List<NodeName> nodes);

  /** How the route spreads reads over the replicas; empty if that is unknown. */
  Optional<ProxyPlan.Balance> balance();

  private static List<Link> fromClients(List<NodeName> members, int port) {
    return Link.between(Link.CLIENTS, members, List.of(port));
  }

  /**
   * No proxy: clients have the list of the nodes, and find the primary or a replica themselves.
   *
   * @param pooled whether they connect to a pooler in each node's container, at its port for writes
   */
  record Direct(boolean pooled) implements ClientRoute {
    public Direct() {
      this(false);
    }

    @Override
    public Optional<ProxyPlan.Balance> balance() {
      return Optional.empty();
    }

    @Override
    public List<ProxyPlan> proxies() {
      return List.of();
    }

    @Override
    public List<Link> writes(List<NodeName> nodes) {
      return fromClients(nodes, pooled ? ServicePorts.PROXY_PRIMARY : ServicePorts.POSTGRESQL);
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
    public Optional<ProxyPlan.Balance> balance() {
      return proxies.stream().findFirst().map(ProxyPlan::balance);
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

  /** Proxies and poolers in any arrangement, of which only the entries for clients are declared. */
  record Hops(
      List<ProxyPlan> proxies,
      Entries forWrites,
      Entries forReads,
      boolean readsIncludePrimary,
      Optional<ProxyPlan.Balance> balance)
      implements ClientRoute {
    public Hops {
      proxies = List.copyOf(proxies);
    }

    @Override
    public List<Link> writes(List<NodeName> nodes) {
      return fromClients(forWrites.members(), ServicePorts.PROXY_PRIMARY);
    }

    @Override
    public List<Link> reads(List<NodeName> nodes) {
      return fromClients(forReads.members(), ServicePorts.PROXY_REPLICAS);
    }
  }

  /**
   * Where clients enter a route.
   *
   * @param members proxies, or nodes whose containers run one, in order of preference
   * @param database the name under which a pooler offers the workload's database, if it has another
   */
  record Entries(List<NodeName> members, Optional<String> database) {
    public Entries {
      members = List.copyOf(members);
    }
  }
}
