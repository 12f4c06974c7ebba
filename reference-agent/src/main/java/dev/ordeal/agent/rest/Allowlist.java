package dev.ordeal.agent.rest;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Host names, addresses and networks from which the methods that change something may be called. An
 * empty list admits no caller.
 */
final class Allowlist {
  private final List<String> entries;
  private final Function<String, List<InetAddress>> resolver;

  /**
   * @param resolver the addresses of a host name; empty for an unknown host
   */
  Allowlist(Collection<String> entries, Function<String, List<InetAddress>> resolver) {
    this.entries = List.copyOf(entries);
    this.resolver = resolver;
  }

  boolean admits(InetAddress caller) {
    return entries.stream().anyMatch(entry -> covers(entry.strip(), caller));
  }

  private boolean covers(String entry, InetAddress caller) {
    int slash = entry.indexOf('/');
    Optional<InetAddress> address = literal(slash < 0 ? entry : entry.substring(0, slash));
    if (slash >= 0) {
      return address.isPresent()
          && entry.substring(slash + 1).matches("[0-9]{1,3}")
          && sameNetwork(address.get(), caller, Integer.parseInt(entry.substring(slash + 1)));
    }
    return address.map(List::of).orElseGet(() -> resolver.apply(entry)).stream()
        .anyMatch(caller::equals);
  }

  private static Optional<InetAddress> literal(String text) {
    try {
      return Optional.of(InetAddress.ofLiteral(text));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static boolean sameNetwork(InetAddress network, InetAddress caller, int bits) {
    byte[] wanted = network.getAddress();
    byte[] actual = caller.getAddress();
    int differentBits = new BigInteger(1, wanted).xor(new BigInteger(1, actual)).bitLength();
    return wanted.length == actual.length && differentBits <= wanted.length * Byte.SIZE - bits;
  }
}
