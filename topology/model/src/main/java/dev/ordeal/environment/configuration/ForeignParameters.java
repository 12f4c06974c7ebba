package dev.ordeal.environment.configuration;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The PostgreSQL parameters in a user's configuration that are not imported, since they make no
 * sense in Ordeal's images: they name addresses, paths, certificates and libraries, move the log,
 * or ask for memory and disk that a container lacks.
 */
public final class ForeignParameters {
  private static final Pattern FOREIGN =
      Pattern.compile(
          // Parameters of extensions have a dot in their names.
          ".*\\..*"
              + "|listen_addresses|port|cluster_name|bonjour.*|unix_socket_.*"
              + "|.*_file|.*_file_name|.*_pid_file|.*_director(y|ies)|.*_tablespaces?|.*_path"
              + "|.*_command|.*_preload_libraries|.*_librar(y|ies)|.*_provider"
              + "|ssl.*|krb_.*|gss_.*|oauth_.*|password_encryption"
              + "|log_.*|logging_collector|syslog_.*|event_source|archive_.*"
              + "|recovery_.*|primary_.*|synchronous_standby_names"
              + "|shared_buffers|huge_page.*|.*shared_memory_type"
              + "|min_wal_size|max_wal_size|wal_keep_size|wal_keep_segments"
              + "|lc_.*|timezone.*");

  private static final Set<String> PORTABLE = Set.of("search_path");

  /** Patroni takes these from the dynamic configuration only. */
  private static final Set<String> ONLY_DYNAMIC =
      Set.of(
          "wal_level",
          "hot_standby",
          "max_connections",
          "max_wal_senders",
          "max_replication_slots",
          "max_worker_processes",
          "max_prepared_transactions",
          "max_locks_per_transaction",
          "track_commit_timestamp",
          "wal_log_hints");

  private ForeignParameters() {}

  /** Whether Ordeal replaces the parameter. */
  public static boolean contain(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    return FOREIGN.matcher(lower).matches() && !PORTABLE.contains(lower);
  }

  /** Whether Patroni ignores the parameter in a local file. */
  static boolean isOnlyDynamic(String name) {
    return ONLY_DYNAMIC.contains(name.toLowerCase(Locale.ROOT));
  }
}
