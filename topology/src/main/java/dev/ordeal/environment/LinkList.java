package dev.ordeal.environment;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.names.NodeName;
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
    links.addAll(plan.route().links(nodes));
    links.addAll(plan.route().writes(nodes));
    links.addAll(plan.route().reads(nodes));
    links.addAll(Link.between(Link.CLIENTS, nodes, List.of(ServicePorts.POSTGRESQL)));
    return ServicePorts.served(plan, links);
  }
}
