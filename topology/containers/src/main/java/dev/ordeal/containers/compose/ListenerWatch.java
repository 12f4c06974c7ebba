package dev.ordeal.containers.compose;

import dev.ordeal.live.machine.Parallel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Finds the servers of members that listen in only one of several networks, or only on the loopback
 * interface, and leads the connections of clients and sensors there.
 */
final class ListenerWatch {
  private static final Duration INTERVAL = Duration.ofMillis(500);
  private static final Set<String> EVERY_ADDRESS = Set.of("*", "0.0.0.0", "::");

  private final CopyAddresses addresses;
  private final Function<String, String> sockets;
  private final BiConsumer<String, String> load;

  /** By member, the network of each port that was seen listening. */
  private final Map<String, Map<Integer, String>> seen = new ConcurrentHashMap<>();

  private long last = System.nanoTime() - INTERVAL.toNanos();

  /**
   * @param sockets the output of {@code ss -Hltn} in the network namespace of a member
   * @param load loads rules into the network namespace of a member
   */
  ListenerWatch(
      CopyAddresses addresses, Function<String, String> sockets, BiConsumer<String, String> load) {
    this.addresses = addresses;
    this.sockets = sockets;
    this.load = load;
  }

  /** Looks at most twice a second, and only at members with a port that was not seen yet. */
  void check() {
    if (System.nanoTime() - last >= INTERVAL.toNanos()) {
      Parallel.forEach(addresses.members().stream().filter(this::isOpen).toList(), this::look);
      last = System.nanoTime();
    }
  }

  private boolean isOpen(String member) {
    return !seen(member)
        .keySet()
        .containsAll(
            addresses.ofMember(member).size() > 1
                ? addresses.member(member).ports().values()
                : addresses.mayListenLocally(member).stream().toList());
  }

  private Map<Integer, String> seen(String member) {
    return seen.computeIfAbsent(member, _ -> new TreeMap<>());
  }

  private void look(String member) {
    String home = addresses.home(member);
    Map<Integer, String> before = elsewhere(member, home);
    List<String> local =
        sockets
            .apply(member)
            .lines()
            .map(line -> line.strip().split("\\s+", -1))
            .filter(fields -> fields.length > 3)
            .map(fields -> fields[3].replaceAll("[\\[\\]]|::ffff:", ""))
            .toList();
    for (int port : addresses.member(member).ports().values()) {
      addresses
          .ofMember(member)
          .forEach((network, address) -> {
            if (local.contains(address + ":" + port)) {
              seen(member).merge(port, network, (old, _) -> network.equals(home) ? home : old);
            }
          });
      if (EVERY_ADDRESS.stream().anyMatch(address -> local.contains(address + ":" + port))) {
        seen(member).put(port, home);
      }
    }
    addresses
        .mayListenLocally(member)
        .filter(port -> local.contains(CopyRules.LOOPBACK + ":" + port))
        .ifPresent(port -> seen(member).putIfAbsent(port, CopyRules.LOOPBACK));
    Map<Integer, String> now = elsewhere(member, home);
    if (!now.equals(before)) {
      load.accept(member, new CopyRules(addresses).listeners(member, now));
    }
  }

  private Map<Integer, String> elsewhere(String member, String home) {
    Map<Integer, String> ports = new TreeMap<>(seen(member));
    ports.values().removeIf(home::equals);
    return ports;
  }
}
