package dev.ordeal.containers.addresses;

/**
 * An IPv4 network of any size.
 *
 * @param first its first address, as a number
 * @param bits the length of its prefix, 0 to 32
 */
public record Ipv4Range(int first, int bits) {
  /**
   * @param cidr such as {@code 172.28.0.0/16}
   * @throws IllegalArgumentException when it is no IPv4 network
   */
  public static Ipv4Range parse(String cidr) {
    int slash = cidr.indexOf('/');
    String[] parts = (slash < 0 ? cidr : cidr.substring(0, slash)).split("\\.", -1);
    int bits = slash < 0 ? 32 : Integer.parseInt(cidr.substring(slash + 1));
    if (parts.length != 4 || bits < 0 || bits > 32) {
      throw new IllegalArgumentException("no IPv4 network: " + cidr);
    }
    int number = 0;
    for (String part : parts) {
      number = number << 8 | Integer.parseInt(part);
    }
    return new Ipv4Range(number & mask(bits), bits);
  }

  /** The address {@code host} places after the first; 1 is the first that a host can have. */
  public String address(int host) {
    int address = first + host;
    if (host < 1 || !contains(address) || !contains(address + 1)) {
      throw new IllegalArgumentException(this + " has no address " + host);
    }
    return text(address);
  }

  public boolean overlaps(Ipv4Range other) {
    int shorter = mask(Math.min(bits, other.bits));
    return (first & shorter) == (other.first & shorter);
  }

  private boolean contains(int address) {
    return (address & mask(bits)) == first;
  }

  private static int mask(int bits) {
    return bits == 0 ? 0 : -1 << (32 - bits);
  }

  private static String text(int address) {
    return "%d.%d.%d.%d"
        .formatted(address >>> 24, address >>> 16 & 0xFF, address >>> 8 & 0xFF, address & 0xFF);
  }

  @Override
  public String toString() {
    return text(first) + "/" + bits;
  }
}
