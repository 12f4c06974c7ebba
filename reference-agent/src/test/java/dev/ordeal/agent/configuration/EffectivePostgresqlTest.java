package dev.ordeal.agent.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.DynamicSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The section {@code postgresql}, from the dynamic and the local configuration. */
class EffectivePostgresqlTest {
  private static DynamicReader.Reading read(Map<String, Object> config) {
    return DynamicReader.read(config, Local.minimal(), false);
  }

  private static DynamicSettings settings(Map<String, Object> config) {
    DynamicReader.Reading reading = read(config);
    assertThat(reading.warnings()).isEmpty();
    return reading.settings();
  }

  @Test
  void a_parameter_that_is_a_list_may_be_written_as_one() {
    DynamicReader.Reading reading =
        read(
            config(
                "parameters",
                Map.of(
                    "shared_preload_libraries",
                    List.of("auto_explain", "pg_stat_statements"),
                    "work_mem",
                    Map.of("value", "8MB"))));
    assertThat(reading.settings().postgresql().parameters())
        .containsEntry("shared_preload_libraries", "auto_explain, pg_stat_statements")
        .doesNotContainKey("work_mem");
    assertThat(reading.warnings()).singleElement().asString().contains("work_mem");
  }

  @Test
  void local_parameters_lie_over_dynamic_ones_name_by_name_in_any_letter_case() {
    DynamicSettings settings =
        DynamicReader.of(
            config(
                "parameters",
                Map.of("work_mem", "4MB", "DateStyle", "ISO", "log_statement", "all")),
            Local.withPostgresql("parameters: {Work_Mem: 8MB, datestyle: German}"));
    assertThat(settings.postgresql().parameters())
        .containsEntry("work_mem", "8MB")
        .containsEntry("datestyle", "German")
        .containsEntry("log_statement", "all")
        .hasSize(11 + 3);
  }

  @Test
  void what_all_members_agree_on_is_not_taken_from_the_local_file() {
    DynamicSettings settings =
        DynamicReader.of(
            config("parameters", Map.of("max_connections", "200")),
            Local.withPostgresql(
                "parameters: {max_connections: 500, wal_keep_size: 1GB, port: 5555,"
                    + " cluster_name: mine}"));
    assertThat(settings.postgresql().parameters())
        .containsEntry("max_connections", "200")
        .containsEntry("wal_keep_size", "128MB")
        .doesNotContainKeys("port", "cluster_name");
  }

  @ParameterizedTest
  @CsvSource({
    "max_connections, 25, max_connections, 25",
    "max_connections, 24, max_connections, 100",
    "max_connections, many, max_connections, 100",
    "max_wal_senders, 2, max_wal_senders, 10",
    "max_replication_slots, 3, max_replication_slots, 10",
    "max_worker_processes, 1, max_worker_processes, 8",
    "max_prepared_transactions, 0, max_prepared_transactions, 0",
    "max_locks_per_transaction, 31, max_locks_per_transaction, 64",
    "wal_level, hot_standby, wal_level, replica",
    "wal_level, logical, wal_level, logical",
    "wal_level, minimal, wal_level, replica",
    "hot_standby, off, hot_standby, on",
    "track_commit_timestamp, 1, track_commit_timestamp, on",
    "wal_log_hints, off, wal_log_hints, off",
    "wal_log_hints, perhaps, wal_log_hints, on",
    "wal_keep_size, 1GB, wal_keep_size, 1GB",
    "wal_keep_size, 256, wal_keep_size, 256MB",
    "wal_keep_size, 15MB, wal_keep_size, 128MB",
    "wal_keep_segments, 4, wal_keep_size, 64MB",
    "wal_keep_segments, 0, wal_keep_size, 128MB"
  })
  void parameters_of_the_whole_cluster_are_checked(
      String name, String value, String usedName, String used) {
    DynamicReader.Reading reading = read(config("parameters", Map.of(name, value)));
    assertThat(reading.settings().postgresql().parameters())
        .containsEntry(usedName, used)
        .hasSize(11);
    boolean fellBack =
        List.of("24", "many", "2", "3", "1", "31", "minimal", "perhaps", "15MB").contains(value)
                && !name.startsWith("track")
            || (name.equals("hot_standby") && value.equals("off"))
            || (name.equals("wal_keep_segments") && value.equals("0"));
    assertThat(reading.warnings()).hasSize(fellBack ? 1 : 0);
  }

  @Test
  void a_rejected_parameter_is_reported() {
    assertThat(read(config("parameters", Map.of("max_connections", 10))).warnings())
        .containsExactly(
            "`postgresql.parameters.max_connections` is `10`; expected 25 or more; using 100");
  }

  @Test
  void a_parameter_set_to_null_is_not_set() {
    Map<String, Object> parameters = new HashMap<>();
    parameters.put("work_mem", null);
    parameters.put("max_connections", null);
    assertThat(settings(config("parameters", parameters))).isEqualTo(settings(Map.of()));
  }

  @Test
  void local_switches_of_postgresql_count_for_more_but_not_use_slots() {
    DynamicSettings settings =
        DynamicReader.of(
            Map.of("postgresql", Map.of("use_pg_rewind", true, "use_slots", false)),
            Local.withPostgresql("use_pg_rewind: off\nuse_slots: on"));
    assertThat(settings.rewind().used()).isFalse();
    assertThat(settings.slots().used()).isFalse();
  }

  @Test
  void host_rules_come_from_the_nearest_layer_and_not_where_a_file_is_named() {
    Map<String, Object> config = config("pg_hba", List.of("host all all 0.0.0.0/0 md5"));
    assertThat(settings(config).postgresql().hba()).containsExactly("host all all 0.0.0.0/0 md5");
    assertThat(
            DynamicReader.of(config, Local.withPostgresql("pg_hba: ['local all all trust']"))
                .postgresql()
                .hba())
        .containsExactly("local all all trust");
    assertThat(
            DynamicReader.of(config, Local.withPostgresql("parameters: {hba_file: /etc/hba.conf}"))
                .postgresql()
                .hba())
        .isEmpty();
  }

  @Test
  void addresses_and_users_never_come_from_the_dynamic_configuration() {
    Map<String, Object> config =
        Map.of(
            "postgresql",
            Map.of(
                "listen", "evil:1",
                "data_dir", "/evil",
                "authentication", Map.of("replication", Map.of("username", "evil")),
                "callbacks", Map.of("on_start", "/bin/hello"),
                "bin_dir", "/usr/bin"));
    PostgresqlSection section = EffectivePostgresql.section(config, Local.minimal());
    assertThat(section.files().dataDirectory()).hasToString("/data");
    assertThat(section.addresses().listen().port()).isEqualTo(5432);
    assertThat(section.logins().replication().username()).contains("replicator");
    assertThat(section.commands().callbacks()).containsEntry("on_start", "/bin/hello");
    assertThat(section.program("pg_ctl")).isEqualTo("/usr/bin/pg_ctl");
    assertThat(section.logins().passwordFile()).hasToString("/home/dba/pgpass");
  }

  @Test
  void a_dynamic_section_that_makes_no_sense_leaves_the_local_one() {
    LocalConfiguration local = Local.minimal();
    assertThat(
            EffectivePostgresql.section(
                Map.of("postgresql", Map.of("pg_ctl_timeout", "never")), local))
        .isEqualTo(local.postgresql());
  }

  @Test
  void a_primary_archives_its_wal_if_both_parameters_enable_it() {
    assertThat(settings(config("parameters", Map.of("archive_mode", "on"))).isArchiving())
        .isFalse();
    assertThat(settings(config("parameters", Map.of("archive_command", "cp"))).isArchiving())
        .isFalse();
    assertThat(
            settings(
                    config("parameters", Map.of("archive_mode", "always", "archive_command", "cp")))
                .isArchiving())
        .isTrue();
    assertThat(
            settings(config("parameters", Map.of("archive_mode", false, "archive_command", "cp")))
                .isArchiving())
        .isFalse();
  }

  /** Since PostgreSQL 12 they are ordinary parameters. */
  @Test
  void recovery_parameters_among_the_others_take_the_place_of_recovery_conf() {
    DynamicSettings settings =
        settings(
            Map.of(
                "postgresql",
                Map.of(
                    "recovery_conf",
                    Map.of("restore_command", "scp", "recovery_target_timeline", "latest"),
                    "parameters",
                    Map.of(
                        "Restore_Command",
                        "cp",
                        "primary_conninfo",
                        "x",
                        "trigger_file",
                        "/tmp/promote",
                        "work_mem",
                        "8MB"))));
    assertThat(settings.postgresql().recoveryParameters())
        .isEqualTo(Map.of("Restore_Command", "cp"));
    assertThat(settings.hasArchive()).isTrue();
    assertThat(settings.postgresql().parameters())
        .containsEntry("work_mem", "8MB")
        .doesNotContainKeys("restore_command", "primary_conninfo", "trigger_file");
  }

  @Test
  void what_the_local_file_says_elsewhere_is_warned_of_among_dynamic_parameters() {
    assertThat(
            read(config("parameters", Map.of("port", 1234, "listen_addresses", "localhost")))
                .warnings())
        .hasSize(2)
        .allMatch(warning ->
            warning.contains("is ignored: the agent sets it from `postgresql.listen` and `scope`"));
  }

  private static Map<String, Object> config(String key, Object value) {
    return Map.of("postgresql", Map.of(key, value));
  }
}
