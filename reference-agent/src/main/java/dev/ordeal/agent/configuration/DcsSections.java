package dev.ordeal.agent.configuration;

import dev.ordeal.agent.configuration.etcd.EtcdSection;
import java.util.List;
import java.util.Optional;

/** Chooses the DCS by the section that the configuration has. */
final class DcsSections {
  /** The sections of the supported kinds; the first that is present is used. */
  static final List<String> NAMES = List.of("etcd3", "etcd");

  static final String KEYS = EtcdSection.KEYS;
  static final List<String> ADDRESS_KEYS = EtcdSection.ADDRESS_KEYS;

  private DcsSections() {}

  /** Empty, with a problem noted, if there is no valid section. */
  static Optional<EtcdSection> read(Section root) {
    Optional<String> name = NAMES.stream().filter(root::has).findFirst();
    if (name.isEmpty()) {
      root.missing("etcd3", "configure the DCS, for example etcd3: {hosts: 10.0.0.1:2379}");
    }
    return name.map(root::section).flatMap(EtcdSection::of);
  }
}
