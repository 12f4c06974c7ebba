package dev.ordeal.agent.configuration;

import dev.ordeal.agent.configuration.ParameterRule.Kind;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What {@code postgres --describe-config} omits, for PostgreSQL 13 to 18: units, values of
 * enumerations, and parameters that are in no sample file, mostly for developers. From {@code
 * pg_settings} and the manual of each version. Pure.
 */
final class UndescribedParameters {
  /** Unit, then names. */
  private static final Map<String, String> UNITS =
      byName(
          """
          B log_parameter_max_length log_parameter_max_length_on_error track_activity_query_size
          B wal_decode_buffer_size
          kB autovacuum_work_mem gin_pending_list_limit huge_page_size log_rotation_size
          kB log_temp_files logical_decoding_work_mem maintenance_work_mem max_stack_depth sort_mem
          kB temp_file_limit vacuum_buffer_usage_limit vacuum_mem wal_skip_threshold work_mem
          8kB backend_flush_after bgwriter_flush_after checkpoint_flush_after
          8kB commit_timestamp_buffers effective_cache_size io_combine_limit io_max_combine_limit
          8kB min_parallel_index_scan_size min_parallel_table_scan_size multixact_member_buffers
          8kB multixact_offset_buffers notify_buffers serializable_buffers shared_buffers
          8kB subtransaction_buffers temp_buffers transaction_buffers wal_buffers
          8kB wal_writer_flush_after
          MB max_slot_wal_keep_size max_wal_size min_dynamic_shared_memory min_wal_size
          MB wal_keep_size
          ms autovacuum_vacuum_cost_delay bgwriter_delay client_connection_check_interval
          ms deadlock_timeout idle_in_transaction_session_timeout idle_session_timeout
          ms lock_timeout log_autovacuum_min_duration log_min_duration_sample
          ms log_min_duration_statement log_startup_progress_interval max_standby_archive_delay
          ms max_standby_streaming_delay recovery_min_apply_delay statement_timeout
          ms tcp_user_timeout transaction_timeout vacuum_cost_delay wal_receiver_timeout
          ms wal_retrieve_retry_interval wal_sender_timeout wal_writer_delay
          s archive_timeout authentication_timeout autovacuum_naptime checkpoint_timeout
          s checkpoint_warning idle_replication_slot_timeout post_auth_delay pre_auth_delay
          s tcp_keepalives_idle tcp_keepalives_interval wal_receiver_status_interval
          min log_rotation_age old_snapshot_threshold wal_summary_keep_time
          """);

  private static final String LEVELS = "debug5, debug4, debug3, debug2, debug1, debug, info, ";
  private static final String ISOLATION =
      "serializable, repeatable read, read committed, read uncommitted";

  /** Name, then values. Those that depend on the build of the server are omitted on purpose. */
  private static final Map<String, List<String>> ENUM_VALUES =
      enumerations(
          """
          archive_mode: always, on, off
          backslash_quote: safe_encoding, on, off
          bytea_output: escape, hex
          client_min_messages: %1$slog, notice, warning, error
          compute_query_id: auto, regress, on, off
          constraint_exclusion: partition, on, off
          debug_logical_replication_streaming: buffered, immediate
          debug_parallel_query: off, on, regress
          default_transaction_isolation: %2$s
          force_parallel_mode: off, on, regress
          huge_pages: off, on, try
          intervalstyle: postgres, postgres_verbose, sql_standard, iso_8601
          log_error_verbosity: terse, default, verbose
          log_min_error_statement: %1$snotice, warning, error, log, fatal, panic
          log_min_messages: %1$snotice, warning, error, log, fatal, panic
          log_statement: none, ddl, mod, all
          logical_replication_mode: buffered, immediate
          password_encryption: md5, scram-sha-256
          plan_cache_mode: auto, force_generic_plan, force_custom_plan
          recovery_prefetch: off, on, try
          recovery_target_action: pause, promote, shutdown
          session_replication_role: origin, replica, local
          stats_fetch_consistency: none, cache, snapshot
          synchronous_commit: local, remote_write, remote_apply, on, off
          syslog_facility: local0, local1, local2, local3, local4, local5, local6, local7
          trace_recovery_messages: %1$slog, notice, warning, error
          track_functions: none, pl, all
          transaction_isolation: %2$s
          wal_level: minimal, replica, logical, archive, hot_standby
          xmlbinary: base64, hex
          xmloption: content, document
          """
              .formatted(LEVELS, ISOLATION));

  /**
   * Versions, type, names: {@code 14+} means from 14 on, {@code 13-15} from 13 to 15, {@code 13.8}
   * from that release on within its major version.
   */
  private static final String NOT_LISTED =
      """
      13.8,14.5,15+ BOOLEAN allow_in_place_tablespaces
      13+ BOOLEAN allow_system_table_mods ignore_checksum_failure ignore_invalid_pages
      13+ BOOLEAN ignore_system_indexes jit_debugging_support jit_dump_bitcode jit_expressions
      13+ BOOLEAN jit_profiling_support jit_tuple_deforming trace_notify trace_sort
      13+ BOOLEAN transaction_deferrable transaction_read_only zero_damaged_pages
      13+ ENUM transaction_isolation
      13+ INTEGER post_auth_delay pre_auth_delay sort_mem vacuum_mem
      13+ STRING application_name backtrace_functions config_file wal_consistency_checking
      13-15 ENUM force_parallel_mode
      13-16 ENUM trace_recovery_messages
      14+ BOOLEAN remove_temp_files_after_crash
      14+ INTEGER debug_discard_caches
      13.16,14.13,15.8,16.4,17+ STRING restrict_nonsystem_relation_kind
      14.24,15.19,16.15,17.11,18.5,19+ STRING output_plugin_libraries
      14.25,15.20,16.16,17.12,18.7,19+ ENUM composite_type_mismatch
      16+ BOOLEAN send_abort_for_crash send_abort_for_kill
      16+ ENUM debug_parallel_query
      16+ STRING debug_io_direct
      16-16 ENUM logical_replication_mode
      17+ BOOLEAN trace_connection_negotiation
      17+ ENUM debug_logical_replication_streaming
      18+ STRING ssl_ecdh_curve
      """;

  private UndescribedParameters() {}

  /** The unit of a parameter; empty if it has none, or an unknown one. */
  static String unit(String name) {
    return UNITS.getOrDefault(name, "");
  }

  /** The values of an enumeration; empty if unknown. */
  static List<String> enumValues(String name) {
    return ENUM_VALUES.getOrDefault(name, List.of());
  }

  /** The parameters that a server of this release has but does not describe. */
  static SortedMap<String, ParameterRule> of(int major, int minor) {
    SortedMap<String, ParameterRule> rules = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    NOT_LISTED
        .lines()
        .map(line -> line.split(" "))
        .filter(fields ->
            Arrays.stream(fields[0].split(",")).anyMatch(range -> isIn(range, major, minor)))
        .forEach(fields -> {
          Kind kind = Kind.valueOf(fields[1]);
          for (String name : Arrays.asList(fields).subList(2, fields.length)) {
            rules.put(name, ParameterRule.of(kind, unit(name), enumValues(name)));
          }
        });
    return rules;
  }

  private static boolean isIn(String range, int major, int minor) {
    String[] numbers = range.split("[-+.]", -1);
    int first = Integer.parseInt(numbers[0]);
    if (range.endsWith("+")) {
      return major >= first;
    }
    int second = Integer.parseInt(numbers[1]);
    return range.contains("-")
        ? major >= first && major <= second
        : major == first && minor >= second;
  }

  private static Map<String, String> byName(String lines) {
    Map<String, String> units = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    lines
        .lines()
        .map(line -> line.split(" "))
        .forEach(
            fields -> Arrays.stream(fields).skip(1).forEach(name -> units.put(name, fields[0])));
    return units;
  }

  private static Map<String, List<String>> enumerations(String lines) {
    Map<String, List<String>> enumerations = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    lines
        .lines()
        .map(line -> line.split(": "))
        .forEach(parts -> enumerations.put(parts[0], List.of(parts[1].split(", "))));
    return enumerations;
  }
}
