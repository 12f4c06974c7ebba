package dev.ordeal.live.existing;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.names.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;

/**
 * The addresses of the members of a cluster that already runs. No traffic passes Ordeal, so links
 * only name what a cut means.
 *
 * @param areOwn whether each is known to be that of its member alone, as the address of a pod is
 */
record MemberAddresses(
    ExistingPlan plan, List<Link> links, boolean areOwn, Map<NodeName, MemberEndpoints> moved)
    implements Addresses {
  MemberAddresses(ExistingPlan plan, List<Link> links) {
    this(plan, links, false);
  }

  MemberAddresses(ExistingPlan plan, List<Link> links, boolean areOwn) {
    this(plan, links, areOwn, new ConcurrentHashMap<>());
  }

  /** Where it is now. */
  MemberEndpoints member(NodeName node) {
    return moved.getOrDefault(node, plan.member(node));
  }

  /**
   * Follows members that Patroni lists at a new address, as after the restart of a pod. A member
   * moves only if its agent answers there and not at the old one, which a user may have translated.
   *
   * @return those that have moved
   */
  List<NodeName> follow(List<NodeName> nodes) {
    List<NodeName> silent = nodes.stream().filter(node -> !answers(member(node))).toList();
    if (silent.isEmpty()) {
      return List.of();
    }
    Map<String, MemberEndpoints> listed;
    try {
      listed =
          nodes.stream()
              .filter(node -> !silent.contains(node))
              .flatMap(node -> member(node).restApi().stream())
              .findFirst()
              .map(url -> ClusterDescription.members(new PatroniApi(url)))
              .orElseGet(TreeMap::new);
    } catch (UnsupportedProject unknown) {
      return List.of();
    }
    List<NodeName> found = new ArrayList<>();
    for (NodeName node : silent) {
      MemberEndpoints now = listed.get(node.value());
      if (now != null && !now.equals(member(node)) && answers(now)) {
        moved.put(node, now);
        found.add(node);
      }
    }
    return found;
  }

  private static boolean answers(MemberEndpoints member) {
    try {
      member.restApi().ifPresent(url -> new PatroniApi(url).get("/patroni", "patroni"));
      return true;
    } catch (UnsupportedProject silent) {
      return false;
    }
  }

  @Override
  public String of(NodeName member) {
    return of(member, ServicePorts.POSTGRESQL).address();
  }

  @Override
  public Endpoint of(NodeName member, int purpose) {
    return Endpoint.parse(
        purpose == ServicePorts.REST
            ? member(member).restApi().orElseThrow().replaceFirst(".*//", "")
            : member(member).postgresql());
  }

  @Override
  public Optional<SSLContext> tls(NodeName member, int purpose) {
    return member(member)
        .restApi()
        .filter(url -> purpose == ServicePorts.REST)
        .flatMap(PatroniApi::tls);
  }

  @Override
  public boolean verifiesHosts() {
    return PatroniApi.verifiesHosts();
  }

  /**
   * The address of a host may be virtual or translated, so those are told apart by their start
   * times.
   */
  @Override
  public Optional<String> memberAt(String address) {
    List<String> found =
        plan.members().keySet().stream()
            .filter(name ->
                areOwn && !address.startsWith("127.") && of(new NodeName(name)).equals(address))
            .toList();
    return found.stream().filter(_ -> found.size() == 1).findFirst();
  }

  @Override
  public String toxiproxy() {
    throw new UnsupportedOperationException("a cluster that already runs has no Toxiproxy");
  }

  @Override
  public Endpoint listen(Link link) {
    return upstream(link);
  }
}
