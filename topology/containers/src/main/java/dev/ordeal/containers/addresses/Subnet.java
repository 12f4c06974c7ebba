package dev.ordeal.containers.addresses;

import java.util.List;

/**
 * The /22 network of one environment. Its first /24 holds the containers, its second the addresses
 * of the links, which all belong to the Toxiproxy container.
 */
public record Subnet(Ipv4Range range) {
  /** The subnets that environments may have: 198.18.64.0/18 in pieces of /22, lowest first. */
  public static List<Subnet> all() {
    return Ipv4Range.parse("198.18.64.0/18")
        .block()
        .setPrefixLength(22, false)
        .prefixBlockStream()
        .map(block -> new Subnet(new Ipv4Range(block)))
        .toList();
  }

  public String cidr() {
    return range().toString();
  }

  /** The range that is routed to the Toxiproxy container. */
  public String linkRange() {
    return range.address(256) + "/24";
  }

  public String gateway() {
    return container(1);
  }

  /** The address of a container, {@code host} from 1 to 254. */
  public String container(int host) {
    return range().address(checked(host));
  }

  /** The address of a link, {@code number} from 1 to 254. */
  public String link(int number) {
    return range().address(256 + checked(number));
  }

  /**
   * Whether any address is in both this and {@code cidr}.
   *
   * @param cidr an IPv4 network in CIDR notation
   */
  public boolean overlaps(String cidr) {
    return range().overlaps(Ipv4Range.parse(cidr));
  }

  private static int checked(int host) {
    if (host < 1 || host > 254) {
      throw new IllegalArgumentException("no such host in a /24: " + host);
    }
    return host;
  }
}
