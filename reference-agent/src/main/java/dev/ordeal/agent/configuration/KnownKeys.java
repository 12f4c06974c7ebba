package dev.ordeal.agent.configuration;

import dev.ordeal.agent.configuration.values.DcsKind;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The keys that a section may contain.
 *
 * @param names all of them, those of inner sections too
 * @param inner the known keys of inner sections
 * @param free whether other keys are allowed as well
 */
record KnownKeys(List<String> names, Map<String, KnownKeys> inner, boolean free) {
  static final KnownKeys FREE = new KnownKeys(List.of(), Map.of(), true);
  private static final KnownKeys CREDENTIALS = of("username password");
  private static final KnownKeys USER =
      of("username password " + String.join(" ", ServerUser.OPTIONS));

  private static final KnownKeys POSTGRESQL =
      of("listen connect_address proxy_address data_dir config_dir config_base_name bin_dir"
              + " database pgpass use_unix_socket use_unix_socket_repl custom_conf pg_hba pg_ident"
              + " pg_ctl_timeout use_pg_rewind remove_data_directory_on_rewind_failure"
              + " remove_data_directory_on_diverged_timelines create_replica_methods"
              + " create_replica_method basebackup pre_promote before_stop krbsrvname use_slots")
          .with("bin_name", of(String.join(" ", PostgresqlSection.PROGRAMS)))
          .with("authentication", of("").with(List.of("superuser", "replication", "rewind"), USER))
          .with("parameters", FREE)
          .with("recovery_conf", FREE)
          .with("callbacks", of("on_start on_stop on_restart on_role_change on_reload"));

  /** The key {@code config} in the DCS, and {@code bootstrap.dcs}. */
  static final KnownKeys DYNAMIC =
      of("ttl loop_wait retry_timeout maximum_lag_on_failover maximum_lag_on_syncnode"
              + " max_timelines_history check_timeline primary_start_timeout master_start_timeout"
              + " primary_stop_timeout master_stop_timeout synchronous_mode synchronous_mode_strict"
              + " synchronous_node_count failsafe_mode pause member_slots_ttl ignore_slots"
              + " fast_failover fast_failover_timeout primary_health_timeout")
          .with("postgresql", POSTGRESQL.open())
          .with(List.of("slots", "permanent_slots", "permanent_replication_slots"), FREE)
          .with(
              "standby_cluster",
              of(
                  "host port primary_slot_name restore_command archive_cleanup_command"
                      + " recovery_min_apply_delay create_replica_methods"));

  /** A whole local file. */
  static final KnownKeys ROOT =
      of("scope name namespace thread_pool_size thread_stack_size ttl loop_wait retry_timeout")
          .with(
              "log",
              of("type level traceback_level format dateformat max_queue_size dir file_num"
                      + " file_size mode deduplicate_heartbeat_logs")
                  .with("static_fields", FREE)
                  .with("loggers", FREE))
          .with(
              "restapi",
              of("listen connect_address certfile keyfile keyfile_password cafile ciphers"
                      + " verify_client allowlist allowlist_include_members request_queue_size"
                      + " thread_pool_size server_tokens handshake_timeout request_timeout")
                  .with("authentication", CREDENTIALS)
                  .with("http_extra_headers", FREE)
                  .with("https_extra_headers", FREE))
          .with(
              "ctl",
              of("insecure cacert certfile keyfile keyfile_password")
                  .with("authentication", CREDENTIALS))
          .with(List.of("exhibitor", "kubernetes", "raft"), FREE)
          .withStores()
          .with(List.of("citus", "standby_cluster"), FREE)
          .with(
              "bootstrap", of("method initdb pg_hba post_bootstrap post_init").with("dcs", DYNAMIC))
          .with("postgresql", POSTGRESQL)
          .with("watchdog", of("mode device safety_margin driver"))
          .with(
              "pgbouncer",
              of("hosts route drain_timeout pause_timeout").with("authentication", USER))
          .with("tags", FREE);

  KnownKeys {
    names = List.copyOf(names);
    inner = new LinkedHashMap<>(inner);
  }

  /** Names separated by blanks. */
  private static KnownKeys of(String names) {
    return new KnownKeys(
        Arrays.stream(names.split(" ")).filter(name -> !name.isEmpty()).toList(), Map.of(), false);
  }

  /** These keys and one more section. */
  KnownKeys with(String section, KnownKeys keys) {
    return with(List.of(section), keys);
  }

  private KnownKeys with(List<String> sections, KnownKeys keys) {
    Map<String, KnownKeys> more = new LinkedHashMap<>(inner);
    sections.forEach(section -> more.put(section, keys));
    return new KnownKeys(
        Stream.concat(names.stream(), sections.stream()).distinct().toList(), more, free);
  }

  private KnownKeys withStores() {
    KnownKeys all = this;
    for (DcsKind kind : DcsSections.KINDS) {
      all = all.with(kind.names(), of(kind.keys()));
    }
    return all;
  }

  Optional<KnownKeys> section(String name) {
    return Optional.ofNullable(inner.get(name));
  }

  /** The same keys, and any other. */
  private KnownKeys open() {
    return new KnownKeys(names, inner, true);
  }
}
