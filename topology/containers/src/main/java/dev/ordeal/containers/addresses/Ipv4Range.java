package dev.ordeal.containers.addresses;

import inet.ipaddr.IPAddressString;
import inet.ipaddr.ipv4.IPv4Address;

/** An IPv4 network of any size. */
public record Ipv4Range(IPv4Address block) {
  public Ipv4Range {
    block = block.toPrefixBlock();
  }

  /**
   * @param cidr such as {@code 172.28.0.0/16}, or a single address
   * @throws IllegalArgumentException when it is no IPv4 network
   */
  public static Ipv4Range parse(String cidr) {
    if (!(new IPAddressString(cidr).getAddress() instanceof IPv4Address address)) {
      throw new IllegalArgumentException("no IPv4 network: " + cidr);
    }
    return new Ipv4Range(address);
  }

  /** The address {@code host} places after the first; 1 is the first that a host can have. */
  public String address(int host) {
    if (host < 1 || host >= block.getCount().longValue() - 1) {
      throw new IllegalArgumentException(this + " has no address " + host);
    }
    return block.withoutPrefixLength().getLower().increment(host).toCanonicalString();
  }

  public boolean overlaps(Ipv4Range other) {
    return block.overlaps(other.block);
  }

  @Override
  public String toString() {
    return block.toCanonicalString();
  }
}
