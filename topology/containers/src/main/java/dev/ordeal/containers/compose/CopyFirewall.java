package dev.ordeal.containers.compose;

import dev.ordeal.containers.addresses.Ipv4Range;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Keeps the services of a copy from opening connections to anything but each other. An internal
 * network is not enough: its gateway is this machine, with every port that the user's own services
 * publish.
 *
 * <p>The rules on the engine's bridges are beyond the reach of a service with {@code NET_ADMIN} or
 * raw sockets. Those in each namespace also hold while the containers of a killed run are removed,
 * which happens in any order.
 */
final class CopyFirewall {
  /**
   * Of TCP only the first packet is judged, so that the filter changes nothing in connections from
   * this machine. Multicast, which VRRP needs, does not leave its network.
   */
  private static final String TABLE =
      """
      table inet ordeal_firewall {}
      delete table inet ordeal_firewall
      table inet ordeal_firewall {
        chain out {
          type filter hook output priority 0; policy drop;
          oif lo accept
          tcp flags & (syn | ack) != syn accept
          ip daddr { %s } ip daddr != { %s } accept
          ip daddr 224.0.0.0/4 accept
          ct direction reply accept
        }
      }
      """;

  /**
   * The table belongs to the {@code nft} process, so the kernel removes it with the container,
   * however that ends, and a reload of the host's firewall leaves it alone.
   */
  private static final String ON_BRIDGES =
      """
      set -e
      table="inet $1" input= forward=
      for gateway in "${@:2}"; do
        bridge=$(ip -oneline address show to "$gateway" | cut -d ' ' -f 2)
        [ -n "$bridge" ] || { echo "no interface has the address $gateway" >&2; exit 1; }
        input+="iif \\"$bridge\\" jump answers; "
        forward+="iif \\"$bridge\\" oif != \\"$bridge\\" drop; "
      done
      rules="table $table { flags owner;\
       chain answers { tcp flags & (syn | ack) != syn accept; icmp type destination-unreachable accept; drop; };\
       chain input { type filter hook input priority 0; $input};\
       chain forward { type filter hook forward priority 0; $forward}; }"
      nft --check "$rules"
      (echo "$rules"; exec sleep infinity) 2>/dev/null | nft --interactive >/dev/null 2>&1 &
      timeout 20 sh -c "until nft list table $table 2>/dev/null; do sleep 0.05; done"
      """;

  private CopyFirewall() {}

  /**
   * A table for each network namespace of the copy.
   *
   * @param networks all networks of the copy; the first address of each is its gateway
   */
  static String table(Collection<Ipv4Range> networks) {
    return TABLE.formatted(
        joined(networks, Ipv4Range::toString), joined(networks, range -> range.address(1)));
  }

  /** A command for a container on the engine's host network, which filters the copy's bridges. */
  static String[] onBridges(String id, Collection<Ipv4Range> networks) {
    var command = new ArrayList<>(List.of("bash", "-c", ON_BRIDGES, "firewall", id));
    networks.forEach(range -> command.add(range.address(1)));
    return command.toArray(String[]::new);
  }

  private static String joined(Collection<Ipv4Range> networks, Function<Ipv4Range, String> text) {
    return networks.stream().map(text).collect(Collectors.joining(", "));
  }
}
