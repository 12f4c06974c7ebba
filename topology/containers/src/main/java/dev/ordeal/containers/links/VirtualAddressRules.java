package dev.ordeal.containers.links;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.VirtualAddressPlan;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.names.NodeName;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The nftables rules in the network namespace of a member that can hold the virtual address.
 *
 * <p>Clients and members find the holder by ARP. Its kernel sends each connection on through the
 * link from its source, so that faults on links apply to it.
 */
record VirtualAddressRules(EnvironmentPlan plan, Addresses addresses, NodeName member) {
  private static final int VRRP = 112;

  /**
   * One line that replaces all earlier rules.
   *
   * @param dropped the flows of all cuts by silence
   */
  String script(List<Cut.Flow> dropped, boolean isDown) {
    String address = addresses.virtualAddress().orElseThrow();
    String unheard =
        VirtualAddressPlan.candidates(plan).stream()
            .filter(peer -> isCut(peer.value(), member.value(), dropped))
            .map(peer ->
                "ip saddr { %s } ip protocol %d drop;"
                    .formatted(String.join(", ", addresses.upstreams(peer)), VRRP))
            .collect(Collectors.joining(" "));
    return table(
            "ip",
            chain(
                    "filter",
                    "prerouting",
                    -300,
                    "ip daddr %s %s drop; %s"
                        .formatted(address, isDown ? "" : "fib daddr type != local", unheard))
                + chain("filter", "output", 0, isDown ? "ip protocol " + VRRP + " drop;" : "")
                + chain("nat", "prerouting", -160, redirects(address))
                + chain(
                    "nat",
                    "postrouting",
                    90,
                    "ct status dnat ct original ip daddr " + address + " masquerade;"))
        + table(
            "arp",
            chain(
                "filter",
                "output",
                0,
                isDown || isCut(member.value(), Link.CLIENTS, dropped)
                    ? "arp saddr ip " + address + " drop;"
                    : ""));
  }

  private String redirects(String address) {
    String members =
        plan.members().stream()
            .flatMap(each -> addresses.upstreams(each).stream())
            .collect(Collectors.joining(", "));
    return addresses.links().stream()
        .filter(link -> link.destination().equals(member.value()))
        .map(link ->
            "ip daddr %s ip saddr %s tcp dport %d tcp flags & (syn | ack) == syn dnat to %s;"
                .formatted(
                    address,
                    link.source().equals(Link.CLIENTS)
                        ? "!= { " + members + " }"
                        : "{ "
                            + String.join(", ", addresses.upstreams(new NodeName(link.source())))
                            + " }",
                    addresses.of(member, link.port()).port(),
                    addresses.listen(link)))
        .collect(Collectors.joining(" "));
  }

  /**
   * Whether no link carries data in this direction; a cut of single services leaves VRRP and ARP
   * alone.
   */
  private boolean isCut(String from, String to, List<Cut.Flow> dropped) {
    List<Link> between =
        addresses.links().stream()
            .filter(
                link -> List.of(from, to).containsAll(List.of(link.source(), link.destination())))
            .toList();
    return !between.isEmpty()
        && between.stream()
            .allMatch(link ->
                dropped.stream()
                    .anyMatch(flow ->
                        flow.link().equals(link)
                            && (link.source().equals(from) ? flow.requests() : flow.answers())));
  }

  private static String table(String family, String chains) {
    return "table %1$s ordeal_address {}; delete table %1$s ordeal_address; table %1$s ordeal_address { %2$s}; "
        .formatted(family, chains);
  }

  private static String chain(String type, String hook, int priority, String rules) {
    return "chain %1$s_%2$s { type %1$s hook %2$s priority %3$d; %4$s }; "
        .formatted(type, hook, priority, rules);
  }
}
