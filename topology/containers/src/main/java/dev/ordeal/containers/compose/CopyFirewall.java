package dev.ordeal.containers.compose;

import dev.ordeal.containers.addresses.Ipv4Range;
import java.util.Collection;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Keeps the services of a copy from opening connections to anything but each other. An internal
 * network is not enough: its gateway is this machine, with every port that the user's own services
 * publish.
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

  private static String joined(Collection<Ipv4Range> networks, Function<Ipv4Range, String> text) {
    return networks.stream().map(text).collect(Collectors.joining(", "));
  }
}
