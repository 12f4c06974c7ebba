package dev.ordeal.agent.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KnownParametersTest {
  private static final String DESCRIBED =
      """
      archive_command	sighup	Log	STRING				Archives.
      archive_mode	postmaster	Log	ENUM	off			Allows it.
      autovacuum_max_workers	postmaster	Autovacuum	INTEGER	0	1	262143	At once.
      autovacuum_vacuum_cost_delay	sighup	Autovacuum	REAL	0	-1	100	Sleeps.
      fsync	sighup	Log	BOOLEAN	TRUE			Is safe.
      new_size	sighup	Log	INTEGER	0	1	100	Of a version to come.
      restore_command	sighup	Log	STRING				Fetches.
      synchronous_commit	user	Log	ENUM	on			Waits.
      TimeZone	user	Time	STRING				Shows times.
      work_mem	user	Memory	INTEGER	0	64	2147483647	For sorting.
      """;

  private final List<String> warnings = new ArrayList<>();

  private static KnownParameters server(String version) {
    return KnownParameters.of("postgres (PostgreSQL) " + version + " (Debian)", DESCRIBED);
  }

  private SortedMap<String, String> possible(String version, Map<String, String> written) {
    return server(version).accepted("p", new TreeMap<>(written), warnings);
  }

  @Test
  void a_name_that_the_server_does_not_know_is_left_out() {
    assertThat(
            possible(
                "15.18",
                Map.of(
                    "work_men", "64MB", "stats_temp_directory", "/run/stats", "Work_Mem", "8MB")))
        .containsOnlyKeys("Work_Mem");
    assertThat(warnings)
        .containsExactly(
            "`p.stats_temp_directory` is ignored: PostgreSQL 15 has no such parameter",
            "`p.work_men` is ignored: PostgreSQL 15 has no such parameter; did you mean"
                + " `work_mem`?");
  }

  @Test
  void parameters_of_extensions_are_taken_unseen() {
    assertThat(possible("15.18", Map.of("auto_explain.log_min_duration", "odd")))
        .containsEntry("auto_explain.log_min_duration", "odd");
    assertThat(warnings).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"my-extension.on", "a.b.c", "a.1b", "two words", ""})
  void what_no_file_of_the_server_can_name_is_left_out(String name) {
    assertThat(possible("15.18", Map.of(name, "1"))).isEmpty();
    assertThat(warnings).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      nullValues = "left out",
      value = {
        "work_mem, 64MB, 64MB",
        "work_mem, 64 MB, 64 MB",
        "work_mem, 0x40, 0x40",
        "work_mem, 64mb, left out",
        "work_mem, 64s, left out",
        "work_mem, much, left out",
        "work_mem, 1kB, 64",
        "work_mem, 5000TB, 2147483647",
        "autovacuum_max_workers, 3, 3",
        "autovacuum_max_workers, 0, 1",
        "autovacuum_vacuum_cost_delay, 1.5ms, 1.5ms",
        "autovacuum_vacuum_cost_delay, -5, -1",
        "new_size, 3GB, 3GB",
        "new_size, 3XB, left out",
        "fsync, on, on",
        "fsync, Yes, Yes",
        "fsync, n, left out",
        "fsync, o, left out",
        "fsync, maybe, left out",
        "archive_mode, Always, Always",
        "archive_mode, true, true",
        "archive_mode, sometimes, left out",
        "synchronous_commit, remote_apply, remote_apply",
        "TimeZone, Europe/Berlin, Europe/Berlin"
      })
  void a_value_that_the_server_refuses_is_left_out_and_one_beyond_a_limit_is_the_limit(
      String name, String value, String taken) {
    SortedMap<String, String> possible = possible("15.18", Map.of(name, value));
    assertThat(possible.get(name)).isEqualTo(taken);
    assertThat(warnings).hasSize(value.equals(taken) ? 0 : 1);
  }

  @ParameterizedTest
  @CsvSource({
    "15.7, restrict_nonsystem_relation_kind, false",
    "15.8, restrict_nonsystem_relation_kind, true",
    "17.0, restrict_nonsystem_relation_kind, true",
    "17.11, composite_type_mismatch, false",
    "17.12, composite_type_mismatch, true",
    "15.18, force_parallel_mode, true",
    "16.4, force_parallel_mode, false",
    "13.1, jit_expressions, true",
    "18beta1, trace_connection_negotiation, true"
  })
  void some_parameters_are_known_though_the_server_does_not_describe_them(
      String version, String name, boolean known) {
    assertThat(possible(version, Map.of(name, "off")).containsKey(name)).isEqualTo(known);
  }

  @Test
  void of_a_server_that_says_nothing_everything_is_taken() {
    assertThat(KnownParameters.of("no version", DESCRIBED)).isSameAs(KnownParameters.UNCHECKED);
    assertThat(KnownParameters.of("postgres (PostgreSQL) 15.18", ""))
        .isSameAs(KnownParameters.UNCHECKED);
    assertThat(
            KnownParameters.UNCHECKED.accepted(
                "p", new TreeMap<>(Map.of("any", "thing")), warnings))
        .containsEntry("any", "thing");
  }

  @Test
  void settings_hold_what_the_server_knows_alone() {
    Map<String, Object> postgresql =
        Map.of(
            "parameters", Map.of("work_men", "64MB", "work_mem", "8MB"),
            "recovery_conf", Map.of("restore_comand", "cp", "restore_command", "cp"));
    DynamicReader.Reading reading =
        DynamicReader.read(
            Map.of("postgresql", postgresql), Map.of(), Local.minimal(), false, server("15.18"));
    assertThat(reading.settings().postgresql().parameters())
        .containsEntry("work_mem", "8MB")
        .doesNotContainKey("work_men");
    assertThat(reading.settings().postgresql().recoveryParameters())
        .containsOnlyKeys("restore_command");
    assertThat(reading.warnings())
        .filteredOn(each -> each.contains("did you mean"))
        .extracting(each -> each.replaceAll(" .*", ""))
        .containsExactly(
            "`postgresql.parameters.work_men`", "`postgresql.recovery_conf.restore_comand`");
  }
}
