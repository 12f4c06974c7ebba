package dev.ordeal.containers.addresses;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.LinkList;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.names.NodeName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The address of every member and of every (source, destination) pair that is linked. All ports of
 * one pair share one address, so that members use each other's names and the usual ports.
 */
public final class AddressPlan implements Addresses {
  private static final int TOXIPROXY = 2;
  private static final int VIRTUAL = 7;
  private static final int FIRST_OF_ROUTE = 10;
  private static final int FIRST_STORE_MEMBER = 20;
  private static final int FIRST_NODE = 40;

  private final Subnet subnet;
  private final List<Link> links;
  private final Map<String, String> members = new LinkedHashMap<>();
  private final Map<Pair, String> pairs = new LinkedHashMap<>();

  private final List<NodeName> nodes;
  private final Optional<SSLContext> tls;
  private final Optional<String> virtualAddress;

  private record Pair(String source, String destination) {}

  /**
   * @param tls for connections to all members
   */
  public AddressPlan(Subnet subnet, EnvironmentPlan plan, Optional<SSLContext> tls) {
    this.nodes = plan.nodes();
    this.tls = tls;
    this.subnet = subnet;
    this.virtualAddress = plan.virtualAddress().map(_ -> subnet.container(VIRTUAL));
    this.links = LinkList.of(plan);
    if (plan.routeMembers().size() > FIRST_STORE_MEMBER - FIRST_OF_ROUTE) {
      throw new IllegalArgumentException(
          "too many members on the route; at most "
              + (FIRST_STORE_MEMBER - FIRST_OF_ROUTE)
              + " are supported");
    }
    assign(plan.routeMembers(), FIRST_OF_ROUTE);
    assign(plan.store().members(), FIRST_STORE_MEMBER);
    assign(plan.nodes(), FIRST_NODE);
    for (Link link : links) {
      pairs.computeIfAbsent(pairOf(link), pair -> subnet.link(pairs.size() + 1));
    }
  }

  private void assign(List<NodeName> names, int first) {
    for (int i = 0; i < names.size(); i++) {
      members.put(names.get(i).value(), subnet.container(first + i));
    }
  }

  public Subnet subnet() {
    return subnet;
  }

  @Override
  public List<Link> links() {
    return links;
  }

  @Override
  public String toxiproxy() {
    return subnet.container(TOXIPROXY);
  }

  @Override
  public String of(NodeName member) {
    return of(member.value());
  }

  @Override
  public Endpoint of(NodeName member, int purpose) {
    return new Endpoint(of(member), port(member, purpose));
  }

  /** Members use the ports of their purposes, except for a pooler in a node. */
  private int port(NodeName member, int purpose) {
    return purpose == ServicePorts.PROXY_PRIMARY && nodes.contains(member)
        ? ServicePorts.POOLER
        : purpose;
  }

  @Override
  public Optional<SSLContext> tls(NodeName member, int purpose) {
    return tls;
  }

  private String of(String member) {
    String address = members.get(member);
    if (address == null) {
      throw new IllegalArgumentException("no member '" + member + "' in this environment");
    }
    return address;
  }

  @Override
  public Optional<String> memberAt(String address) {
    return members.entrySet().stream()
        .filter(entry -> entry.getValue().equals(address))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** The address is the one that {@code link}'s source connects to. */
  @Override
  public Endpoint listen(Link link) {
    String address = pairs.get(pairOf(link));
    if (address == null || !links.contains(link)) {
      throw new IllegalArgumentException("no " + link + " in this environment");
    }
    return new Endpoint(address, upstream(link).port());
  }

  /** The entries of {@code source}'s hosts file: each peer's name and the address of its link. */
  public Map<String, String> hostsOf(NodeName source) {
    Map<String, String> hosts = new LinkedHashMap<>();
    pairs.forEach((pair, address) -> {
      if (pair.source().equals(source.value())) {
        hosts.put(pair.destination(), address);
      }
    });
    return hosts;
  }

  private static Pair pairOf(Link link) {
    return new Pair(link.source(), link.destination());
  }

  @Override
  public Optional<String> virtualAddress() {
    return virtualAddress;
  }
}
