package dev.ordeal.language;

import dev.ordeal.environment.fault.ConfigureAgent;
import dev.ordeal.environment.plan.DynamicConfiguration;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.PoolerPlan;
import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A setting of the agent or of PostgreSQL that a scenario has in effect at some time, in lower
 * case.
 *
 * @param path its keys in the dynamic configuration, joined by dots
 */
public record ConfiguredSetting(String path, String value) {
  private static final String PARAMETERS = "postgresql.parameters.";

  /**
   * In SQL, in an option, or in a line of a file. Other parameters matter only in simulations,
   * which run no commands.
   */
  private static final Pattern SET =
      Pattern.compile(
          "(?i)\\b(%s)[\\\\\"]*(?:\\s*[=:]|\\s+to)[\\s\\\\'\"]*(\\w+)"
              .formatted(String.join("|", UnsyncedWrites.PARAMETERS)));

  /** The agent's own code applies these in the simulation. */
  private static final Pattern MODELED =
      Pattern.compile(
          "(?!postgresql\\.).*|postgresql\\.(use_pg_rewind|use_slots|remove_data_directory_.*"
              + "|recovery_conf\\.recovery_min_apply_delay)");

  /** Parameters that are modeled, or change neither failovers nor what the workload sees. */
  private static final Pattern HARMLESS =
      Pattern.compile(
          "synchronous_commit|fsync|full_page_writes|archive_(mode|command|timeout)|hot_standby.*"
              + "|max_(connections|wal_senders|replication_slots|prepared_transactions|stack_depth)"
              + "|max_.*(workers?|_per_|standby_).*|.*reserved_connections|(min|max)_wal_size"
              + "|wal_(level|log_hints|keep_.*|compression|writer_.*|receiver_status_interval)"
              + "|.*_(mem|buffers|cost|io_concurrency)|huge_page.*|effective_cache_size|temp_file_limit"
              + "|(log|syslog|track|autovacuum|vacuum|bgwriter|checkpoint|enable|jit|geqo|ssl|lc).*"
              + "|default_(statistics_target|toast_compression|text_search_config)|search_path"
              + "|timezone|datestyle|password_encryption|unix_socket_.*|tcp_keepalives_.*"
              + "|deadlock_timeout|idle_in_transaction_session_timeout"
              + "|(pg_stat_statements|auto_explain)\\..*");

  public ConfiguredSetting {
    path = path.toLowerCase(Locale.ROOT);
    value = value.replace("'", "").toLowerCase(Locale.ROOT);
  }

  public static ConfiguredSetting parameter(String name, String value) {
    return new ConfiguredSetting(PARAMETERS + name, value);
  }

  /** Those of the environment, and each that a step sets. */
  static List<ConfiguredSetting> of(Scenario scenario) {
    return Stream.concat(
            of(scenario.plan()), scenario.steps().stream().flatMap(step -> of(step.action())))
        .toList();
  }

  static Stream<ConfiguredSetting> of(EnvironmentPlan plan) {
    return flat("", DynamicConfiguration.of(plan, Map.of()));
  }

  static Stream<ConfiguredSetting> of(Map<String, String> keys) {
    return keys.entrySet().stream()
        .flatMap(key -> flat(key.getKey(), DynamicConfiguration.scalar(key.getValue())));
  }

  static Stream<ConfiguredSetting> of(StepAction action) {
    return switch (action) {
      case StepAction.Reconfigure(var keys) -> of(keys);
      case StepAction.OnNodes each
          when each.fault().apply(new NodeName("any")) instanceof ConfigureAgent local ->
          of(local.settings());
      case StepAction.RunCommand step ->
          SET.matcher(step.command().text())
              .results()
              .map(set -> parameter(set.group(1), set.group(2)));
      default -> Stream.empty();
    };
  }

  private static Stream<ConfiguredSetting> flat(String path, Object value) {
    String prefix = path.isEmpty() ? "" : path + ".";
    return value instanceof Map<?, ?> group
        ? group.entrySet().stream().flatMap(key -> flat(prefix + key.getKey(), key.getValue()))
        : Stream.of(new ConfiguredSetting(path, String.valueOf(value)));
  }

  String name() {
    return path.replace(PARAMETERS, "");
  }

  /** PostgreSQL accepts any unambiguous prefix of a Boolean value. */
  boolean turnsOff(String parameter) {
    return path.equals(PARAMETERS + parameter) && value.matches("off?|f.*|no?|0");
  }

  /** Whether Ordeal's own nodes have it in their local file, which overrides the dynamic value. */
  boolean isLocal(EnvironmentPlan plan) {
    boolean hasCallback = plan.pooler().filter(PoolerPlan::restartsOnRoleChange).isPresent();
    return path.matches(
            "postgresql\\.(pg_hba|listen|connect_address|(data|bin)_dir|pgpass|authentication.*)")
        || name().matches("unix_socket_directories|log_replication_commands")
        || (plan.offers(Capability.SECURITY) && name().matches("ssl(_(ca|cert|key)_file)?"))
        || (plan.hasArchive() && path.startsWith("postgresql.recovery_conf."))
        || (hasCallback && path.equals("postgresql.callbacks.on_role_change"));
  }

  boolean suitsSimulation() {
    return MODELED.matcher(path).matches() || HARMLESS.matcher(name()).matches();
  }
}
