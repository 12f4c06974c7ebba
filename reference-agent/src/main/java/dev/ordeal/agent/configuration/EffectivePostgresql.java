package dev.ordeal.agent.configuration;

import dev.ordeal.agent.configuration.values.LenientValues;
import dev.ordeal.agent.configuration.values.Section;
import dev.ordeal.yaml.Problems;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Section {@code postgresql} of this node: the dynamic one overridden by the local one. A local key
 * replaces a dynamic one as a whole; only parameters are merged by name.
 */
public final class EffectivePostgresql {
  /** Keys that differ between nodes and so never come from the dynamic configuration. */
  private static final Set<String> NEVER_DYNAMIC =
      Set.of(
          "connect_address",
          "proxy_address",
          "listen",
          "config_dir",
          "data_dir",
          "pgpass",
          "authentication");

  private static final String PARAMETERS = "parameters";

  private EffectivePostgresql() {}

  /**
   * The effective section: callbacks, commands and the like may come from either layer. If the two
   * together are invalid, the local one alone.
   *
   * @param configKey the key {@code config}
   */
  public static PostgresqlSection section(Map<String, Object> configKey, LocalConfiguration local) {
    var problems = new Problems();
    Map<String, Object> merged = merged(configKey, local);
    merged.put("pgpass", local.postgresql().logins().passwordFile().toString());
    Section section = section(merged, problems);
    List<String> ofStandbyCluster =
        section(LenientValues.mapOf(configKey), new Problems())
            .section("standby_cluster")
            .lines("create_replica_methods");
    Optional<PostgresqlSection> read =
        PostgresqlSection.of(section, Path.of("/"), ofStandbyCluster);
    return problems.isEmpty() ? read.orElse(local.postgresql()) : local.postgresql();
  }

  /** The keys of both layers. */
  static Map<String, Object> merged(Map<String, Object> configKey, LocalConfiguration local) {
    Map<String, Object> merged =
        LenientValues.mapOf(LenientValues.mapOf(configKey).getOrDefault("postgresql", Map.of()));
    merged.keySet().removeAll(NEVER_DYNAMIC);
    SortedMap<String, Object> parameters = byName(merged.get(PARAMETERS));
    local
        .postgresqlAsWritten()
        .forEach((key, value) -> {
          if (key.equals(PARAMETERS)) {
            byName(value)
                .forEach((name, each) -> {
                  if (!CommandLineParameter.isOnlyDynamic(name)) {
                    parameters.put(name, each);
                  }
                });
          } else if (!key.equals("use_slots")) {
            merged.put(key, value);
          }
        });
    merged.put(PARAMETERS, parameters);
    return merged;
  }

  /**
   * The server's parameters: defaults of those that all members must agree on, and everything that
   * is configured. Rejected values fall back to the default, with a warning.
   */
  static SortedMap<String, String> parameters(Map<String, Object> merged, List<String> warnings) {
    SortedMap<String, Object> written = byName(merged.get(PARAMETERS));
    SortedMap<String, String> parameters = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    written.forEach((name, value) -> {
      if (value instanceof Map) {
        warnings.add(
            "`postgresql.parameters."
                + name
                + "` is ignored: expected a single value, not a mapping");
      } else if (CommandLineParameter.isNeverSettable(name)) {
        warnings.add(
            "`postgresql.parameters."
                + name
                + "` is ignored: the agent sets it from `postgresql.listen` and `scope`");
      } else if (!CommandLineParameter.isOnlyDynamic(name)) {
        parameters.put(
            name, value instanceof List<?> list ? joined(list) : LenientValues.text(value));
      }
    });
    for (CommandLineParameter each : CommandLineParameter.ALL) {
      parameters.put(each.name(), accepted(each, written, warnings));
    }
    boolean inSegments = !written.containsKey(CommandLineParameter.WAL_KEEP_SIZE);
    parameters.put(
        CommandLineParameter.WAL_KEEP_SIZE,
        accepted(
            inSegments ? CommandLineParameter.KEEP_SEGMENTS : CommandLineParameter.KEEP_SIZE,
            written,
            warnings));
    return parameters;
  }

  /** Joins a list, such as {@code shared_preload_libraries}, with commas. */
  private static String joined(List<?> values) {
    return values.stream().map(LenientValues::text).collect(Collectors.joining(", "));
  }

  private static String accepted(
      CommandLineParameter parameter, SortedMap<String, Object> written, List<String> warnings) {
    Object value = written.get(parameter.name());
    Optional<String> read = Optional.ofNullable(value).flatMap(parameter.reader());
    if (value != null && read.isEmpty()) {
      warnings.add(
          "`postgresql.parameters.%s` is `%s`; expected %s; using %s"
              .formatted(
                  parameter.name(),
                  LenientValues.text(value),
                  parameter.accepted(),
                  parameter.fallback()));
    }
    return read.orElse(parameter.fallback());
  }

  private static SortedMap<String, Object> byName(@org.jspecify.annotations.Nullable Object value) {
    SortedMap<String, Object> byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    if (value != null) {
      byName.putAll(LenientValues.mapOf(value));
    }
    return byName;
  }

  private static Section section(Map<String, Object> values, Problems problems) {
    return Section.of(PathValues.document(values), problems);
  }
}
