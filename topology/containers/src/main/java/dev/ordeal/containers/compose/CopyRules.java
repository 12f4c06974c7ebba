package dev.ordeal.containers.compose;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.live.network.Endpoint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The nftables rules that redirect the connections between the members of a Compose copy through
 * Toxiproxy, without the members noticing. Each method returns a table for one network namespace.
 *
 * <p>Members may share several networks, while a link has one upstream address. So Toxiproxy's
 * namespace remembers in which network a link was last dialed, and puts the number of that network
 * into the DSCP field of its own SYN. The destination's namespace translates both addresses into
 * that network.
 */
record CopyRules(CopyAddresses addresses) {
  /** Before the engine's own rules, which serve names. */
  private static final int FIRST = -150;

  /** Stands for a network; no network of Compose has this name. */
  static final String LOOPBACK = "127.0.0.1";

  private static final int LAST = 150;
  private static final String SYN = "tcp flags & (syn | ack) == syn";

  /**
   * Sends every new connection of {@code source} to a peer through the peer's link, whether the
   * source uses the peer's name or its address.
   */
  String redirects(String source) {
    StringBuilder rules = new StringBuilder();
    for (Link link : addresses.links()) {
      if (link.source().equals(source)) {
        // In the same network: the source has chosen its own address already.
        for (String network : addresses.networksOf(link)) {
          rules.append(
              "    ip daddr %s tcp dport %d dnat to %s:%d\n"
                  .formatted(
                      addresses.in(network, link.destination()),
                      addresses.port(link),
                      addresses.ofToxiproxy().get(network),
                      addresses.listen(link).port()));
        }
      }
    }
    return table("ordeal_links", chain("nat", "output", FIRST, rules));
  }

  /**
   * Makes connections through links arrive at the ports and from the addresses that {@code
   * destination} expects, as its {@code pg_hba.conf} may name its peers.
   */
  String arrivals(String destination) {
    StringBuilder ports = new StringBuilder();
    StringBuilder sources = new StringBuilder();
    for (Link link : addresses.links()) {
      if (!link.destination().equals(destination)) {
        continue;
      }
      Endpoint arrival = addresses.upstream(link);
      List<String> networks = addresses.networksOf(link);
      for (String network : networks.reversed()) {
        String address = addresses.in(network, destination);
        String dialed =
            network.equals(networks.getFirst()) ? "" : "ip dscp " + number(network) + " ";
        ports.append(
            "    %sip daddr %s tcp dport %d dnat to %s:%d\n"
                .formatted(
                    dialed, arrival.address(), arrival.port(), address, addresses.port(link)));
        if (!link.source().equals(Link.CLIENTS)) {
          sources.append(snat(address, arrival.port(), addresses.in(network, link.source())));
        }
      }
    }
    return translation("ordeal_arrivals", FIRST, ports, sources);
  }

  /**
   * Lets this machine reach servers that listen in another network than that of the member's usual
   * address, directly and through the clients' links. A port on the loopback interface is opened to
   * all links, since a fault is checked by connecting through them.
   *
   * @param networks the network in which each of these ports listens, or {@link #LOOPBACK}
   */
  String listeners(String member, Map<Integer, String> networks) {
    String home = addresses.home(member);
    StringBuilder ports = new StringBuilder();
    StringBuilder sources = new StringBuilder();
    networks.forEach((port, network) -> {
      boolean isLocal = network.equals(LOOPBACK);
      String address = isLocal ? LOOPBACK : addresses.in(network, member);
      String dnat =
          "ip daddr %s tcp dport %%d dnat to %s:%d\n"
              .formatted(addresses.in(home, member), address, port);
      String machine = "ip saddr " + addresses.gateway(home) + " ";
      ports.append("    ").append(machine).append(dnat.formatted(port));
      if (!isLocal) {
        sources
            .append("    ")
            .append(machine)
            .append(snat(address, port, addresses.gateway(network)));
      }
      for (Link link : addresses.links()) {
        if ((isLocal || link.source().equals(Link.CLIENTS))
            && link.destination().equals(member)
            && addresses.port(link) == port) {
          int arrival = addresses.upstream(link).port();
          ports.append("    ").append(dnat.formatted(arrival));
          if (!isLocal) {
            sources.append(
                snat(address, arrival, addresses.ofToxiproxy().getOrDefault(network, "")));
          }
        }
      }
    });
    return translation("ordeal_listeners", FIRST - 1, ports, sources);
  }

  private static String snat(String destination, int dialedPort, String source) {
    return "    ip daddr %s meta l4proto tcp ct original proto-dst %d snat to %s\n"
        .formatted(destination, dialedPort, source);
  }

  private static String translation(
      String name, int priority, CharSequence ports, CharSequence sources) {
    return table(
        name, chain("nat", "prerouting", priority, ports) + chain("nat", "input", LAST, sources));
  }

  /**
   * Drops the datagrams that {@code member} would get on the ports of cut links, which carry only
   * TCP. If the cut isolates it, also drops its traffic with services that are no members. Empty if
   * there is nothing to drop.
   */
  Optional<String> datagramDrops(String table, String member, List<Cut.Flow> flows) {
    StringBuilder rules = new StringBuilder();
    for (Cut.Flow flow : flows) {
      Link link = flow.link();
      boolean gets = link.destination().equals(member);
      if (addresses.mayCarryDatagrams(link)
          && (gets ? flow.requests() : link.source().equals(member) && flow.answers())) {
        rules.append(
            "    ip saddr { %s } udp %s %d drop\n"
                .formatted(
                    String.join(
                        ", ",
                        addresses.ofMember(gets ? link.source() : link.destination()).values()),
                    gets ? "dport" : "sport",
                    addresses.port(link)));
      }
    }
    var partition = new Partition(addresses.links(), flows);
    String outgoing = partition.isolates(member, false) ? dropOtherServices("daddr") : "";
    rules.append(partition.isolates(member, true) ? dropOtherServices("saddr") : "");
    return rules.isEmpty() && outgoing.isEmpty()
        ? Optional.empty()
        : Optional.of(
            table(
                table,
                chain("filter", "input", FIRST, rules)
                    + chain("filter", "output", FIRST, outgoing)));
  }

  private String dropOtherServices(String field) {
    List<String> others = addresses.ofOtherServices();
    return others.isEmpty()
        ? ""
        : "    ip %s { %s } drop\n".formatted(field, String.join(", ", others));
  }

  /** Removes a table, if it is there. */
  static String removal(String table) {
    return "table ip %1$s {}\ndelete table ip %1$s\n".formatted(table);
  }

  /** For Toxiproxy: lets each link listen in all its networks although it has one address. */
  String linksInEveryNetwork() {
    StringBuilder rules = new StringBuilder();
    for (Link link : addresses.links()) {
      Endpoint endpoint = addresses.listen(link);
      for (String network : addresses.networksOf(link)) {
        String address = addresses.ofToxiproxy().getOrDefault(network, "");
        if (!address.equals(endpoint.address())) {
          rules.append(
              "    ip daddr %s tcp dport %d dnat to %s\n"
                  .formatted(address, endpoint.port(), endpoint));
        }
      }
    }
    return table("ordeal_links", chain("nat", "prerouting", FIRST, rules)) + dialedNetworks();
  }

  private String dialedNetworks() {
    String ports =
        addresses.links().stream()
            .filter(link -> addresses.networksOf(link).size() > 1)
            .map(link -> Integer.toString(addresses.listen(link).port()))
            .collect(Collectors.joining(", "));
    if (ports.isEmpty()) {
      return "";
    }
    StringBuilder sets = new StringBuilder();
    StringBuilder remember = new StringBuilder();
    StringBuilder tell = new StringBuilder();
    addresses
        .ofToxiproxy()
        .forEach((network, address) -> {
          int number = number(network);
          sets.append("  set dialed%d { type inet_service; flags dynamic; }\n".formatted(number));
          String dialed = "    ip daddr %s tcp dport { %s } %s".formatted(address, ports, SYN);
          for (String other : addresses.ofToxiproxy().keySet()) {
            remember.append(
                "%s %s @dialed%d { tcp dport }\n"
                    .formatted(dialed, other.equals(network) ? "add" : "delete", number(other)));
          }
          tell.append("    %s tcp dport @dialed%2$d ip dscp set %2$d\n".formatted(SYN, number));
        });
    return table(
        "ordeal_networks",
        sets
            + chain("filter", "prerouting", FIRST - 1, remember)
            + chain("filter", "output", FIRST, tell));
  }

  private int number(String network) {
    return addresses.ofToxiproxy().headMap(network).size() + 1;
  }

  /** Replaces the table as a whole, whatever was there. */
  private static String table(String name, String chains) {
    return removal(name) + "table ip %s {\n%s}\n".formatted(name, chains);
  }

  private static String chain(String type, String hook, int priority, CharSequence rules) {
    return "  chain at_%2$s {\n    type %1$s hook %2$s priority %3$d; policy accept;\n%4$s  }\n"
        .formatted(type, hook, priority, rules);
  }
}
