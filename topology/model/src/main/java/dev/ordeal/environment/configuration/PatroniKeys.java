package dev.ordeal.environment.configuration;

import java.util.Set;

/** The keys of Patroni's configuration, by how they are imported. */
public final class PatroniKeys {
  /** Keys that only a local file has, besides {@link #STORES}. */
  static final Set<String> LOCAL = Set.of("scope", "name", "namespace", "restapi", "bootstrap");

  public static final Set<String> STORES =
      Set.of("etcd", "etcd3", "consul", "zookeeper", "exhibitor", "kubernetes", "raft");
  static final Set<String> REPLACED =
      Set.of("scope", "name", "namespace", "restapi", "ctl", "log", "citus");

  /** Keys of the dynamic configuration that environment files have under other names. */
  public static final Set<String> TRANSLATED =
      Set.of(
          "ttl",
          "loop_wait",
          "retry_timeout",
          "maximum_lag_on_failover",
          "synchronous_mode",
          "synchronous_mode_strict",
          "synchronous_node_count",
          "postgresql");

  /** Keys of the dynamic configuration that an environment passes on. */
  public static final Set<String> PASSED_ON =
      Set.of(
          "failsafe_mode",
          "fast_failover",
          "fast_failover_timeout",
          "primary_health_timeout",
          "check_timeline",
          "primary_start_timeout",
          "master_start_timeout",
          "primary_stop_timeout",
          "master_stop_timeout",
          "primary_race_backoff",
          "maximum_lag_on_syncnode",
          "max_timelines_history",
          "member_slots_ttl",
          "ignore_slots",
          "slots",
          "permanent_slots",
          "permanent_replication_slots");

  /** Boolean keys of {@code postgresql} that decide how a node rejoins. */
  public static final Set<String> SWITCHES =
      Set.of(
          "use_pg_rewind",
          "use_slots",
          "remove_data_directory_on_rewind_failure",
          "remove_data_directory_on_diverged_timelines");

  static final Set<String> REPLACED_OF_POSTGRESQL =
      Set.of(
          "listen",
          "connect_address",
          "proxy_address",
          "data_dir",
          "config_dir",
          "bin_dir",
          "bin_name",
          "pgpass",
          "authentication",
          "pg_hba",
          "pg_ident",
          "use_unix_socket",
          "use_unix_socket_repl",
          "krbsrvname",
          "database");

  public static final Set<String> DECIDING_TAGS =
      Set.of("nofailover", "failover_priority", "nosync", "sync_priority", "noloadbalance");

  private PatroniKeys() {}
}
