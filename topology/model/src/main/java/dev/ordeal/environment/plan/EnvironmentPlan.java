package dev.ordeal.environment.plan;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.configuration.ImportedProxy;
import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * An environment as it is declared in {@code topology/environments/*.yaml}: the configuration, not
 * the running members.
 *
 * @param name the name of its file without the extension
 * @param nodes the PostgreSQL nodes, {@code node1} first
 * @param parameters PostgreSQL parameters beyond the defaults, as text
 * @param diskMegabytes the size of each data volume, so that {@code fill-disk} can fill it
 * @param skewableClocks whether the nodes run under libfaketime, which {@code skew} needs
 * @param kind where the members come from, with the settings that only this kind has
 * @param pooler of an environment that Ordeal builds itself
 */
public record EnvironmentPlan(
    String name,
    List<NodeName> nodes,
    Replication replication,
    StorePlan store,
    ClientRoute route,
    AgentPlan agent,
    SortedMap<String, String> parameters,
    int diskMegabytes,
    boolean skewableClocks,
    EnvironmentKind kind,
    Images images,
    ConnectionSecurity security,
    Optional<PoolerPlan> pooler,
    StoragePlan storage,
    Optional<VirtualAddressPlan> virtualAddress) {
  public EnvironmentPlan {
    nodes = List.copyOf(nodes);
    parameters = new TreeMap<>(parameters);
  }

  public boolean offers(Capability capability) {
    return kind.capabilities().offers(capability, this);
  }

  /** Whether the nodes archive their WAL with Ordeal's own command. */
  public boolean hasArchive() {
    return parameters.getOrDefault("archive_command", "").startsWith("wal-archive ");
  }

  /** Whether that command passes the WAL to pgBackRest. */
  public boolean usesPgBackRest() {
    return hasArchive() && parameters.getOrDefault("archive_command", "").endsWith(" pgbackrest");
  }

  /** The pooler that each node has. */
  public Optional<PoolerPlan> nodePooler() {
    return pooler.filter(each -> !each.isInFront());
  }

  /** The pooler between the clients that write and the proxy. */
  public Optional<PoolerPlan> frontPooler() {
    return pooler.filter(PoolerPlan::isInFront);
  }

  /** The proxies, and the pooler in front of them. */
  public List<NodeName> routeMembers() {
    return Stream.concat(
            route.members().stream(), frontPooler().stream().map(_ -> PoolerPlan.MEMBER))
        .toList();
  }

  /** Whether {@code wal_log_hints} is on, as both agents set it by default. */
  public boolean logsHints() {
    return !parameters.getOrDefault("wal_log_hints", "on").matches("(?i)off|false|no|0");
  }

  /** Whether {@code wal_level} allows logical decoding. */
  public boolean hasLogicalWal() {
    return "logical".equalsIgnoreCase(parameters.get("wal_level"));
  }

  /** The names of the route's proxies. */
  public List<NodeName> proxyNames() {
    return route.proxies().stream().map(ProxyPlan::name).toList();
  }

  /**
   * The nodes, then the members of the store, then those of the route, then the store's gateways.
   */
  public List<NodeName> members() {
    return Stream.of(nodes, store.members(), routeMembers(), storeGateways())
        .flatMap(List::stream)
        .toList();
  }

  /** The members that pass requests on to the store. */
  public List<NodeName> storeGateways() {
    return kind.storeGateways();
  }

  /** The member that a scenario means by {@code name}; see {@link StorePlan#meantBy}. */
  public String meantBy(String name) {
    return members().stream().anyMatch(member -> member.value().equals(name))
        ? name
        : store.meantBy(name);
  }

  /** The links on which clients can connect for writes, in order of preference. */
  public List<Link> writeLinks() {
    return frontPooler().isPresent()
        ? List.of(new Link(Link.CLIENTS, PoolerPlan.MEMBER.value(), ServicePorts.PROXY_PRIMARY))
        : PortPurposes.served(this, route.writes(nodes));
  }

  /** The links on which clients can connect for reads from replicas, in order of preference. */
  public List<Link> readLinks() {
    return PortPurposes.served(this, route.reads(nodes));
  }

  /** Whether clients can reach replicas; a user's own proxy may have no port for that. */
  public boolean takesReads() {
    return offers(Capability.READ_PORT);
  }

  /**
   * Whether reads are meant to reach the primary too: without a proxy, where the route says so, and
   * where clients connect for reads just as they do for writes.
   */
  public boolean readsIncludePrimary() {
    return switch (route) {
      case ClientRoute.Direct _ -> !offers(Capability.ROUTED_READS);
      case ClientRoute.Proxied proxied ->
          readsShareAPort()
              || proxied.proxies().stream()
                  .flatMap(proxy -> proxy.imported().stream())
                  .anyMatch(ImportedProxy::readsIncludePrimary);
      case ClientRoute.Hops hops ->
          hops.readsIncludePrimary()
              || (readsShareAPort()
                  && hops.forReads().database().equals(hops.forWrites().database()));
    };
  }

  private boolean readsShareAPort() {
    return readLinks().stream()
        .flatMap(link -> kind.ports(link.destination()).stream())
        .anyMatch(ports ->
            Objects.equals(
                ports.get(ServicePorts.PROXY_REPLICAS), ports.get(ServicePorts.PROXY_PRIMARY)));
  }

  /** The same plan as a copy of {@code file}. */
  EnvironmentPlan copyOf(ComposePlan file) {
    return with(store, route, agent, skewableClocks, file, images);
  }

  /** The same plan with clocks that {@code skew} can change. */
  public EnvironmentPlan withSkewableClocks() {
    return with(store, route, agent, true, kind, images);
  }

  /** The same plan for nodes whose agent may be replaced by one of {@code kinds}. */
  public EnvironmentPlan withAgentsReplaceableBy(Set<AgentPlan.Kind> kinds) {
    return withAgent(agent.replaceableBy(kinds));
  }

  EnvironmentPlan withAgent(AgentPlan other) {
    return with(store, route, other, skewableClocks, kind, images);
  }

  /** The same plan with another route for clients. */
  public EnvironmentPlan withRoute(ClientRoute other) {
    return with(store, other, agent, skewableClocks, kind, images);
  }

  /** The same plan with another store. */
  public EnvironmentPlan withStore(StorePlan other) {
    return with(other, route, agent, skewableClocks, kind, images);
  }

  /** The same plan with other images. */
  public EnvironmentPlan withImages(Images other) {
    return with(store, route, agent, skewableClocks, kind, other);
  }

  private EnvironmentPlan with(
      StorePlan store,
      ClientRoute route,
      AgentPlan agent,
      boolean skewableClocks,
      EnvironmentKind kind,
      Images images) {
    return new EnvironmentPlan(
        name,
        nodes,
        replication,
        store,
        route,
        agent,
        parameters,
        diskMegabytes,
        skewableClocks,
        kind,
        images,
        security,
        pooler,
        storage,
        virtualAddress);
  }
}
