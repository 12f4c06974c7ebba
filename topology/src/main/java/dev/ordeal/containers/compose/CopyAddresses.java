package dev.ordeal.containers.compose;

import dev.ordeal.containers.addresses.Addresses;
import dev.ordeal.containers.addresses.Endpoint;
import dev.ordeal.containers.addresses.Ipv4Range;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.LinkList;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.names.NodeName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import tools.jackson.databind.JsonNode;

/**
 * The addresses in a copy: every service and Toxiproxy have one in each of their networks, and each
 * link a port of Toxiproxy. The file's own addresses are kept.
 */
final class CopyAddresses implements Addresses {
  static final String DEFAULT_NETWORK = "default";

  /** The first port on which links listen; no service of Toxiproxy's container is near it. */
  private static final int FIRST_LINK = 30_001;

  private final ComposePlan compose;

  /** Addresses by network, by service. */
  private final Map<String, SortedMap<String, String>> services = new TreeMap<>();

  /** Toxiproxy's addresses by network. */
  private final SortedMap<String, String> toxiproxy = new TreeMap<>();

  private final Map<Link, Endpoint> links = new LinkedHashMap<>();
  private final Map<Map.Entry<NodeName, Integer>, SSLContext> tls = new ConcurrentHashMap<>();

  /**
   * @param model the project in Compose's normalized form
   * @param ranges by network of the file
   */
  CopyAddresses(EnvironmentPlan plan, JsonNode model, SortedMap<String, Ipv4Range> ranges) {
    this.compose = plan.compose().orElseThrow();
    ranges.forEach((network, range) -> assign(model.path("services"), network, range));
    for (Link link : LinkList.of(plan)) {
      sharedNetwork(link)
          .ifPresent(network ->
              links.put(
                  link,
                  new Endpoint(toxiproxy.getOrDefault(network, ""), FIRST_LINK + links.size())));
    }
  }

  private void assign(JsonNode model, String network, Ipv4Range range) {
    Set<String> taken = new TreeSet<>(Set.of(range.address(1)));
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
    return services.computeIfAbsent(service, _ -> new TreeMap<>());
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

  private Optional<String> sharedNetwork(Link link) {
    SortedMap<String, String> destination = of(member(link.destination()).service());
    if (link.source().equals(Link.CLIENTS)) {
      return destination.keySet().stream().findFirst();
    }
    Set<String> source = of(member(link.source()).service()).keySet();
    return destination.keySet().stream().filter(source::contains).findFirst();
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
    String service = member(name.value()).service();
    return of(service).values().stream()
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException(name + " is in no network"));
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
    String network = sharedNetwork(link).orElseThrow();
    String address = of(member(link.destination()).service()).getOrDefault(network, "");
    return new Endpoint(address, listen(link).port());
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

  /**
   * The nftables rules that send every new connection of {@code source} to a peer through the
   * peer's link, whether the source uses the peer's name or its address: a table for its network
   * namespace.
   */
  String redirects(String source) {
    StringBuilder rules = new StringBuilder();
    links.forEach((link, endpoint) -> {
      if (link.source().equals(source)) {
        ComposePlan.Member destination = member(link.destination());
        of(destination.service())
            .forEach((network, address) -> {
              if (of(member(source).service()).containsKey(network)) {
                // In the same network: the source has chosen its own address already.
                rules.append(
                    "    ip daddr %s tcp dport %d dnat to %s:%d\n"
                        .formatted(
                            address,
                            destination.ports().get(link.port()),
                            toxiproxy.get(network),
                            endpoint.port()));
              }
            });
      }
    });
    // Before the engine's own rules, which serve names.
    return table("ordeal_links", chain("output", -150, rules));
  }

  /**
   * The nftables rules that make connections through links arrive at the ports and from the
   * addresses that {@code destination} expects, as its {@code pg_hba.conf} may name its peers: a
   * table for its network namespace.
   */
  String arrivals(String destination) {
    StringBuilder ports = new StringBuilder();
    StringBuilder sources = new StringBuilder();
    for (Link link : links.keySet()) {
      if (link.destination().equals(destination)) {
        Endpoint arrival = upstream(link);
        ports.append(
            "    ip daddr %s tcp dport %d dnat to %s:%d\n"
                .formatted(
                    arrival.address(),
                    arrival.port(),
                    arrival.address(),
                    member(destination).ports().get(link.port())));
        if (!link.source().equals(Link.CLIENTS)) {
          sources.append(
              "    meta l4proto tcp ct original proto-dst %d snat to %s\n"
                  .formatted(
                      arrival.port(),
                      of(member(link.source()).service())
                          .getOrDefault(sharedNetwork(link).orElseThrow(), "")));
        }
      }
    }
    return table(
        "ordeal_arrivals", chain("prerouting", -150, ports) + chain("input", 150, sources));
  }

  /**
   * The nftables rules that let each link listen in every network although it has one address: a
   * table for Toxiproxy's network namespace.
   */
  String linksInEveryNetwork() {
    StringBuilder rules = new StringBuilder();
    links
        .values()
        .forEach(endpoint ->
            toxiproxy.values().stream()
                .filter(address -> !address.equals(endpoint.address()))
                .forEach(address ->
                    rules.append(
                        "    ip daddr %s tcp dport %d dnat to %s\n"
                            .formatted(address, endpoint.port(), endpoint))));
    return table("ordeal_links", chain("prerouting", -150, rules));
  }

  /** Replaces the table as a whole, whatever was there. */
  private static String table(String name, String chains) {
    return "table ip %1$s {}\ndelete table ip %1$s\ntable ip %1$s {\n%2$s}\n"
        .formatted(name, chains);
  }

  private static String chain(String hook, int priority, CharSequence rules) {
    return "  chain at_%1$s {\n    type nat hook %1$s priority %2$d; policy accept;\n%3$s  }\n"
        .formatted(hook, priority, rules);
  }
}
