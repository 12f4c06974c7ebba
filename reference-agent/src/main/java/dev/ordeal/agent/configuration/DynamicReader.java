package dev.ordeal.agent.configuration;

import dev.ordeal.agent.configuration.values.LenientValues;
import dev.ordeal.agent.configuration.values.Section;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.DynamicSettings.Failover;
import dev.ordeal.agent.policy.model.DynamicSettings.Postgresql;
import dev.ordeal.agent.policy.model.DynamicSettings.Rewind;
import dev.ordeal.agent.policy.model.DynamicSettings.Slots;
import dev.ordeal.agent.policy.model.DynamicSettings.StandbyCluster;
import dev.ordeal.agent.policy.model.DynamicSettings.SynchronousReplication;
import dev.ordeal.agent.policy.model.DynamicSettings.Timing;
import dev.ordeal.agent.policy.model.SynchronousMode;
import dev.ordeal.yaml.Problem;
import dev.ordeal.yaml.Problems;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Determines the effective settings of this node: defaults, overridden by the key {@code config},
 * overridden by what the local configuration may override. Pure. An invalid value is replaced by
 * the previous one or the default, with a warning.
 */
public final class DynamicReader {
  private static final DynamicSettings DEFAULTS = DynamicSettings.DEFAULTS;
  private static final Duration FAST_TIMEOUT = Duration.ofMillis(400);
  private static final Duration LEAST_FAST_TIMEOUT = Duration.ofMillis(100);
  private static final Duration LEAST_HEALTH_TIMEOUT = Duration.ofSeconds(5);
  private static final List<String> RECOVERY_OF_STANDBY_CLUSTER =
      List.of("restore_command", "archive_cleanup_command", "recovery_min_apply_delay");
  private static final List<String> OWN_RECOVERY_PARAMETERS =
      List.of(
          "primary_conninfo",
          "primary_slot_name",
          "standby_mode",
          "trigger_file",
          "promote_trigger_file");

  private final Section root;
  private final Section postgresql;
  private final Map<String, Object> merged;
  private final KnownParameters known;
  private final List<String> warnings = new ArrayList<>();

  private DynamicReader(
      Section root, Section postgresql, Map<String, Object> merged, KnownParameters known) {
    this.root = root;
    this.postgresql = postgresql;
    this.merged = merged;
    this.known = known;
  }

  /**
   * Settings and the corrections they needed.
   *
   * @param warnings one line each, for the log
   * @param configuration the key {@code config} as applied: with the previous value in place of
   *     each one that cannot be read
   */
  public record Reading(
      DynamicSettings settings, List<String> warnings, Map<String, Object> configuration) {
    public Reading {
      warnings = List.copyOf(warnings);
    }
  }

  /** The settings if every member is a reference agent, without the warnings. */
  public static DynamicSettings of(Map<String, Object> configKey, LocalConfiguration local) {
    return read(configKey, local, false).settings();
  }

  /** As below, without a previous configuration and for any parameters of the server. */
  public static Reading read(
      Map<String, Object> configKey, LocalConfiguration local, boolean foreignMembers) {
    return read(configKey, Map.of(), local, foreignMembers, KnownParameters.UNCHECKED);
  }

  /**
   * The settings of this node.
   *
   * @param configKey the key {@code config}; empty where it is absent or not a JSON object
   * @param before the configuration in effect, which replaces values that cannot be read
   * @param foreignMembers whether the cluster has members of another kind, so that Patroni's
   *     minimum times apply
   * @param known the parameters that the installed server accepts
   */
  public static Reading read(
      Map<String, Object> configKey,
      Map<String, Object> before,
      LocalConfiguration local,
      boolean foreignMembers,
      KnownParameters known) {
    List<String> warnings = new ArrayList<>();
    Map<String, Object> valid = new LinkedHashMap<>(configKey);
    Map<String, Object> section =
        PreviousParameters.kept(postgresqlOf(configKey), postgresqlOf(before), known, warnings);
    if (!warnings.isEmpty()) {
      valid.put("postgresql", section);
    }
    Reading reading = readOrKeep(valid, before, local, foreignMembers, known);
    warnings.addAll(reading.warnings());
    return new Reading(reading.settings(), warnings, reading.configuration());
  }

  private static Map<String, Object> postgresqlOf(Map<String, Object> configKey) {
    return LenientValues.mapOf(LenientValues.mapOf(configKey).getOrDefault("postgresql", Map.of()));
  }

  private static Reading readOrKeep(
      Map<String, Object> configKey,
      Map<String, Object> before,
      LocalConfiguration local,
      boolean foreignMembers,
      KnownParameters known) {
    Map<String, Object> written = SlotsReader.withBareSlots(configKey);
    var problems = new Problems();
    Reading asWritten = read(written, local, foreignMembers, known, List.of(), problems);
    if (problems.isEmpty()) {
      return new Reading(asWritten.settings(), asWritten.warnings(), configKey);
    }
    Map<String, Object> previous = SlotsReader.withBareSlots(before);
    Map<String, Object> corrected = LenientValues.mapOf(written);
    List<Map<String, Object>> protectedSlots = new ArrayList<>();
    List<String> warnings = new ArrayList<>();
    for (Problem problem : problems.inOrder().stream().distinct().toList()) {
      String path = problem.position().file();
      Optional<Map<String, Object>> slots = SlotsReader.affectedBy(path);
      String result;
      if (PathValues.copy(previous, corrected, path)) {
        result = "keeping the previous value";
      } else if (slots.isPresent()) {
        protectedSlots.add(slots.get());
        result =
            slots.get().isEmpty()
                ? "no slots will be dropped"
                : "the slot will be neither created nor dropped";
      } else {
        result = "using the default";
      }
      warnings.add(problem.message() + "; " + problem.hint() + "; " + result);
    }
    Reading reading = read(corrected, local, foreignMembers, known, protectedSlots, new Problems());
    warnings.addAll(reading.warnings());
    return new Reading(reading.settings(), warnings, corrected);
  }

  private static Reading read(
      Map<String, Object> configKey,
      LocalConfiguration local,
      boolean foreignMembers,
      KnownParameters known,
      List<Map<String, Object>> protectedSlots,
      Problems problems) {
    Map<String, Object> values = LenientValues.mapOf(configKey);
    Section written = Section.of(PathValues.document(values), problems).section("postgresql");
    written.section("parameters");
    written.section("recovery_conf");
    Map<String, Object> merged = EffectivePostgresql.merged(configKey, local);
    values.put("postgresql", merged);
    Section root = Section.of(PathValues.document(values), problems);
    Section postgresql = root.section("postgresql");
    // Only checked here, so that an invalid command or method keeps its previous value too.
    PostgresqlSection.of(postgresql, Path.of("/"));
    var reader = new DynamicReader(root, postgresql, merged, known);
    return new Reading(reader.settings(foreignMembers, protectedSlots), reader.warnings, configKey);
  }

  private DynamicSettings settings(
      boolean foreignMembers, List<Map<String, Object>> protectedSlots) {
    Timing timing = timing(foreignMembers);
    Optional<StandbyCluster> standbyCluster = standbyCluster();
    SortedMap<String, String> written = EffectivePostgresql.parameters(merged, warnings);
    SortedMap<String, String> recovery = recoveryAmong(written);
    written.keySet().removeAll(recovery.keySet());
    SortedMap<String, String> parameters =
        known.accepted("postgresql.parameters", written, warnings);
    return new DynamicSettings(
        timing,
        failover(),
        synchronous(standbyCluster.isPresent()),
        root.truth("failsafe_mode", DEFAULTS.failsafeMode()),
        root.truth("pause", DEFAULTS.paused()),
        new Slots(
            postgresql.truth("use_slots", DEFAULTS.slots().used()),
            SlotsReader.permanent(root, warnings),
            Stream.concat(SlotsReader.ignored(root).stream(), protectedSlots.stream()).toList(),
            root.seconds("member_slots_ttl").orElse(DEFAULTS.slots().memberTtl())),
        new Rewind(
            postgresql.truth("use_pg_rewind", DEFAULTS.rewind().used()),
            postgresql.truth("remove_data_directory_on_rewind_failure", false),
            postgresql.truth("remove_data_directory_on_diverged_timelines", false)),
        (int) root.whole("max_timelines_history", 0, 0, Integer.MAX_VALUE),
        new Postgresql(
            parameters,
            recoveryParameters(recovery, standbyCluster),
            parameters.containsKey("hba_file") ? List.of() : postgresql.lines("pg_hba"),
            parameters.containsKey("ident_file") ? List.of() : postgresql.lines("pg_ident")),
        standbyCluster);
  }

  private Timing timing(boolean foreignMembers) {
    Timing defaults = DEFAULTS.timing();
    return TimingRules.corrected(
        new Timing(
            root.seconds("ttl").orElse(defaults.timeToLive()),
            root.seconds("loop_wait").orElse(defaults.loopWait()),
            root.seconds("retry_timeout").orElse(defaults.retryTimeout())),
        foreignMembers ? TimingRules.LEAST_OF_PATRONI : TimingRules.LEAST_OF_REFERENCE_AGENT,
        warnings);
  }

  private Failover failover() {
    Failover defaults = DEFAULTS.failover();
    return new Failover(
        root.whole("maximum_lag_on_failover", defaults.maximumLag(), 0, Long.MAX_VALUE),
        root.truth("check_timeline", defaults.checkTimeline()),
        seconds("primary_start_timeout", "master_start_timeout")
            .orElse(defaults.primaryStartTimeout()),
        seconds("primary_stop_timeout", "master_stop_timeout").filter(Duration::isPositive),
        fastTimeout(),
        healthTimeout());
  }

  /** A value such as 0 may be meant as "never", so it does not become the minimum. */
  private Optional<Duration> healthTimeout() {
    Optional<Duration> timeout = root.seconds("primary_health_timeout");
    if (timeout.isPresent() && timeout.get().compareTo(LEAST_HEALTH_TIMEOUT) < 0) {
      warnings.add(
          "primary_health_timeout is below its minimum of "
              + LEAST_HEALTH_TIMEOUT.toSeconds()
              + "s; using the default");
      return Optional.empty();
    }
    return timeout;
  }

  private Optional<Duration> fastTimeout() {
    Duration timeout = root.seconds("fast_failover_timeout").orElse(FAST_TIMEOUT);
    if (timeout.compareTo(LEAST_FAST_TIMEOUT) < 0) {
      warnings.add(
          "fast_failover_timeout is below its minimum; using "
              + LEAST_FAST_TIMEOUT.toMillis()
              + "ms");
      timeout = LEAST_FAST_TIMEOUT;
    }
    return root.truth("fast_failover", false) ? Optional.of(timeout) : Optional.empty();
  }

  private SynchronousReplication synchronous(boolean standbyCluster) {
    SynchronousReplication defaults = DEFAULTS.synchronous();
    return new SynchronousReplication(
        standbyCluster ? SynchronousMode.OFF : synchronousMode(),
        root.truth("synchronous_mode_strict", defaults.strict()),
        (int) root.whole("synchronous_node_count", 1, 1, 1_000),
        root.whole("maximum_lag_on_syncnode", defaults.maximumLag(), -1, Long.MAX_VALUE));
  }

  private Optional<Duration> seconds(String name, String oldName) {
    return root.seconds(root.has(name) ? name : oldName);
  }

  private SynchronousMode synchronousMode() {
    boolean quorum =
        root.value("synchronous_mode")
            .map(value -> LenientValues.text(value).strip().toLowerCase(Locale.ROOT))
            .filter("quorum"::equals)
            .isPresent();
    if (quorum) {
      return SynchronousMode.QUORUM;
    }
    return root.read("synchronous_mode", "`on`, `off` or `quorum`", LenientValues::truth)
            .orElse(false)
        ? SynchronousMode.ON
        : SynchronousMode.OFF;
  }

  private Optional<StandbyCluster> standbyCluster() {
    Section section = root.section("standby_cluster");
    Optional<String> host = section.text("host");
    Optional<Integer> port =
        section.has("port")
            ? Optional.of((int) section.whole("port", 5432, 1, 65535))
            : Optional.empty();
    if (host.isEmpty() && port.isEmpty() && section.text("restore_command").isEmpty()) {
      return Optional.empty();
    }
    SortedMap<String, String> recovery = new TreeMap<>();
    for (String name : RECOVERY_OF_STANDBY_CLUSTER) {
      section.text(name).ifPresent(value -> recovery.put(name, value));
    }
    return Optional.of(
        new StandbyCluster(
            host,
            port,
            section.text("primary_slot_name"),
            recovery,
            section.lines("create_replica_methods")));
  }

  /** Since PostgreSQL 12 recovery parameters are ordinary ones, and are configured among them. */
  private static SortedMap<String, String> recoveryAmong(SortedMap<String, String> parameters) {
    SortedMap<String, String> recovery = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    parameters.forEach((name, value) -> {
      String lower = name.toLowerCase(Locale.ROOT);
      if (RecoveryParameters.NAMES.contains(lower) || OWN_RECOVERY_PARAMETERS.contains(lower)) {
        recovery.put(name, value);
      }
    });
    return recovery;
  }

  /**
   * {@code recovery_conf}, unless the parameters include recovery parameters; the settings of a
   * standby cluster take precedence.
   */
  private SortedMap<String, String> recoveryParameters(
      SortedMap<String, String> amongOthers, Optional<StandbyCluster> standbyCluster) {
    SortedMap<String, String> recovery = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    recovery.putAll(amongOthers.isEmpty() ? postgresql.textsByName("recovery_conf") : amongOthers);
    recovery
        .keySet()
        .removeIf(name -> OWN_RECOVERY_PARAMETERS.contains(name.toLowerCase(Locale.ROOT)));
    recovery.entrySet().removeIf(each -> isIgnoredTarget(each.getKey(), each.getValue()));
    standbyCluster.ifPresent(cluster -> recovery.putAll(cluster.recoveryParameters()));
    return known.accepted("postgresql.recovery_conf", recovery, warnings);
  }

  /** A replica always follows the latest timeline to its end; targets belong to a bootstrap. */
  private boolean isIgnoredTarget(String name, String value) {
    boolean isTarget = name.toLowerCase(Locale.ROOT).startsWith("recovery_target");
    if (isTarget && !value.isEmpty() && !value.equals("latest")) {
      warnings.add("`" + name + "` is ignored: a replica has no recovery target");
    }
    return isTarget;
  }
}
