package dev.ordeal.containers.compose;

import dev.ordeal.containers.addresses.Ipv4Range;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.compose.Dependencies;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.LinkList;
import dev.ordeal.environment.plan.PortPurposes;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.plan.VirtualAddressPlan;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.names.NodeName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import tools.jackson.databind.JsonNode;

/**
 * The addresses in a Compose copy: every service and Toxiproxy have one in each of their networks,
 * and each link a port of Toxiproxy. The file's own addresses are kept.
 */
final class CopyAddresses implements Addresses {
  static final String DEFAULT_NETWORK = "default";

  /** The first port on which links listen; no service of Toxiproxy's container is near it. */
  private static final int FIRST_LINK = 30_001;

  private final EnvironmentPlan plan;
  private final ComposePlan compose;
  private final Dependencies dependencies;
  private final SortedMap<String, Ipv4Range> ranges;

  /** Addresses by network, by service. */
  private final Map<String, SortedMap<String, String>> services = new ConcurrentHashMap<>();

  /** Toxiproxy's addresses by network. */
  private final SortedMap<String, String> toxiproxy = new TreeMap<>();

  private final Map<Link, Endpoint> links = new LinkedHashMap<>();
  private final Map<Map.Entry<NodeName, Integer>, SSLContext> tls = new ConcurrentHashMap<>();

  /**
   * @param model the project in Compose's normalized form
   * @param ranges by network of the file
   */
  CopyAddresses(EnvironmentPlan plan, JsonNode model, SortedMap<String, Ipv4Range> ranges) {
    this.plan = plan;
    this.compose = ComposePlan.of(plan);
    this.dependencies = new Dependencies(model);
    this.ranges = ranges;
    ranges.forEach((network, range) -> assign(model.path("services"), network, range));
    virtualAddress().ifPresent(this::requireInCopy);
    for (Link link : LinkList.of(plan)) {
      networksOf(link).stream()
          .findFirst()
          .ifPresent(network ->
              links.put(
                  link,
                  new Endpoint(toxiproxy.getOrDefault(network, ""), FIRST_LINK + links.size())));
    }
  }

  private void assign(JsonNode model, String network, Ipv4Range range) {
    Set<String> taken = new TreeSet<>(Set.of(range.address(1)));
    virtualAddress().ifPresent(taken::add);
    List<String> without = new ArrayList<>();
    model
        .properties()
        .forEach(service -> {
          if (networksOf(service.getValue()).contains(network)) {
            String fixed = fixedAddress(service.getValue(), network);
            if (fixed.isEmpty()) {
              without.add(service.getKey());
            } else {
              taken.add(fixed);
              of(service.getKey()).put(network, fixed);
            }
          }
        });
    int host = 2;
    for (; taken.contains(range.address(host)); host++) {}
    toxiproxy.put(network, range.address(host));
    for (String service : without) {
      do {
        host++;
      } while (taken.contains(range.address(host)));
      of(service).put(network, range.address(host));
    }
  }

  private SortedMap<String, String> of(String service) {
    return services.computeIfAbsent(dependencies.networkOf(service), _ -> new TreeMap<>());
  }

  /** The networks that a service joins. */
  static List<String> networksOf(JsonNode service) {
    if (service.has("network_mode")) {
      return List.of();
    }
    JsonNode networks = service.path("networks");
    return networks.isEmpty()
        ? List.of(DEFAULT_NETWORK)
        : List.copyOf(new TreeSet<>(networks.propertyNames()));
  }

  /** The address that the file gives the service; empty if it gives none. */
  static String fixedAddress(JsonNode service, String network) {
    return service.path("networks").path(network).path("ipv4_address").asString("");
  }

  /** The networks in which a link can be dialed; its own addresses are in the first. */
  List<String> networksOf(Link link) {
    Set<String> destination = ofMember(link.destination()).keySet();
    if (link.source().equals(Link.CLIENTS)) {
      return destination.isEmpty() ? List.of() : List.of(home(link.destination()));
    }
    return destination.stream().filter(ofMember(link.source())::containsKey).toList();
  }

  /**
   * The network in which this machine connects to a member: that with the most proxies, and then
   * nodes. Its server most likely listens there, and admits connections from there.
   */
  String home(String member) {
    Comparator<String> byProxies =
        Comparator.comparingLong(network -> count(plan.route().members(), network));
    return ofMember(member).keySet().stream()
        .max(byProxies.thenComparingLong(network -> count(plan.nodes(), network)))
        .orElseThrow(() -> new IllegalArgumentException(member + " is in no network"));
  }

  private long count(List<NodeName> members, String network) {
    return members.stream().filter(each -> ofMember(each.value()).containsKey(network)).count();
  }

  /** Consul uses UDP too, on its ports for gossip and DNS. */
  boolean mayCarryDatagrams(Link link) {
    StoreKind kind = plan.store().kind();
    return kind == StoreKind.CONSUL
        && !link.source().equals(Link.CLIENTS)
        && (link.port() == kind.peerPorts().getLast() || PortPurposes.isOther(link.port()));
  }

  /**
   * The port of a member that sensors need although it may listen on the loopback interface alone,
   * as Consul's HTTP API does by default.
   */
  Optional<Integer> mayListenLocally(String member) {
    StoreKind kind = plan.store().kind();
    return Optional.ofNullable(member(member).ports().get(kind.clientPort()))
        .filter(_ -> kind == StoreKind.CONSUL);
  }

  /** The addresses of the services that share no member's network namespace. */
  List<String> ofOtherServices() {
    Set<String> all = new TreeSet<>();
    services.values().forEach(each -> all.addAll(each.values()));
    members().forEach(member -> all.removeAll(ofMember(member).values()));
    return List.copyOf(all);
  }

  /** The names of all members. */
  List<String> members() {
    return List.copyOf(compose.members().keySet());
  }

  /** A member's address in each of its networks. */
  SortedMap<String, String> ofMember(String member) {
    return of(member(member).service());
  }

  /** A member's address in one of its networks. */
  String in(String network, String member) {
    return ofMember(member).getOrDefault(network, "");
  }

  /** The address of this machine in a network. */
  String gateway(String network) {
    return Objects.requireNonNull(ranges.get(network)).address(1);
  }

  /** The port on which the destination of a link listens. */
  int port(Link link) {
    return of(new NodeName(link.destination()), link.port()).port();
  }

  /**
   * The service behind a member.
   *
   * @throws IllegalArgumentException when there is no such member
   */
  ComposePlan.Member member(String name) {
    ComposePlan.Member member = compose.members().get(name);
    if (member == null) {
      throw new IllegalArgumentException("no member '" + name + "' in this environment");
    }
    return member;
  }

  /** A service's address in each of its networks. */
  SortedMap<String, String> ofService(String service) {
    return of(service);
  }

  /** Toxiproxy's address in each network. */
  SortedMap<String, String> ofToxiproxy() {
    return toxiproxy;
  }

  @Override
  public List<Link> links() {
    return List.copyOf(links.keySet());
  }

  @Override
  public String toxiproxy() {
    return toxiproxy.values().iterator().next();
  }

  @Override
  public String of(NodeName name) {
    return in(home(name.value()), name.value());
  }

  @Override
  public Endpoint of(NodeName name, int purpose) {
    Integer port = member(name.value()).ports().get(purpose);
    if (port == null) {
      throw new IllegalArgumentException(
          name + " has no port for the service that normally uses port " + purpose);
    }
    return new Endpoint(of(name), port);
  }

  /** Records that a member serves a purpose only with TLS. */
  void requireTls(NodeName member, int purpose, SSLContext context) {
    tls.put(Map.entry(member, purpose), context);
  }

  @Override
  public Optional<SSLContext> tls(NodeName member, int purpose) {
    return Optional.ofNullable(tls.get(Map.entry(member, purpose)));
  }

  @Override
  public Endpoint listen(Link link) {
    Endpoint endpoint = links.get(link);
    if (endpoint == null) {
      throw new IllegalArgumentException("no " + link + " in this environment");
    }
    return endpoint;
  }

  /** A port of the link's own, so that its destination can tell where the connection is from. */
  @Override
  public Endpoint upstream(Link link) {
    int port = listen(link).port();
    return new Endpoint(in(networksOf(link).getFirst(), link.destination()), port);
  }

  @Override
  public List<String> upstreams(NodeName name) {
    return List.copyOf(of(member(name.value()).service()).values());
  }

  @Override
  public Optional<String> memberAt(String address) {
    return compose.members().entrySet().stream()
        .filter(member -> of(member.getValue().service()).containsValue(address))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  @Override
  public Optional<String> virtualAddress() {
    return plan.virtualAddress().flatMap(VirtualAddressPlan::address);
  }

  /** Otherwise the clients would connect to this machine, or to the user's real cluster. */
  private void requireInCopy(String address) {
    if (ranges.values().stream()
        .noneMatch(range ->
            range.overlaps(Ipv4Range.parse(address)) && !range.address(1).equals(address))) {
      throw new UnsupportedProject(
          "the virtual address %s is not in a network of the copy; give its network a `subnet` in the Compose file, and stop whatever uses that subnet"
              .formatted(address));
    }
  }
}
