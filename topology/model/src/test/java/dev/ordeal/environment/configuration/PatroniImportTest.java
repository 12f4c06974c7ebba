package dev.ordeal.environment.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.Replication;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PatroniImportTest {
  private static final String FILE = "agent: { configuration-file: patroni.yml }\n";

  @TempDir Path folder;

  private static ConfiguredPlan read(String file) {
    return ConfiguredPlan.of("agent: { configuration-file: " + file + " }\n");
  }

  private ConfiguredPlan written(String configuration, String environment) throws IOException {
    Files.writeString(folder.resolve("patroni.yml"), configuration);
    return ConfiguredPlan.of(folder, environment);
  }

  @Test
  void the_layout_of_debian_is_taken_over() {
    EnvironmentPlan plan = read("debian/18-main.yml").plan();

    AgentPlan agent = plan.agent();
    assertThat(agent.kind()).isEqualTo(AgentPlan.Kind.PATRONI);
    assertThat(agent.timeToLive()).isEqualTo(Duration.ofSeconds(30));
    assertThat(agent.loopWait()).isEqualTo(Duration.ofSeconds(10));
    assertThat(agent.retryTimeout()).isEqualTo(Duration.ofSeconds(10));
    assertThat(agent.configuration()).containsEntry("check_timeline", "true");
    assertThat(agent.configuration().get("postgresql"))
        .contains("\"use_pg_rewind\": true")
        .contains("\"remove_data_directory_on_diverged_timelines\": true");
    assertThat(plan.parameters())
        .as("Patroni takes max_connections from the dynamic configuration only")
        .isEqualTo(
            Map.of(
                "wal_level", "replica",
                "hot_standby", "on",
                "max_connections", "100",
                "max_wal_senders", "10",
                "max_replication_slots", "10"));
  }

  @Test
  void autobase_is_taken_over_with_slots_that_fit() {
    ConfiguredPlan read = read("autobase/patroni.yml");

    EnvironmentPlan plan = read.plan();
    assertThat(plan.replication())
        .isEqualTo(new Replication(Replication.Mode.SYNCHRONOUS, 1, 1048576));
    assertThat(plan.agent().configuration())
        .containsEntry("failsafe_mode", "true")
        .containsEntry("master_start_timeout", "300")
        .containsEntry(
            "slots",
            "{\"debezium\": {\"type\": \"logical\", \"plugin\": \"pgoutput\","
                + " \"database\": \"ordeal\"}}");
    assertThat(plan.parameters())
        .containsOnlyKeys(
            "max_connections",
            "superuser_reserved_connections",
            "effective_cache_size",
            "wal_level",
            "hot_standby_feedback");
    assertThat(read.notes())
        .containsExactly(
            "autobase/patroni.yml: imported: ttl 30, loop_wait 10, retry_timeout 10,"
                + " maximum_lag_on_failover 1048576, synchronous_mode true,"
                + " synchronous_node_count 1, master_start_timeout 300, failsafe_mode true,"
                + " slots debezium, use_pg_rewind true, use_slots true,"
                + " remove_data_directory_on_rewind_failure false,"
                + " remove_data_directory_on_diverged_timelines false, 5 PostgreSQL parameters,"
                + " the store's default timers, 3 store members, data checksums on",
            "autobase/patroni.yml: replaced by Ordeal's own: databases and plugins of slots,"
                + " postgresql.listen, postgresql.connect_address, postgresql.data_dir,"
                + " postgresql.bin_dir, postgresql.pgpass, postgresql.authentication,"
                + " shared_buffers, huge_pages, max_wal_size, wal_keep_size, archive_mode,"
                + " archive_command, shared_preload_libraries, pg_stat_statements.max,"
                + " auto_explain.log_min_duration, password_encryption, unix_socket_directories,"
                + " scope, name, namespace, log, restapi, etcd3",
            "autobase/patroni.yml: ignored: postgresql.create_replica_methods,"
                + " postgresql.basebackup, bootstrap.method, watchdog");
  }

  @Test
  void pigsty_may_have_a_quorum_that_is_strict() {
    ConfiguredPlan read = read("pigsty/patroni.yml");

    EnvironmentPlan plan = read.plan();
    assertThat(plan.replication().mode()).isEqualTo(Replication.Mode.QUORUM);
    assertThat(plan.replication().synchronousStandbys()).isEqualTo(2);
    assertThat(plan.agent().configuration())
        .containsEntry("synchronous_mode_strict", "true")
        .containsEntry("maximum_lag_on_syncnode", "-1");
    assertThat(read.notes().getLast())
        .isEqualTo(
            "pigsty/patroni.yml: ignored: pg_version, tags.clonefrom, tags.version,"
                + " bootstrap.method");
  }

  @Test
  void tags_hold_for_the_node_of_that_name() throws IOException {
    String configuration = "{scope: a, name: db2, tags: {nofailover: true, nosync: false, dc: x}}";
    String file = "agent: { configuration-file: patroni.yml }\n";

    ConfiguredPlan named = written(configuration, "nodes: [db1, db2, db3]\n" + file);
    assertThat(named.plan().agent().tagsOf(new NodeName("db2")))
        .isEqualTo(Map.of("nofailover", "true"));
    assertThat(named.plan().agent().tagsOf(new NodeName("db1"))).isEmpty();
    assertThat(named.notes().getFirst()).endsWith("tags.nofailover true of db2");
    assertThat(named.notes().getLast()).isEqualTo("patroni.yml: ignored: tags.dc");

    ConfiguredPlan counted = written(configuration, file);
    assertThat(counted.plan().agent().tags()).containsOnlyKeys("node1");
    assertThat(counted.notes().getFirst()).endsWith("tags.nofailover true of node1");
  }

  @Test
  void the_guide_of_percona_is_taken_over() {
    ConfiguredPlan read = read("percona/patroni.yml");

    assertThat(read.plan().parameters()).containsEntry("max_wal_senders", "5").hasSize(6);
    assertThat(read.notes().getLast()).endsWith(", watchdog");
  }

  @Test
  void the_output_of_show_config_is_taken_over() {
    ConfiguredPlan read = read("edb/show-config.yml");

    EnvironmentPlan plan = read.plan();
    assertThat(plan.agent().timeToLive()).isEqualTo(Duration.ofSeconds(20));
    assertThat(plan.replication()).isEqualTo(new Replication(Replication.Mode.STRICT, 1, 32 << 20));
    assertThat(plan.agent().configuration().get("postgresql"))
        .as("without the key, Patroni does not rewind")
        .isEqualTo("{\"use_pg_rewind\": false, \"use_slots\": false}");
    assertThat(plan.parameters())
        .isEqualTo(Map.of("max_connections", "300", "synchronous_commit", "remote_apply"));
    assertThat(read.notes().getLast()).isEqualTo("edb/show-config.yml: ignored: pause");
  }

  @Test
  void absent_keys_have_the_defaults_of_patroni() throws IOException {
    AgentPlan agent =
        written("scope: mine\n", "agent: { configuration-file: patroni.yml }").plan().agent();

    assertThat(agent.timeToLive()).isEqualTo(Duration.ofSeconds(30));
    assertThat(agent.loopWait()).isEqualTo(Duration.ofSeconds(10));
    assertThat(agent.retryTimeout()).isEqualTo(Duration.ofSeconds(10));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          use_pg_rewind: no      | "use_pg_rewind": false
          use_pg_rewind:         | "use_pg_rewind": false
          use_pg_rewind: On      | "use_pg_rewind": true
          use_pg_rewind: "false" | "use_pg_rewind": true
          use_slots: "off"       | "use_slots": false
          use_slots:             | "use_slots": false
          """)
  void switches_have_the_values_that_patroni_gives_them(String line, String expected)
      throws IOException {
    AgentPlan agent = written("failsafe_mode: off\npostgresql:\n  " + line, FILE).plan().agent();

    assertThat(agent.configuration().get("postgresql")).contains(expected);
    assertThat(agent.configuration()).containsEntry("failsafe_mode", "false");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {ttl: 10, loop_wait: 2, retry_timeout: 3} | 20 | 2 | 3  | ttl from 10 to 20
          {ttl: 25}                                 | 25 | 5 | 10 | loop_wait from 10 to 5
          {ttl: 20, retry_timeout: 20}              | 20 | 1 | 9  | loop_wait from 10 to 1, retry_timeout from 20 to 9
          {loop_wait: 0, retry_timeout: 1}          | 30 | 1 | 3  | loop_wait from 0 to 1, retry_timeout from 1 to 3
          """)
  void times_are_adjusted_as_patroni_does(
      String configuration, int ttl, int loopWait, int retryTimeout, String note)
      throws IOException {
    ConfiguredPlan read = written(configuration, FILE);

    AgentPlan agent = read.plan().agent();
    assertThat(agent.timeToLive()).hasSeconds(ttl);
    assertThat(agent.loopWait()).hasSeconds(loopWait);
    assertThat(agent.retryTimeout()).hasSeconds(retryTimeout);
    assertThat(read.notes()).contains("patroni.yml: adjusted as Patroni does: " + note);
  }

  @Test
  void the_reference_agent_keeps_short_times() throws IOException {
    String environment = "agent: { configuration-file: patroni.yml, kind: reference }";

    assertThat(
            written("{ttl: 10, loop_wait: 2, retry_timeout: 3}", environment)
                .plan()
                .agent()
                .timeToLive())
        .hasSeconds(10);
  }

  @Test
  void a_time_in_the_environment_is_refused_and_not_adjusted() throws IOException {
    assertThat(written("ttl: 30", "agent: { configuration-file: patroni.yml, ttl: 10s }").errors())
        .containsExactly(
            "mine.yaml:1:48: Patroni does not accept a ttl of less than 20s; use at least 20s");
  }

  @Test
  void a_lag_with_a_unit_is_ignored_as_by_patroni() throws IOException {
    ConfiguredPlan read = written("maximum_lag_on_failover: 16MB", FILE);

    assertThat(read.plan().replication().maximumLagOnFailoverBytes()).isEqualTo(1 << 20);
    assertThat(read.notes().getLast()).endsWith("from 16MB to 1048576 (it takes no unit)");
  }

  @Test
  void a_priority_of_zero_is_a_tag_and_nofailover_false_overrides_it() throws IOException {
    String environment = "nodes: [n, m, o]\n" + FILE;
    var node = new NodeName("n");

    assertThat(
            written("{name: n, tags: {failover_priority: 0}}", environment)
                .plan()
                .agent()
                .tagsOf(node))
        .isEqualTo(Map.of("failover_priority", "0"));
    assertThat(
            written("{name: n, tags: {failover_priority: 0, nofailover: no}}", environment)
                .plan()
                .agent()
                .tagsOf(node))
        .isEqualTo(Map.of("failover_priority", "0", "nofailover", "false"));
  }

  @Test
  void keys_of_the_environment_replace_placeholders() throws IOException {
    EnvironmentPlan plan =
        written(
                """
                ttl: ${LEASE}
                maximum_lag_on_failover: __LAG__
                synchronous_mode: on
                synchronous_node_count: $COUNT
                """,
                """
                agent: { configuration-file: patroni.yml, ttl: 40s }
                replication: { standbys: 2, maximum-lag-on-failover: 2MB }
                """)
            .plan();

    assertThat(plan.agent().timeToLive()).hasSeconds(40);
    assertThat(plan.replication())
        .isEqualTo(new Replication(Replication.Mode.SYNCHRONOUS, 2, 2 << 20));
  }

  @Test
  void keys_of_the_environment_win() throws IOException {
    ConfiguredPlan read =
        written(
            """
            ttl: 40
            synchronous_mode: true
            synchronous_node_count: 2
            failsafe_mode: true
            postgresql: { parameters: { work_mem: 4MB, fsync: off } }
            """,
            """
            replication: { mode: asynchronous }
            agent:
              kind: reference
              ttl: 35s
              configuration-file: patroni.yml
              configuration: { failsafe_mode: false, check_timeline: true }
            postgresql: { parameters: { work_mem: 8MB } }
            """);

    EnvironmentPlan plan = read.plan();
    assertThat(plan.agent().kind()).isEqualTo(AgentPlan.Kind.REFERENCE);
    assertThat(plan.agent().timeToLive()).isEqualTo(Duration.ofSeconds(35));
    assertThat(plan.agent().loopWait()).isEqualTo(Duration.ofSeconds(10));
    assertThat(plan.agent().configuration())
        .containsEntry("failsafe_mode", "false")
        .containsEntry("check_timeline", "true");
    assertThat(plan.replication().mode()).isEqualTo(Replication.Mode.ASYNCHRONOUS);
    assertThat(plan.parameters())
        .isEqualTo(Map.of("work_mem", "8MB", "fsync", "off", "max_connections", "100"));
    assertThat(read.notes().getFirst()).doesNotContain("ttl", "synchronous_mode", "failsafe");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ttl: __TTL__                            | patroni.yml:1:6: expected a whole number for `ttl`; use a value such as 30
          services: {}                            | patroni.yml:1:1: this is not a Patroni configuration; specify patroni.yml, or the output of `patronictl show-config`
          just words                              | patroni.yml:1:1: this is not a Patroni configuration; specify patroni.yml, or the output of `patronictl show-config`
          'ttl: {{ ttl }}'                        | patroni.yml:1:7: a key must be a scalar, not a list or mapping; if this is a template, render it first
          """)
  void a_mistake_has_its_place_in_the_configuration(String configuration, String expected)
      throws IOException {
    assertThat(written(configuration, "agent: { configuration-file: patroni.yml }").errors())
        .containsExactly(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          agent: { configuration-file: patroni.yaml }     | mine.yaml:1:30: there is no file `patroni.yaml`; use a path relative to the folder of this file
          agent: { configuration-file: . }                | mine.yaml:1:30: there is no file `.`; use a path relative to the folder of this file
          agent: { configuration-file: "a\\0b" }          | mine.yaml:1:30: there is no file `a\\u0000b`; use a path relative to the folder of this file
          agent: { configuration-file: [patroni.yml] }    | mine.yaml:1:30: expected a string, not a list; write at least one character
          proxy: { configuration-file: patroni.yml }      | patroni.yml:1:1: no `listen` or `backend` section has servers; specify an HAProxy configuration file
          """)
  void a_wrong_path_has_its_place_in_the_environment(String environment, String expected)
      throws IOException {
    assertThat(written("ttl: 30\n", environment).errors()).containsExactly(expected);
  }
}
