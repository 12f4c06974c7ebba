package dev.ordeal.environment.plan;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Lists the links of an environment, the same in containers and in simulation. */
public final class LinkList {
  private LinkList() {}

  /** Every link of {@code plan}, always in the same order. */
  public static List<Link> of(EnvironmentPlan plan) {
    List<NodeName> nodes = plan.nodes();
    List<NodeName> store = plan.store().members();
    StoreKind kind = plan.store().kind();
    Set<Link> links = new LinkedHashSet<>();
    for (NodeName node : nodes) {
      links.addAll(Link.between(node.value(), nodes, ServicePorts.OF_NODE));
      links.addAll(Link.between(node.value(), store, List.of(kind.clientPort())));
    }
    for (NodeName member : store) {
      links.addAll(Link.between(member.value(), store, kind.peerPorts()));
    }
    if (plan.offers(Capability.KNOWN_CONNECTIONS)) {
      kind.clientAgent().ifPresent(ports -> links.addAll(ofClientAgents(nodes, store, ports)));
    }
    links.addAll(plan.route().links(nodes));
    if (plan.nodePooler().isPresent()) {
      for (NodeName proxy : plan.proxyNames()) {
        Link.between(proxy.value(), nodes, List.of(ServicePorts.POSTGRESQL)).forEach(links::remove);
        links.addAll(Link.between(proxy.value(), nodes, List.of(ServicePorts.PROXY_PRIMARY)));
      }
    }
    if (plan.offers(Capability.VIRTUAL_ADDRESS)) {
      // A cut of these also drops the advertisements of keepalived.
      plan.proxyNames()
          .forEach(proxy ->
              links.addAll(
                  Link.between(
                      proxy.value(), plan.proxyNames(), List.of(ServicePorts.PROXY_STATISTICS))));
    }
    links.addAll(plan.route().writes(nodes));
    links.addAll(plan.route().reads(nodes));
    links.addAll(Link.between(Link.CLIENTS, nodes, List.of(ServicePorts.POSTGRESQL)));
    links.addAll(toListedPorts(plan));
    if (plan.frontPooler().isPresent()) {
      List<Integer> writes = List.of(ServicePorts.PROXY_PRIMARY);
      links.addAll(plan.writeLinks());
      links.addAll(Link.between(PoolerPlan.MEMBER.value(), plan.proxyNames(), writes));
      // The agents pause the pooler, and test its route.
      nodes.forEach(node -> links.addAll(Link.between(node.value(), plan.routeMembers(), writes)));
    }
    return PortPurposes.served(plan, links);
  }

  /** Client agents send requests to the members, and gossip with them and with each other. */
  private static List<Link> ofClientAgents(
      List<NodeName> nodes, List<NodeName> store, StoreKind.ClientAgent ports) {
    List<Integer> gossip = List.of(ports.gossipPort());
    List<Link> links = new ArrayList<>();
    for (NodeName node : nodes) {
      links.addAll(Link.between(node.value(), store, List.of(ports.requestPort())));
      links.addAll(Link.between(node.value(), store, gossip));
      links.addAll(Link.between(node.value(), nodes, gossip));
    }
    store.forEach(member -> links.addAll(Link.between(member.value(), nodes, gossip)));
    return links;
  }

  /**
   * Who connects to whom in a user's project is not declared, and no traffic may bypass a fault. So
   * there is a link for every port that the source could have a use for.
   */
  private static List<Link> toListedPorts(EnvironmentPlan plan) {
    List<Link> links = new ArrayList<>();
    for (NodeName source : plan.members()) {
      for (NodeName destination : plan.members()) {
        if (!source.equals(destination)) {
          plan.kind().ports(destination.value()).stream()
              .flatMap(ports -> ports.keySet().stream())
              .filter(port -> mayUse(plan, source, port))
              .forEach(port -> links.add(new Link(source.value(), destination.value(), port)));
        }
      }
    }
    return links;
  }

  private static boolean mayUse(EnvironmentPlan plan, NodeName source, int port) {
    // Any member may run a client agent, and agents and servers run the nodes' health checks.
    if (plan.store().kind().clientAgent().isPresent()) {
      return port != ServicePorts.PROXY_STATISTICS || plan.proxyNames().contains(source);
    }
    if (plan.store().members().contains(source)) {
      return PortPurposes.isOther(port);
    }
    // One proxy may check the health of another at its statistics page.
    return port == ServicePorts.PROXY_STATISTICS
        ? plan.proxyNames().contains(source)
        : plan.storeGateways().contains(source) || !plan.store().kind().peerPorts().contains(port);
  }
}
