package dev.ordeal.environment.configuration;

import dev.ordeal.environment.configuration.HaproxyFile.Section;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Assigns the servers of a user's {@code haproxy.cfg} to the nodes of an environment: by name where
 * the names agree, otherwise in their order.
 *
 * @param machines one server for each of the user's machines
 * @param indexes the index of each machine's node
 */
public record HaproxyNodes(List<HaproxyServer> machines, List<Integer> indexes) {
  private static final List<Function<HaproxyServer, Object>> IDENTITIES =
      List.of(
          HaproxyServer::address,
          server -> server.address().host(),
          HaproxyServer::name,
          server -> server.line().is("server") ? server : server.name().replaceFirst("^.*\\D", ""));

  public HaproxyNodes {
    machines = List.copyOf(machines);
    indexes = List.copyOf(indexes);
  }

  /**
   * @param names the nodes' names, if the environment file gives any
   */
  public static HaproxyNodes of(Section writes, Optional<Section> reads, List<String> names) {
    List<HaproxyServer> forWrites = HaproxyServer.of(writes);
    List<HaproxyServer> machines = new ArrayList<>(forWrites);
    reads.ifPresent(section ->
        HaproxyServer.of(section).stream()
            .filter(server -> machine(forWrites, section, server).isEmpty())
            .forEach(machines::add));
    List<Integer> indexes = new ArrayList<>();
    for (HaproxyServer machine : machines) {
      int named = names.indexOf(machine.name());
      int index = named < 0 ? names.indexOf(machine.address().host()) : named;
      indexes.add(indexes.contains(index) ? -1 : index);
    }
    int next = 0;
    for (int i = 0; i < indexes.size(); i++) {
      if (indexes.get(i) < 0) {
        while (indexes.contains(next)) {
          next++;
        }
        indexes.set(i, next);
      }
    }
    return new HaproxyNodes(machines, indexes);
  }

  /** The index of the node for a server of {@code section}; empty for another service. */
  public Optional<Integer> indexOf(Section section, HaproxyServer server) {
    return Optional.of(machines.indexOf(server))
        .filter(index -> index >= 0)
        .or(() -> machine(machines, section, server))
        .map(indexes::get);
  }

  /** By the first of address, host, name and slot that is unique among the servers of both. */
  private static Optional<Integer> machine(
      List<HaproxyServer> machines, Section section, HaproxyServer server) {
    List<HaproxyServer> siblings = HaproxyServer.of(section);
    for (Function<HaproxyServer, Object> identity : IDENTITIES) {
      Object own = identity.apply(server);
      List<Object> known = machines.stream().map(identity).toList();
      if (Collections.frequency(known, own) == 1
          && Collections.frequency(siblings.stream().map(identity).toList(), own) == 1) {
        return Optional.of(known.indexOf(own));
      }
    }
    return Optional.empty();
  }

  /** The indexes of those of {@code count} nodes for which the file has no server. */
  public List<Integer> unassigned(int count) {
    return IntStream.range(0, count).filter(index -> !indexes.contains(index)).boxed().toList();
  }
}
