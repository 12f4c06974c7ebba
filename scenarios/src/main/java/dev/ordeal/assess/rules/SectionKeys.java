package dev.ordeal.assess.rules;

import dev.ordeal.assess.input.UserFile;
import dev.ordeal.environment.configuration.PatroniFile;
import dev.ordeal.environment.configuration.PatroniKeys;
import dev.ordeal.yaml.LocatedNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The keys that Patroni reads in the sections that decide a failover. */
final class SectionKeys {
  /** Those of the dynamic configuration, without {@code postgresql}. */
  static final List<String> DYNAMIC =
      Stream.of(PatroniKeys.TRANSLATED, PatroniKeys.PASSED_ON, Set.of("pause", "standby_cluster"))
          .flatMap(Set::stream)
          .filter(key -> !key.equals("postgresql"))
          .sorted()
          .toList();

  static final List<String> SWITCHES = PatroniKeys.SWITCHES.stream().sorted().toList();

  /** A part of PostgreSQL's, so another name is not known to be wrong. */
  static final List<String> PARAMETERS =
      words(
          "synchronous_commit wal_log_hints wal_keep_size wal_keep_segments max_slot_wal_keep_size"
              + " max_wal_senders max_replication_slots max_connections hot_standby_feedback"
              + " full_page_writes");

  private static final String LOCAL =
      "scope name namespace restapi bootstrap postgresql watchdog tags log ctl citus"
          + " thread_pool_size thread_stack_size "
          + String.join(" ", new TreeSet<>(PatroniKeys.STORES));
  private static final String POSTGRESQL =
      "authentication basebackup before_stop bin_dir bin_name callbacks config_base_name config_dir"
          + " connect_address create_replica_method create_replica_methods custom_conf data_dir"
          + " database krbsrvname listen name parameters pg_ctl_timeout pg_hba pg_hosts pg_ident"
          + " pg_rewind pgpass pre_promote proxy_address recovery_conf replication superuser"
          + " use_unix_socket use_unix_socket_repl ";
  private static final String TAGS =
      "nofailover failover_priority nosync sync_priority noloadbalance clonefrom replicatefrom"
          + " nostream";

  private SectionKeys() {}

  /** By the path of their section, which is blank for the top of {@code file}. */
  static SequencedMap<String, List<String>> of(PatroniFile file) {
    List<String> postgresql = words(POSTGRESQL + String.join(" ", SWITCHES));
    SequencedMap<String, List<String>> sections = new LinkedHashMap<>();
    if (file.isLocal()) {
      sections.put("", words(LOCAL));
      sections.put("bootstrap", words("dcs initdb method pg_hba post_bootstrap post_init users"));
      sections.put("postgresql", postgresql);
      sections.put("watchdog", words("mode device safety_margin driver"));
      sections.put("tags", words(TAGS));
    }
    sections.put(
        file.isLocal() ? "bootstrap.dcs" : "",
        Stream.concat(DYNAMIC.stream(), Stream.of("postgresql")).toList());
    sections.put(file.pathOf("postgresql"), postgresql);
    return sections;
  }

  /** The paths of the sections with parameters of PostgreSQL. */
  static Stream<String> parameterSections(PatroniFile file) {
    return Stream.of("postgresql.parameters", file.pathOf("postgresql.parameters")).distinct();
  }

  /** The entries of a section; none if it is absent. */
  static List<LocatedNode.Entry> entries(UserFile file, String section) {
    return file.at(section).orElse(null) instanceof LocatedNode.Mapping mapping
        ? mapping.entries()
        : List.of();
  }

  private static List<String> words(String text) {
    return List.of(text.split(" "));
  }
}
