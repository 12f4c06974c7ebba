package dev.ordeal.agent.configuration;

import dev.ordeal.agent.configuration.consul.ConsulSection;
import dev.ordeal.agent.configuration.etcd.EtcdSection;
import dev.ordeal.agent.configuration.zookeeper.ZooKeeperSection;
import java.util.List;
import java.util.Optional;

/** Chooses the DCS by the section that the configuration has. */
final class DcsSections {
  /** The supported kinds. */
  static final List<DcsKind> KINDS =
      List.of(EtcdSection.KIND, ConsulSection.KIND, ZooKeeperSection.KIND);

  /** The sections of all supported kinds. */
  static final List<String> NAMES = KINDS.stream().flatMap(kind -> kind.names().stream()).toList();

  private DcsSections() {}

  /** Empty, with a problem noted, unless there is a valid section of exactly one kind. */
  static Optional<DcsSection> read(Section root) {
    List<Configured> found =
        KINDS.stream()
            .flatMap(kind ->
                kind.names().stream()
                    .filter(root::has)
                    .limit(1)
                    .map(name -> new Configured(kind, name)))
            .toList();
    // A section without an address may come from a single variable, such as one for a token.
    List<Configured> addressed = found.stream().filter(each -> each.hasAddress(root)).toList();
    if (found.isEmpty()) {
      root.missing("etcd3", "configure the DCS, for example etcd3: {hosts: 10.0.0.1:2379}");
      return Optional.empty();
    }
    if (addressed.size() > 1) {
      root.conflict(
          addressed.getLast().name(),
          "more than one DCS is configured: "
              + String.join(", ", addressed.stream().map(Configured::name).toList()),
          "keep one of these sections, and check the PATRONI_ variables of the others");
      return Optional.empty();
    }
    Configured chosen = addressed.isEmpty() ? found.getFirst() : addressed.getFirst();
    return chosen.kind().reader().apply(root.section(chosen.name())).map(DcsSection.class::cast);
  }

  private record Configured(DcsKind kind, String name) {
    boolean hasAddress(Section root) {
      return root.value(name).map(LenientValues::mapOf).stream()
          .anyMatch(keys -> kind.addressKeys().stream().anyMatch(keys::containsKey));
    }
  }
}
