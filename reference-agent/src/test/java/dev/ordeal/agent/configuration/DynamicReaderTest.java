package dev.ordeal.agent.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.configuration.values.LenientValues;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Impairment;
import dev.ordeal.agent.policy.model.SynchronousMode;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class DynamicReaderTest {
  private static DynamicReader.Reading read(Map<String, Object> config) {
    return DynamicReader.read(config, Local.minimal(), false);
  }

  private static DynamicSettings settings(Map<String, Object> config) {
    DynamicReader.Reading reading = read(config);
    assertThat(reading.warnings()).isEmpty();
    return reading.settings();
  }

  @Test
  void nothing_configured_is_the_defaults_and_the_parameters_all_members_agree_on() {
    DynamicSettings settings = settings(Map.of());
    assertThat(settings)
        .usingRecursiveComparison()
        .ignoringFields("postgresql.parameters")
        .isEqualTo(DynamicSettings.DEFAULTS);
    assertThat(settings.postgresql().parameters())
        .isEqualTo(
            new TreeMap<>(
                Map.ofEntries(
                    Map.entry("wal_level", "replica"),
                    Map.entry("hot_standby", "on"),
                    Map.entry("max_connections", "100"),
                    Map.entry("max_wal_senders", "10"),
                    Map.entry("max_replication_slots", "10"),
                    Map.entry("max_worker_processes", "8"),
                    Map.entry("max_prepared_transactions", "0"),
                    Map.entry("max_locks_per_transaction", "64"),
                    Map.entry("track_commit_timestamp", "off"),
                    Map.entry("wal_log_hints", "on"),
                    Map.entry("wal_keep_size", "128MB"))));
  }

  @Test
  void values_may_be_text_with_units() {
    DynamicSettings settings =
        settings(
            Map.ofEntries(
                Map.entry("ttl", "5"),
                Map.entry("loop_wait", 0.5),
                Map.entry("retry_timeout", "2s"),
                Map.entry("maximum_lag_on_failover", "16MB"),
                Map.entry("maximum_lag_on_syncnode", "-1"),
                Map.entry("member_slots_ttl", "10min"),
                Map.entry("check_timeline", "on"),
                Map.entry("failsafe_mode", "true"),
                Map.entry("pause", "yes"),
                Map.entry("synchronous_mode", "on"),
                Map.entry("synchronous_mode_strict", 1),
                Map.entry("synchronous_node_count", "2"),
                Map.entry("max_timelines_history", "7"),
                Map.entry("primary_stop_timeout", 30)));
    assertThat(settings.timing().timeToLive()).isEqualTo(Duration.ofSeconds(5));
    assertThat(settings.timing().loopWait()).isEqualTo(Duration.ofMillis(500));
    assertThat(settings.timing().retryTimeout()).isEqualTo(Duration.ofSeconds(2));
    assertThat(settings.failover().maximumLag()).isEqualTo(16_777_216);
    assertThat(settings.synchronous().maximumLag()).isEqualTo(-1);
    assertThat(settings.slots().memberTtl()).isEqualTo(Duration.ofMinutes(10));
    assertThat(settings.failover().checkTimeline()).isTrue();
    assertThat(settings.failsafeMode()).isTrue();
    assertThat(settings.paused()).isTrue();
    assertThat(settings.synchronous().mode()).isEqualTo(SynchronousMode.ON);
    assertThat(settings.synchronous().strict()).isTrue();
    assertThat(settings.synchronous().nodeCount()).isEqualTo(2);
    assertThat(settings.maximumTimelinesHistory()).isEqualTo(7);
    assertThat(settings.failover().primaryStopTimeout()).contains(Duration.ofSeconds(30));
  }

  @ParameterizedTest
  @CsvSource({"quorum, QUORUM", "Quorum, QUORUM", "on, ON", "true, ON", "off, OFF", "no, OFF"})
  void synchronous_mode_is_a_switch_or_the_word_quorum(String word, SynchronousMode mode) {
    assertThat(settings(Map.of("synchronous_mode", word)).synchronous().mode()).isEqualTo(mode);
  }

  @Test
  void old_names_are_read_where_the_new_ones_are_absent() {
    assertThat(settings(Map.of("master_start_timeout", 60)).failover().primaryStartTimeout())
        .isEqualTo(Duration.ofMinutes(1));
    assertThat(
            settings(Map.of("master_start_timeout", 60, "primary_start_timeout", 0))
                .failover()
                .primaryStartTimeout())
        .isZero();
    assertThat(settings(Map.of("master_stop_timeout", "5")).failover().primaryStopTimeout())
        .contains(Duration.ofSeconds(5));
    assertThat(settings(Map.of("primary_stop_timeout", 0)).failover().primaryStopTimeout())
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "ttl, soon, `ttl` is `soon`; expected a number of seconds",
    "failsafe_mode, maybe, `failsafe_mode` is `maybe`; expected `on` or `off`",
    "maximum_lag_on_failover, -5, `maximum_lag_on_failover` is `-5`; expected an integer from 0"
        + " to 9223372036854775807",
    "synchronous_node_count, 0, "
        + "`synchronous_node_count` is `0`; expected an integer from 1 to 1000",
    "primary_start_timeout, -1, `primary_start_timeout` is `-1`; expected a number of seconds"
  })
  void a_bad_value_falls_back_with_a_warning(String key, String value, String warning) {
    DynamicReader.Reading reading = read(Map.of(key, value));
    assertThat(reading.warnings()).containsExactly(warning + "; using the default");
    assertThat(reading.settings()).isEqualTo(settings(Map.of()));
  }

  private static final Map<String, Object> BEFORE =
      Map.of(
          "ttl",
          60,
          "slots",
          Map.of("a", Map.of("type", "physical")),
          "postgresql",
          Map.of(
              "use_slots",
              false,
              "pg_hba",
              List.of("local all all trust"),
              "recovery_conf",
              Map.of("restore_command", "cp"),
              "parameters",
              Map.of("work_mem", "8MB")));

  private static List<Map<String, Object>> unreadable() {
    return List.of(
        Map.of("ttl", "thirty"),
        Map.of("ttl", List.of(60)),
        Map.of("slots", List.of("a")),
        Map.of("postgresql", List.of(Map.of("parameters", Map.of()))),
        config("parameters", List.of(Map.of("work_mem", "16MB"))),
        config("parameters", "work_mem"),
        config("recovery_conf", List.of("restore_command")),
        config("use_slots", "perhaps"),
        config("pg_hba", Map.of("local", "all")),
        config("pg_hba", List.of(Map.of("local all all", "trust"))));
  }

  @ParameterizedTest
  @MethodSource("unreadable")
  void what_cannot_be_read_leaves_what_held_before(Map<String, Object> change) {
    Map<String, Object> after = new HashMap<>(BEFORE);
    change.forEach((key, value) ->
        after.merge(
            key,
            value,
            (old, fresh) -> {
              Map<String, Object> both = LenientValues.mapOf(old);
              both.putAll(LenientValues.mapOf(fresh));
              return key.equals("postgresql") && fresh instanceof Map ? both : fresh;
            }));
    DynamicReader.Reading reading =
        DynamicReader.read(after, BEFORE, Local.minimal(), false, KnownParameters.UNCHECKED);
    assertThat(reading.settings()).isEqualTo(settings(BEFORE));
    assertThat(reading.configuration()).isEqualTo(BEFORE);
    assertThat(reading.warnings())
        .singleElement()
        .asString()
        .endsWith("keeping the previous value");
  }

  @Test
  void foreign_members_bring_back_their_least_values() {
    Map<String, Object> config = Map.of("ttl", 5, "loop_wait", 1, "retry_timeout", 1);
    DynamicReader.Reading reading = DynamicReader.read(config, Local.minimal(), true);
    assertThat(reading.settings().timing().timeToLive()).isEqualTo(Duration.ofSeconds(20));
    assertThat(reading.settings().timing().retryTimeout()).isEqualTo(Duration.ofSeconds(3));
    assertThat(reading.warnings()).hasSize(2);
    assertThat(DynamicReader.of(config, Local.minimal()).timing().timeToLive())
        .isEqualTo(Duration.ofSeconds(5));
  }

  @Test
  void times_of_the_local_file_count_for_nothing() {
    DynamicSettings settings =
        DynamicReader.of(
            Map.of(), Local.with("ttl: 5\nloop_wait: 1\nstandby_cluster: {host: x}\n"));
    assertThat(settings).isEqualTo(settings(Map.of()));
  }

  @Test
  void slots_are_physical_unless_they_say_otherwise() {
    DynamicSettings settings =
        settings(
            Map.of(
                "slots",
                Map.of("a", Map.of()),
                "ignore_slots",
                List.of(Map.of("name", "b", "type", "physical"))));
    assertThat(settings.slots().permanent()).isEqualTo(Map.of("a", Map.of("type", "physical")));
    assertThat(settings.slots().ignored()).containsExactly(Map.of("name", "b", "type", "physical"));
    assertThat(settings(Map.of("permanent_slots", Map.of("c", Map.of()))).slots().permanent())
        .containsOnlyKeys("c");
    assertThat(settings(Map.of("slots", Collections.singletonMap("d", null))).slots().permanent())
        .isEqualTo(Map.of("d", Map.of("type", "physical")));
  }

  @Test
  void a_standby_cluster_needs_a_host_or_an_archive_to_follow() {
    assertThat(
            settings(Map.of("standby_cluster", Map.of("primary_slot_name", "x"))).standbyCluster())
        .isEmpty();
    DynamicSettings settings =
        settings(
            Map.of(
                "standby_cluster",
                Map.of("host", "other", "port", "5433", "restore_command", "cp"),
                "postgresql",
                Map.of(
                    "recovery_conf",
                    Map.of(
                        "restore_command",
                        "scp",
                        "recovery_target_timeline",
                        "latest",
                        "primary_conninfo",
                        "x"))));
    assertThat(settings.standbyCluster().orElseThrow().host()).contains("other");
    assertThat(settings.standbyCluster().orElseThrow().port()).isEqualTo(Optional.of(5433));
    assertThat(settings.postgresql().recoveryParameters())
        .isEqualTo(Map.of("restore_command", "cp"));
  }

  @Test
  void a_standby_cluster_may_be_copied_in_its_own_way_and_no_commit_waits_in_it() {
    DynamicSettings settings =
        settings(
            Map.of(
                "synchronous_mode",
                true,
                "standby_cluster",
                Map.of("restore_command", "cp", "create_replica_methods", List.of("mine"))));
    assertThat(settings.standbyCluster().orElseThrow().createReplicaMethods())
        .containsExactly("mine");
    assertThat(settings.isSynchronous()).isFalse();
  }

  private static Map<String, Object> config(String key, Object value) {
    return Map.of("postgresql", Map.of(key, value));
  }

  @Test
  void a_standby_cluster_sets_the_recovery_parameters_of_its_servers() {
    Map<String, Object> cluster =
        Map.of("host", "far", "archive_cleanup_command", "clean", "recovery_min_apply_delay", "1h");
    assertThat(settings(Map.of("standby_cluster", cluster)).postgresql().recoveryParameters())
        .isEqualTo(Map.of("archive_cleanup_command", "clean", "recovery_min_apply_delay", "1h"));
  }

  @Test
  void fast_failover_has_a_timeout_only_while_it_is_on() {
    Function<Map<String, Object>, Optional<Duration>> timeout =
        config -> read(config).settings().failover().fastTimeout();
    assertThat(timeout.apply(Map.of("fast_failover_timeout", 1))).isEmpty();
    assertThat(timeout.apply(Map.of("fast_failover", true))).contains(Duration.ofMillis(400));
    assertThat(timeout.apply(Map.of("fast_failover", "on", "fast_failover_timeout", "250ms")))
        .contains(Duration.ofMillis(250));
    Map<String, Object> tooShort = Map.of("fast_failover", true, "fast_failover_timeout", 0.01);
    assertThat(timeout.apply(tooShort)).contains(Duration.ofMillis(100));
    assertThat(read(tooShort).warnings())
        .containsExactly("fast_failover_timeout is below its minimum; using 100ms");
  }

  @Test
  void the_health_timeout_follows_ttl_unless_it_is_set() {
    Function<Map<String, Object>, Duration> timeout =
        config -> Impairment.timeout(read(config).settings());
    assertThat(timeout.apply(Map.of("ttl", 40))).hasSeconds(40);
    assertThat(timeout.apply(Map.of("ttl", 5))).hasSeconds(10);
    assertThat(timeout.apply(Map.of("primary_health_timeout", "2min"))).hasMinutes(2);
    assertThat(timeout.apply(Map.of("primary_health_timeout", 0))).hasSeconds(30);
    assertThat(read(Map.of("primary_health_timeout", 0)).warnings())
        .containsExactly("primary_health_timeout is below its minimum of 5s; using the default");
  }
}
