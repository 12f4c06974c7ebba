package dev.ordeal.agent.configuration;

import dev.ordeal.agent.configuration.consul.ConsulSection;
import dev.ordeal.agent.configuration.etcd.EtcdSection;
import dev.ordeal.agent.configuration.values.DcsKind;
import dev.ordeal.agent.configuration.values.DcsSection;
import dev.ordeal.agent.configuration.values.LenientValues;
import dev.ordeal.agent.configuration.values.Section;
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

  private static final String KEEP_ONE =
      "keep one of these sections, and check the PATRONI_ variables of the others";

  /**
   * Empty, with a problem noted, unless there is a valid section of exactly one kind. Beside etcd,
   * other kinds are only {@linkplain #warning warned of}, so that existing files keep working.
   */
  static Optional<DcsSection> read(Section root) {
    List<Configured> found = configured(root);
    if (found.isEmpty()) {
      root.missing("etcd3", "configure the DCS, for example etcd3: {hosts: 10.0.0.1:2379}");
      return Optional.empty();
    }
    Configured chosen = found.getFirst();
    if (found.size() > 1 && !chosen.kind().equals(EtcdSection.KIND)) {
      root.conflict(found.getLast().name(), several(found), KEEP_ONE);
      return Optional.empty();
    }
    return chosen.kind().reader().apply(root.section(chosen.name())).map(DcsSection.class::cast);
  }

  /** Says which section is used, if there are several. */
  static Optional<String> warning(Section root) {
    List<Configured> found = configured(root);
    return found.size() > 1
        ? Optional.of(
            "%s; this agent uses %s, but Patroni may choose another; %s"
                .formatted(several(found), found.getFirst().name(), KEEP_ONE))
        : Optional.empty();
  }

  private static String several(List<Configured> found) {
    return "more than one DCS is configured: "
        + String.join(", ", found.stream().map(Configured::name).toList());
  }

  /** The sections with an address, or else the first of the others. */
  private static List<Configured> configured(Section root) {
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
    return addressed.isEmpty() ? found.stream().limit(1).toList() : addressed;
  }

  private record Configured(DcsKind kind, String name) {
    boolean hasAddress(Section root) {
      return root.value(name).map(LenientValues::mapOf).stream()
          .anyMatch(keys -> kind.addressKeys().stream().anyMatch(keys::containsKey));
    }
  }
}
