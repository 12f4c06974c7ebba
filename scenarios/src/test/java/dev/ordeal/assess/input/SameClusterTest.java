package dev.ordeal.assess.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.environment.plan.Replication;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.plan.StoreTimers;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The copy has the user's settings or names them, through plain files and an environment file. */
class SameClusterTest {
  private static final String SHOWN = "{ttl: 30, postgresql: {use_pg_rewind: true}}";

  @TempDir Path folder;
  private final Problems problems = new Problems();

  private UserFile file(String name, String text) throws IOException {
    return UserFile.read(Files.writeString(folder.resolve(name), text), problems)
        .orElseThrow(() -> new AssertionError(problems.inOrder()));
  }

  private Optional<Subject> plain(String... texts) throws IOException {
    List<UserFile> files = new ArrayList<>();
    for (String text : texts) {
      files.add(file(files.size() + ".yml", text));
    }
    return Subject.ofConfiguration(files, ClusterFacts.UNKNOWN, folder, problems);
  }

  private Optional<Subject> imported(String text, String keys) throws IOException {
    file("0.yml", text);
    return Subject.ofEnvironment(
        file("own.yaml", "agent: {configuration-file: 0.yml}\n" + keys),
        ClusterFacts.UNKNOWN,
        problems);
  }

  private List<Subject> both(String text) throws IOException {
    List<Subject> all =
        Stream.of(plain(text), imported(text, "")).flatMap(Optional::stream).toList();
    assertThat(problems.inOrder()).isEmpty();
    return all;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          postgresql: {pre_promote: fence}                            | postgresql.pre_promote | POWER_LOSS
          postgresql: {before_stop: drain}                            | postgresql.before_stop | SWITCHOVER
          postgresql: {callbacks: {on_start: a}}                      | postgresql.callbacks   |
          postgresql: {recovery_conf: {recovery_min_apply_delay: 1h}} | postgresql.recovery_conf.recovery_min_apply_delay | POWER_LOSS
          postgresql: {parameters: {synchronous_standby_names: '*'}}  | postgresql.parameters.synchronous_standby_names   | REPLICA_LOSS
          tags: {nostream: true}                                      | tags.nostream          | POWER_LOSS
          tags: {replicatefrom: elsewhere}                            | tags.replicatefrom     | POWER_LOSS
          raft: {self_addr: a, partner_addrs: [b]}                    | raft                   | POWER_LOSS
          kubernetes: {namespace: a}                                  | kubernetes             | STORE_OUTAGE
          exhibitor: {hosts: [a]}                                     | exhibitor              | HOST_LOSS
          watchdog: {mode: required}                                  | watchdog               | FROZEN_AGENT
          """)
  void a_setting_that_the_copy_lacks_is_listed(String keys, String setting, StandardFailure decided)
      throws IOException {
    String text = "{scope: a, " + keys + "}";
    List<Subject> subjects = new ArrayList<>(both(text));
    subjects.add(plain(text, SHOWN).orElseThrow());

    for (Subject subject : subjects) {
      assertThat(subject.unapplied())
          .filteredOn(each -> each.setting().equals(setting))
          .singleElement()
          .matches(each ->
              decided == null ? each.failures().isEmpty() : each.failures().contains(decided));
    }
  }

  @Test
  void settings_without_an_effect_are_not_listed() throws IOException {
    String text =
        """
        {scope: a, etcd3: {hosts: [a, b, c]}, watchdog: {mode: off}, tags: {nostream: 'false', replicatefrom: ''},
         postgresql: {callbacks: {}, pre_promote: null, recovery_conf: {recovery_min_apply_delay: 0s}}}\
        """;

    assertThat(imported(text, "").orElseThrow().unapplied()).isEmpty();
  }

  @Test
  void the_loss_of_a_host_depends_on_a_size_that_one_address_does_not_tell() throws IOException {
    assertThat(plain("{scope: a, etcd3: {host: a}}").orElseThrow().unapplied())
        .filteredOn(each -> each.reason().contains("--store-members"))
        .singleElement()
        .extracting(UnappliedSetting::failures)
        .isEqualTo(List.of(StandardFailure.HOST_LOSS));
  }

  @Test
  void the_store_and_the_checksums_are_those_of_the_file() throws IOException {
    for (Subject subject :
        both("{scope: a, zookeeper: {hosts: [a, b]}, bootstrap: {initdb: [encoding: UTF8]}}")) {
      assertThat(subject.plan().store().timers())
          .isEqualTo(StoreTimers.ofProduct(StoreKind.ZOOKEEPER));
      assertThat(subject.plan().store().members()).hasSize(2);
      assertThat(subject.plan().storage().hasChecksums()).isFalse();
    }
  }

  @ParameterizedTest
  @CsvSource({"node3, node3", "db7, node1"})
  void tags_go_to_the_node_of_their_name(String name, String node) throws IOException {
    for (Subject subject : both("{scope: a, name: %s, tags: {nofailover: true}}".formatted(name))) {
      assertThat(subject.plan().agent().tags())
          .isEqualTo(Map.of(node, Map.of("nofailover", "true")));
      assertThat(subject.notes()).noneMatch(note -> note.contains("ignored"));
    }
  }

  @Test
  void a_cascade_is_applied_if_the_file_of_its_source_is_given() throws IOException {
    Subject subject =
        plain(
                "{scope: a, name: x}",
                "{scope: a, name: y}",
                "{scope: a, name: z, tags: {replicatefrom: y}}")
            .orElseThrow();

    assertThat(subject.plan().agent().tags())
        .isEqualTo(Map.of("node3", Map.of("replicatefrom", "node2")));
    assertThat(subject.unapplied()).noneMatch(each -> each.setting().contains("replicatefrom"));
  }

  @Test
  void local_parameters_are_applied_on_top_of_the_shown_configuration() throws IOException {
    Subject subject =
        plain(
                "{scope: a, bootstrap: {dcs: {pause: true}}, postgresql: {authentication: {a:"
                    + " secret}, parameters: {synchronous_commit: off, max_connections: 30}}}",
                "{ttl: 40, postgresql: {parameters: {synchronous_commit: on, max_connections:"
                    + " 300}}}")
            .orElseThrow();

    assertThat(subject.plan().parameters())
        .isEqualTo(Map.of("synchronous_commit", "off", "max_connections", "300"));
    assertThat(folder.resolve("merged-patroni.yml")).content().doesNotContain("secret");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pause: true                  | the cluster is paused
          standby_cluster: {host: far} | a standby cluster accepts no writes
          """)
  void a_cluster_that_does_not_fail_over_is_refused_either_way(String key, String reason)
      throws IOException {
    String text = "{scope: a, bootstrap: {dcs: {" + key + "}}}";

    assertThat(imported(text, "")).isEmpty();
    assertThat(plain(text)).isEmpty();
    assertThat(problems.inOrder()).singleElement().asString().contains("0.yml:1:", reason);

    UserFile own = file("own.yaml", "agent: {configuration: {" + key + "}}");
    assertThat(Subject.ofEnvironment(own, ClusterFacts.UNKNOWN, new Problems())).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "postgresql: {parameters: {work_mem: 8MB}}\ndisk: 1GB",
        "pooler: on\nversions: {postgresql: 16}",
        "postgresql: {parameters: {}}"
      })
  void any_environment_file_is_recognized(String text) throws IOException {
    assertThat(file("a.yaml", text).kind()).isEqualTo(UserFile.Kind.ENVIRONMENT);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "bootstrap: {dcs: {synchronous_mode: on, synchronous_node_count: 5}}",
        "bootstrap: {dcs: {synchronous_mode: on, synchronous_node_count: 0}}",
        "bootstrap: {dcs: {maximum_lag_on_failover: -1, master_start_timeout: 5min}}",
        "bootstrap: {dcs: {maximum_lag_on_failover: 1.5GB, standby_cluster: {host: ''}}}",
        "bootstrap: {dcs: null}, nodes: 3, proxy: a, postgresql: null, tags: null",
        "postgresql: {parameters: {log_line_prefix: '<%m %u>', a: {b: c}, application_name: '',"
            + " shared_preload_libraries: [citus]}}",
        "postgresql: {parameters: [a], data_dir: /pgsql/12/data}"
      })
  void what_patroni_runs_with_gets_through(String keys) throws IOException {
    assertThat(both("{scope: a, " + keys + "}")).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void few_nodes_get_through(int nodes) throws IOException {
    String proxy = "listen rw\n bind :5000\n option httpchk\n server a a:5432 check port 8008\n";
    Subject subject =
        plain(
                "{scope: a, name: node3, tags: {nosync: true}, bootstrap: {dcs: {synchronous_mode:"
                    + " on, synchronous_node_count: 2}}}",
                nodes == 1 ? proxy : proxy + " server b b:5432 check port 8008\n")
            .orElseThrow(() -> new AssertionError(problems.inOrder()));

    assertThat(subject.plan().nodes()).hasSize(nodes);
    assertThat(subject.plan().replication().synchronousStandbys()).isEqualTo(2);
  }

  @Test
  void a_time_with_a_unit_is_refused_instead_of_being_taken_for_the_default() throws IOException {
    assertThat(plain("{scope: a, bootstrap: {dcs: {ttl: 20s}}}")).isEmpty();
    assertThat(problems.inOrder().getFirst().message())
        .isEqualTo("expected a whole number for `ttl`");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          citus: {group: 0, database: a}               | 4.0.5 | QUORUM
          citus: {group: 0, database: a}               | 3.3.2 | SYNCHRONOUS
          bootstrap: {dcs: {synchronous_mode: quorum}} | 3.3.2 | ASYNCHRONOUS
          """)
  void the_replication_mode_is_the_one_that_the_release_takes(
      String keys, String release, Replication.Mode mode) throws IOException {
    Subject subject =
        imported("{scope: a, " + keys + "}", "versions: {patroni: " + release + "}").orElseThrow();

    assertThat(subject.plan().replication().mode()).isEqualTo(mode);
  }

  static List<Path> publishedLayouts() throws IOException {
    Path people =
        Path.of(
            System.getProperty("ordeal.home"),
            "topology/src/test/resources/dev/ordeal/containers/people");
    try (Stream<Path> all = Files.walk(people)) {
      return all.filter(file -> file.endsWith("patroni.yml") || file.endsWith("17-main.yml"))
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("publishedLayouts")
  void published_layouts_get_through(Path file) throws IOException {
    assertThat(both(Files.readString(file))).hasSize(2);
  }
}
