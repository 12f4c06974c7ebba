package dev.ordeal.containers.links;

import dev.ordeal.containers.addresses.Ipv4Range;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Implements the change of a member's address: its links answer at a second address, while the
 * first is silent. Toxiproxy's kernel translates it, so other faults on those links work as before.
 */
public final class MovedLinks {
  private static final int RANGE_SIZE = 256;

  private final PacketFilter filter;
  private final Addresses addresses;

  /** The source of each link, by its first address. */
  private final Map<String, NodeName> sources = new TreeMap<>();

  MovedLinks(PacketFilter filter, Addresses addresses) {
    this.filter = filter;
    this.addresses = addresses;
  }

  /** It is in the third /24 of the environment's subnet. */
  public static String secondAddress(String first) {
    return Ipv4Range.parse(first).block().increment(RANGE_SIZE).toCanonicalString();
  }

  public synchronized boolean contains(String firstAddress) {
    return sources.containsKey(firstAddress);
  }

  /**
   * Fails while Toxiproxy is still connecting to a member that has stopped. An attempt that began
   * as its container ended is refused only when it is retransmitted. If the member starts before
   * that, it gets a connection through its silent first address, and sends its messages there.
   */
  public void requireNoPendingConnection(NodeName stopped) throws IOException {
    String pending = filter.run("ss -Htn state syn-sent dst " + addresses.of(stopped));
    if (!pending.isBlank()) {
      throw new IOException("Toxiproxy is still connecting to " + stopped);
    }
  }

  /**
   * @param links the first address of each, by its source
   */
  public synchronized void add(Map<NodeName, String> links) throws IOException {
    links.forEach((source, address) -> sources.put(address, source));
    apply();
  }

  /** Connections to the second addresses are reset. */
  public synchronized void remove(Collection<String> firstAddresses) throws IOException {
    firstAddresses.forEach(sources::remove);
    apply();
  }

  /** A member that restarts has the first addresses in its hosts file, and has cached none. */
  synchronized void forget(Collection<NodeName> members) throws IOException {
    if (sources.values().removeAll(members)) {
      apply();
    }
  }

  private void apply() throws IOException {
    Ipv4Range range =
        Ipv4Range.parse(
            secondAddress(addresses.listen(addresses.links().getFirst()).address()) + "/24");
    filter.run(
        """
        ip route replace local %1$s dev lo && nft 'table ip moved {}; delete table ip moved; table ip moved { \
        chain old_in { type filter hook prerouting priority -300; %2$s }; \
        chain old_out { type filter hook postrouting priority 150; %3$s }; \
        chain translate { type nat hook prerouting priority -150; %4$s }; \
        chain ended { type filter hook input priority 1; %5$s \
        ct original ip daddr %1$s meta l4proto tcp reject with tcp reset; }; }'\
        """
            .formatted(
                range,
                rules("ip saddr SOURCE ip daddr FIRST drop;"),
                rules("ip saddr FIRST ip daddr SOURCE drop;"),
                rules("ip daddr SECOND dnat to FIRST;"),
                rules("ct original ip daddr SECOND accept;")));
  }

  private String rules(String template) {
    return sources.entrySet().stream()
        .map(link ->
            template
                .replace("SOURCE", addresses.of(link.getValue()))
                .replace("FIRST", link.getKey())
                .replace("SECOND", secondAddress(link.getKey())))
        .collect(Collectors.joining(" "));
  }
}
