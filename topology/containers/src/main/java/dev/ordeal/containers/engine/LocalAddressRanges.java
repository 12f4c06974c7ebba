package dev.ordeal.containers.engine;

import dev.ordeal.containers.addresses.Ipv4Range;
import inet.ipaddr.ipv4.IPv4Address;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the address ranges that this machine reaches by an interface or a route, which the network
 * of an environment must avoid. A network there would cut the machine off from them, or lead
 * Ordeal's connections to real servers.
 */
public final class LocalAddressRanges {
  private static final Path ROUTES = Path.of("/proc/net/route");

  /** Shorter prefixes are default routes, also those that VPNs split into halves. */
  private static final int SHORTEST_PREFIX = 8;

  private LocalAddressRanges() {}

  /** A range of this machine that overlaps {@code range}. */
  public static Optional<Ipv4Range> overlapping(Ipv4Range range) {
    List<Ipv4Range> all = new ArrayList<>();
    try {
      NetworkInterface.networkInterfaces()
          .flatMap(each -> each.getInterfaceAddresses().stream())
          .filter(each -> each.getAddress() instanceof Inet4Address)
          .map(each -> each.getAddress().getHostAddress() + "/" + each.getNetworkPrefixLength())
          .forEach(cidr -> all.add(Ipv4Range.parse(cidr)));
      all.addAll(routes(Files.readAllLines(ROUTES)));
    } catch (IOException notLinux) {
      // Only the interfaces are known.
    }
    return all.stream().filter(range::overlaps).findFirst();
  }

  /** Parses the kernel's table, which has numbers in little-endian order. */
  static List<Ipv4Range> routes(List<String> table) {
    return table.stream()
        .skip(1)
        .map(line -> line.split("\\s+", -1))
        .map(fields ->
            new IPv4Address(
                Integer.reverseBytes(Integer.parseUnsignedInt(fields[1], 16)),
                Integer.bitCount(Integer.parseUnsignedInt(fields[7], 16))))
        .filter(route -> route.getPrefixLength() >= SHORTEST_PREFIX)
        .map(Ipv4Range::new)
        .toList();
  }
}
