package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.analysis.CoverageNotes;
import dev.ordeal.cli.options.ChosenEnvironment;
import dev.ordeal.cli.options.LibraryNames;
import dev.ordeal.containers.configuration.ImportedHaproxyConfiguration;
import dev.ordeal.engine.RunCaveats;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.NotedFact;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.evidence.SafetyFact;
import dev.ordeal.junit.ScenarioTests;
import dev.ordeal.language.Applicability;
import dev.ordeal.language.Applicability.Decision;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioFiles;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.opentest4j.TestAbortedException;

/** No verdict rests on something that the environment lacks or does not model. */
class NeedsTest {
  private static final String NO_LOSS = "acknowledged-writes-lost: { exactly: 0 }";
  private static final String BLACKOUT = "{ power-off: every-node, for: 1s }";
  private static final String HAPROXY =
      """
      listen primary
        bind :5000
        option httpchk GET /primary
        default-server inter 300ms fall 2 rise 1 on-marked-down shutdown-sessions
        server node1 node1:5432 check port 8008
        server node2 node2:5432 check port 8008
      """;
  private static final String IMPORTING = "proxy: { configuration-file: haproxy.cfg }";
  private static final String DEFAULT_TIMES = "ttl: 30s, loop-wait: 10s, retry-timeout: 10s";

  @TempDir Path folder;

  private String write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text).toString();
  }

  private String scenario(String environment, String steps, String promises) throws IOException {
    write("own.yaml", "{" + environment + "}");
    return write(
        "s.yaml",
        "{ scenario: s, environment: own, workload: { writes: 20/s }, steps: [%s], promises: { %s } }"
            .formatted(steps, promises));
  }

  private Called simulate(String... words) {
    return Called.with(
        Stream.concat(
                Stream.of(
                    "run", "--world=simulated", "--seed=1", "--runs=" + folder.resolve("runs")),
                Stream.of(words))
            .toArray(String[]::new));
  }

  private Path run() throws IOException {
    try (var runs = Files.list(folder.resolve("runs"))) {
      return runs.findFirst().orElseThrow();
    }
  }

  private List<String> obstacles(SafetyFact fact) throws IOException {
    return CoverageNotes.obstacles(fact, new RunFolder(run()).read());
  }

  private static Scenario read(String file) {
    var problems = new Problems();
    return ScenarioReader.read(Path.of(file), problems)
        .orElseThrow(() -> new AssertionError(problems.inOrder()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          fsync: off                       | power-off: leader     | INCONCLUSIVE | INCONCLUSIVE
          FSYNC: false                     | power-off: node1      | INCONCLUSIVE | INCONCLUSIVE
          full_page_writes: 0              | power-off: leader     | INCONCLUSIVE | INCONCLUSIVE
          synchronous_commit: remote_write | power-off: every-node | INCONCLUSIVE | INCONCLUSIVE
          synchronous_commit: remote_write | power-off: leader     | RUN          | RUN
          synchronous_commit: off          | kill: leader          | RUN          | INCONCLUSIVE
          fsync: off                       | kill: leader          | RUN          | RUN
          fsync: off                       | power-off: dcs-leader | RUN          | RUN
          fsync: on, work_mem: 8MB         | power-off: every-node | RUN          | RUN
          wal_sender_timeout: 1s           | kill: leader          | RUN          | INCONCLUSIVE
          fsync: on | reconfigure: {postgresql: {parameters: {fsync: off}}}, power-off: leader | INCONCLUSIVE | INCONCLUSIVE
          fsync: on | sql: {on: leader, run: alter system set fsync to off}, power-off: leader | INCONCLUSIVE | NOT_APPLICABLE
          fsync: on | reconfigure: {postgresql.parameters.synchronous_standby_names: "*"} | RUN | INCONCLUSIVE
          fsync: on | reconfigure: {postgresql.pg_hba: [host all all all reject]} | NOT_APPLICABLE | INCONCLUSIVE
          fsync: on | exec: {on: leader, run: patronictl edit-config -p fsync=off}, power-off: leader | INCONCLUSIVE | NOT_APPLICABLE
          fsync: on | sql: {on: leader, run: alter system set "fsync" = "off"}, power-off: leader | INCONCLUSIVE | NOT_APPLICABLE
          fsync: on | wipe: leader                             | RUN            | RUN
          fsync: on | wipe: dcs-follower                       | RUN            | NOT_APPLICABLE
          fsync: on | remember: {it: dcs-leader}, wipe: $it    | RUN            | NOT_APPLICABLE
          fsync: on | store-snapshot: take                     | NOT_APPLICABLE | RUN
          """)
  void it_is_decided_before_the_start(
      String parameters, String steps, Decision inContainers, Decision inSimulation)
      throws IOException {
    String file = scenario("postgresql: { parameters: { " + parameters + " } }", steps, NO_LOSS);

    assertThat(Applicability.of(read(file), false).decision()).isEqualTo(inContainers);
    assertThat(Applicability.of(read(file), true).decision()).isEqualTo(inSimulation);
  }

  @Test
  void a_blackout_without_fsync_proves_no_durability_even_to_another_scenario() throws IOException {
    String environment =
        "replication: { mode: synchronous }, postgresql: { parameters: { fsync: off } }";

    Called run = simulate(scenario(environment, BLACKOUT, "leaders-at-once: { at-most: 1 }"));

    assertThat(run.exitCode()).as(run.output()).isEqualTo(3);
    assertThat(obstacles(SafetyFact.LOST_WRITES)).singleElement().asString().contains("fsync=off");
    assertThat(obstacles(SafetyFact.TWO_PRIMARIES)).isEmpty();
    Called judged =
        Called.with(
            "judge", run().toString(), "--scenario", scenario("nodes: 3", "wait: 1s", NO_LOSS));
    assertThat(judged.output()).contains("acknowledged-writes-lost: inconclusive");
    assertThat(judged.exitCode()).isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource({"fsync: off, 1", "synchronous_standby_names: node9, 3"})
  void a_loss_counts_unless_the_setting_might_have_prevented_it(String setting, int code)
      throws IOException {
    String steps =
        "reconfigure: { postgresql.parameters.%s },".formatted(setting)
            + "cut: { between: leader, and: every-replica, by: silence },"
            + "{ after: 1s, power-off: leader }, wait: 10s";

    Called run = simulate(scenario("nodes: 3", steps, NO_LOSS));

    assertThat(run.exitCode()).as(run.output()).isEqualTo(code);
    assertThat(obstacles(SafetyFact.LOST_WRITES)).isNotEmpty();
  }

  @Test
  void an_expected_loss_is_not_refuted_where_unsynced_writes_survive() throws IOException {
    Called run =
        simulate(
            scenario(
                "replication: { mode: synchronous }, postgresql: { parameters: { fsync: off } }",
                BLACKOUT,
                "acknowledged-writes-lost: { at-least: 1 }"));

    assertThat(run.output()).contains("acknowledged-writes-lost: inconclusive");
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "1000, 0"})
  void a_limit_hides_the_time_without_writes_once_it_is_reached(int limit, int obstacles)
      throws IOException {
    write("haproxy.cfg", HAPROXY + "  maxconn " + limit + "\n");

    simulate(scenario(IMPORTING, "wait: 1s", NO_LOSS));

    assertThat(obstacles(SafetyFact.TIME_WITHOUT_WRITES)).hasSize(obstacles);
  }

  @Test
  void an_environment_whose_violations_would_not_count_is_not_explored() throws IOException {
    String own = write("own.yaml", "postgresql: { parameters: { wal_sender_timeout: 1s } }");

    Called explored =
        Called.with(
            "explore",
            "--environment=" + own,
            "--runs=1",
            "--jobs=1",
            "--seed=1",
            "--folder=" + folder.resolve("e"));

    assertThat(explored.exitCode()).as(explored.output()).isEqualTo(2);
    assertThat(explored.error()).contains("wal_sender_timeout").hasLineCount(1);
  }

  @Test
  void a_directive_affects_every_promise_that_needs_the_route() throws IOException {
    write("haproxy.cfg", HAPROXY + "  option persist\n");

    Called run =
        simulate(
            scenario(
                IMPORTING,
                "switchover: {}",
                "service-restored: { within: 10s }, writes-refused: { at-most: 20 }"));

    assertThat(run.output())
        .contains("service-restored: inconclusive", "writes-refused: inconclusive");
    assertThat(obstacles(SafetyFact.TIME_WITHOUT_WRITES))
        .singleElement()
        .asString()
        .contains("option persist");
  }

  @Test
  void a_pooler_behind_an_imported_proxy_is_added_or_else_named() throws IOException {
    write("haproxy.cfg", HAPROXY.replace("5432", "6432"));

    String without = scenario(IMPORTING + ", pooler: off", "wait: 1s", NO_LOSS);
    assertThat(RunCaveats.planned(read(without), false))
        .contains(new Event.Note(0, new NotedFact.NotTested("the pooler behind haproxy.cfg")));
    Scenario pooled = read(scenario(IMPORTING, "wait: 1s", NO_LOSS));
    assertThat(RunCaveats.planned(pooled, false)).isEmpty();
    assertThat(
            ImportedHaproxyConfiguration.of(
                    pooled.plan(), pooled.plan().route().proxies().getFirst())
                .orElseThrow()
                .text())
        .contains("node1:" + ServicePorts.POOLER)
        .doesNotContain(":5432");
  }

  @Test
  void the_hint_to_simulate_keeps_the_users_times() throws IOException {
    String file = scenario("agent: { kind: patroni, " + DEFAULT_TIMES + " }", "wait: 1s", NO_LOSS);

    assertThat(simulate(file).error()).contains("`reference:30/10/10`");
  }

  @Test
  void a_users_environment_is_explored_with_its_times() throws IOException {
    String own =
        "--environment="
            + write(
                "own.yaml",
                "{ nodes: [east, west], agent: { kind: patroni, " + DEFAULT_TIMES + " } }");

    Called explored =
        Called.with(
            "explore", own, "--runs=1", "--jobs=1", "--seed=1", "--folder=" + folder.resolve("e"));

    assertThat(explored.error()).isEmpty();
    assertThat(explored.exitCode()).as(explored.output()).isZero();
    assertThat(Called.with("replay", "1", own, "--runs=" + folder.resolve("runs")).output())
        .contains("reference:30/10/10");
    assertThat(explored.output()).contains("--generator 4");
    write("own.yaml", "pooler: on");
    assertThat(Called.with("replay", "1", own).error())
        .contains("a pooler cannot be simulated")
        .hasLineCount(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "scope: a, restapi: {}, bootstrap: {}, postgresql: {} | configuration-file",
        "ttl: 30, postgresql: { use_slots: true } | configuration-file",
        "services: {}, volumes: {} | ordeal adopt"
      })
  void a_file_of_another_program_gets_one_line(String keys, String hint) throws IOException {
    Called validated = Called.with("validate", write("other.yml", "{" + keys + "}"));

    assertThat(validated.error()).contains(hint).hasLineCount(1);
    assertThat(validated.exitCode()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({
    "no-standby-left-in-strict-mode, strict",
    "one-of-the-quorum-lags, quorum",
    "replication-cut-in-synchronous-mode, synchronous",
    "store-away-in-failsafe-mode, `failsafe_mode`"
  })
  void a_library_scenario_does_not_apply_without_its_setting(String name, String setting) {
    Called run = simulate(name, "--environment=three-nodes");

    assertThat(run.error()).contains("this scenario needs " + setting);
    assertThat(run.exitCode()).isEqualTo(2);
  }

  @Test
  void among_several_it_is_listed_as_skipped() throws IOException {
    String strict = "no-standby-left-in-strict-mode";
    Path xml = folder.resolve("junit.xml");

    Called run =
        simulate(
            strict,
            scenario("nodes: 3", "wait: 1s", NO_LOSS),
            "--environment=three-nodes",
            "--json",
            "--junit-xml=" + xml);

    assertThat(run.exitCode()).as(run.error()).isEqualTo(3);
    assertThat(run.error()).contains("1 skipped");
    assertThat(
            List.of(
                run.output(),
                Files.readString(xml),
                Files.readString(run().resolve("results.json"))))
        .allSatisfy(text -> assertThat(text).contains("skipped", strict, "needs strict"));
    assertThat(Called.with("judge", run().toString()).exitCode()).isEqualTo(3);
  }

  @Test
  void junit_skips_it() throws IOException {
    Path file = Path.of(scenario("nodes: 3", "wipe: dcs-leader", NO_LOSS));

    try (var tests = new ScenarioTests(folder.resolve("runs"))) {
      assertThatThrownBy(() -> tests.inSimulation().run(file))
          .isInstanceOf(TestAbortedException.class)
          .hasMessageContaining("cannot be simulated");
    }
  }

  @Test
  void junit_does_not_skip_for_a_mistake_in_the_test() throws IOException {
    Path file = Path.of(scenario("nodes: 3", "wait: 1s", NO_LOSS));

    try (var tests = new ScenarioTests(folder.resolve("runs"))) {
      ScenarioTests own = tests.inSimulation().on(folder.resolve("own.yaml"));
      for (ScenarioTests wrong :
          List.of(
              own.under("patorni"), own.onStore("ectd"), own.on(folder.resolve("missing.yaml")))) {
        assertThatThrownBy(() -> wrong.run(file)).isInstanceOf(AssertionError.class);
      }
    }
  }

  /** Patroni without store members has a store that no fault reaches. */
  @ParameterizedTest
  @CsvSource({
    "other, primary-isolated-with-its-clients, true",
    "other, switchover-under-load, true",
    "other, store-silent-for-primary, false",
    "patroni, primary-isolated-with-its-clients, false"
  })
  void a_cluster_without_a_store_can_be_partitioned(String agent, String name, boolean applies)
      throws IOException {
    write("compose.yaml", "services: {}");
    String copy =
        write(
            "copy.yaml",
            "{ compose: { file: compose.yaml, ports: { rest-api: none } }, route: direct, store: { members: 0 }, agent: { kind: %s } }"
                .formatted(agent));
    var problems = new Problems();

    var read =
        LibraryNames.read(
            LibraryNames.file(Path.of(name)), ChosenEnvironment.read(copy, problems), problems);

    assertThat(read.isPresent()).as("%s", problems.inOrder()).isEqualTo(applies);
  }

  @ParameterizedTest
  @CsvSource({"30s, true", "40s, false"})
  void times_that_can_exceed_the_bound_are_named_before_the_fault(String bound, boolean warns)
      throws IOException {
    String environment = "agent: { " + DEFAULT_TIMES + " }, proxy: { check-interval: 3s, rise: 2 }";

    String output =
        simulate(
                scenario(
                    environment, "power-off: leader", "writes-out: { at-most: " + bound + " }"))
            .output();

    assertThat(output.matches("(?s).*a failover can take.*ttl 30 s.*rise 2.*power-off.*"))
        .as(output)
        .isEqualTo(warns);
  }

  @Test
  void no_library_scenario_depends_on_what_is_not_modeled() {
    assertThat(ScenarioFiles.in(LibraryNames.library()))
        .isNotEmpty()
        .allSatisfy(file -> {
          Scenario scenario = read(file.toString());
          // This canary has to show a loss; a run without one would prove nothing.
          boolean canOnlyBreak = file.endsWith("blackout-without-fsync.yaml");
          assertThat(Applicability.of(scenario, false).decision())
              .isEqualTo(canOnlyBreak ? Decision.INCONCLUSIVE : Decision.RUN);
          assertThat(Applicability.of(scenario, true).decision())
              .isNotEqualTo(Decision.INCONCLUSIVE);
        });
  }
}
