package dev.ordeal.assess.failures;

import dev.ordeal.environment.plan.DynamicConfiguration;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.promises.Capability;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.json.JsonMapper;

/**
 * What the user's files tell about the features that have a standard failure of their own.
 *
 * @param archive the value of {@code archive} that gives a copy the user's kind of archive
 * @param alerts the value of a scenario's key {@code alerts}, in JSON
 */
public record ClusterFeatures(
    EnvironmentPlan plan, Optional<String> archive, Optional<String> alerts) {
  /**
   * @param parameters the cluster's PostgreSQL parameters by name
   */
  public static ClusterFeatures of(
      EnvironmentPlan plan,
      Function<String, Optional<String>> parameters,
      Optional<String> alerts) {
    boolean isCopy = plan.offers(Capability.MANAGED_SETTINGS) && !plan.hasArchive();
    return new ClusterFeatures(
        plan,
        parameters
            .apply("archive_command")
            .filter(_ ->
                isCopy
                    && parameters
                        .apply("archive_mode")
                        .filter(mode -> mode.matches("on|true|always"))
                        .isPresent())
            .filter(command -> !command.strip().matches("|(.*/)?true|:|cd \\.|exit 0"))
            .map(command -> command.contains("pgbackrest") ? "pgbackrest" : "on"),
        alerts);
  }

  /** Why the failure of a feature does not apply; empty if it does. */
  public Optional<String> lack(StandardFailure failure) {
    return switch (failure) {
      case POOLED_MAINTENANCE ->
          Optional.of("there is no pooler in front").filter(_ -> plan.frontPooler().isEmpty());
      case RESTORE ->
          Optional.of("the files show no WAL archive")
              .filter(_ -> archive.isEmpty() && !plan.offers(Capability.RESTORE));
      case CHANGE_STREAM ->
          slot().isEmpty()
              ? Optional.of("the files show no permanent logical slot")
              : Optional.of("the files do not set `wal_level: logical`")
                  .filter(_ -> !plan.hasLogicalWal());
      case ALERTS -> Optional.of("it needs --alerts").filter(_ -> alerts.isEmpty());
      default -> Optional.empty();
    };
  }

  /** The first permanent slot of the workload's database. */
  private Optional<String> slot() {
    return DynamicConfiguration.slots(plan)
        .propertyStream()
        .filter(slot -> slot.getValue().path("database").asString("").equals("ordeal"))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /**
   * @param path of the environment's file, quoted
   */
  String environment(StandardFailure failure, String path) {
    return archive
        .filter(_ -> failure == StandardFailure.RESTORE)
        .map(kind -> "{ based-on: %s, archive: %s }".formatted(path, kind))
        .orElse(path);
  }

  /** Further keys of the workload, each after a comma. */
  String workload(StandardFailure failure) {
    return switch (failure) {
      case POOLED_MAINTENANCE -> ", statement-limit: 60s, queue-limit: 60s";
      case CHANGE_STREAM ->
          ", consumer: { slot: %s, interval: 100ms }".formatted(quoted(slot().orElse("")));
      default -> "";
    };
  }

  /** A template with the placeholders of features filled in. */
  String fill(String template) {
    return template
        // A cluster that already runs has its own backups.
        .replace("${BACKUP}", plan.offers(Capability.RUNNING_CLUSTER) ? "wait: 1s" : "backup: {}")
        .replace("${ALERTS}", alerts.orElse(""));
  }

  private static String quoted(String text) {
    return JsonMapper.shared().writeValueAsString(text);
  }
}
