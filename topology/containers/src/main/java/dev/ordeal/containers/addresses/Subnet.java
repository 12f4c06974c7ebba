package dev.ordeal.containers.addresses;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The /22 network of one environment. Its first /24 holds the containers, its second the addresses
 * of the links, which all belong to the Toxiproxy container.
 *
 * @param first the first address, as a number; a multiple of 1024
 */
public record Subnet(int first) {
  private static final int BASE = 198 << 24 | 18 << 16 | 64 << 8;

  /** The subnets that environments may have: 198.18.64.0/18 in pieces of /22, lowest first. */
  public static List<Subnet> all() {
    return IntStream.range(0, 16).mapToObj(index -> new Subnet(BASE + index * 1024)).toList();
  }

  public Ipv4Range range() {
    return new Ipv4Range(first, 22);
  }

  public String cidr() {
    return range().toString();
  }

  /** The range that is routed to the Toxiproxy container. */
  public String linkRange() {
    return new Ipv4Range(first + 256, 24).toString();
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
