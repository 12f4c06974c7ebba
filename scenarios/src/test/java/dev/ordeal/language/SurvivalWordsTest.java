package dev.ordeal.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.yaml.Problem;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The words for maintenance, backups and alerts. */
class SurvivalWordsTest {
  @TempDir private Path folder;
  private final Problems problems = new Problems();

  private Optional<Scenario> read(String steps, String promise, String more) throws IOException {
    String text =
        "scenario: s\nenvironment: { based-on: three-nodes, archive: on }\nworkload: { writes: 50/s }\nsteps: [%s]\npromises: { %s }\n%s"
            .formatted(steps, promise, more);
    return ScenarioReader.read(Files.writeString(folder.resolve("s.yaml"), text), problems);
  }

  @Test
  void repetitions_may_be_nested() throws IOException {
    Scenario scenario =
        read(
                "{ repeat: 2, steps: [wait: 1s, { repeat: 2, steps: [wait: 2s] }] }, wait: 3s",
                "requests-failed: { exactly: 0 }",
                "")
            .orElseThrow();

    assertThat(scenario.steps())
        .extracting(Step::text)
        .containsExactly(
            "wait 1s", "wait 2s", "wait 2s", "wait 1s", "wait 2s", "wait 2s", "wait 3s");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          { repeat: 1000, steps: [{ repeat: 11, steps: [wait: 1s] }] } | requests-failed: { exactly: 0 } | more than 10000 steps
          { repeat: 3, steps: [kill: node9] } | requests-failed: { exactly: 0 } | node9
          wait: 1s | backup-restores: {} | there is no backup to restore
          restore-point: a, backup: {} | backup-restores: { to: a } | there is no backup before this restore point
          backup: {}, restore-point: before | backup-restores: { to: bfore } | there is no step `restore-point: bfore`
          kill: leader | alert-fires: { within: 5s } | needs `alerts` in the scenario
          """)
  void a_mistake_is_reported_once(String steps, String promise, String message) throws IOException {
    assertThat(read(steps, promise, "")).isEmpty();
    assertThat(problems.inOrder())
        .extracting(Problem::message)
        .singleElement()
        .asString()
        .contains(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          slots | feed | shop | logical | the consumer cannot read the slot `feed`
          slots | fead | ordeal | logical | there is no slot `fead`; did you mean `feed`?
          permanent_slots | fead | ordeal | logical | there is no slot `fead`; did you mean `feed`?
          slots | other | ordeal | logical | there is no slot `other`; declare it
          slots | feed | ordeal | replica | a logical slot needs `wal_level: logical`
          """)
  void a_slot_that_the_consumer_cannot_read_is_refused(
      String key, String slot, String database, String level, String message) throws IOException {
    String text =
        """
        scenario: s
        environment:
          based-on: three-nodes
          agent: { configuration: { %s: { feed: { type: logical, database: %s, plugin: pgoutput } } } }
          postgresql: { parameters: { wal_level: %s } }
        workload: { writes: 50/s, consumer: { slot: %s } }
        steps: [kill: leader]
        promises: { changes-delivered: {} }
        """
            .formatted(key, database, level, slot);

    assertThat(ScenarioReader.read(Files.writeString(folder.resolve("s.yaml"), text), problems))
        .isEmpty();
    assertThat(problems.inOrder()).singleElement().asString().contains(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          groups: [{ rules: [alert: AgentDown] }] | the rule files have no alert `AgentDwon`; did you mean `AgentDown`?
          groups: [{ rules: [record: agents] }] | these files have no alerting rule
          spec: { groups: [] } | save the `spec` of this PrometheusRule
          rule_files: [mine.yml] | mine.yml:1:1: a file of Prometheus rules needs the list `groups`
          groups: [ | mine.yml:1:10: invalid YAML
          """)
  void a_mistake_in_the_rules_is_reported_before_the_start(String rules, String message)
      throws IOException {
    Files.writeString(folder.resolve("mine.yml"), rules);

    assertThat(
            read(
                "kill: leader",
                "alert-fires: { alert: AgentDwon, within: 5s }",
                "alerts: { rules: mine.yml }"))
        .isEmpty();
    assertThat(problems.inOrder()).singleElement().asString().contains(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          versions: { postgresql: 16 } | PostgreSQL 16 has no failover slots
          nodes: 2 | a failover slot needs `wal_level: logical`
          pooler: { pause: on } | only a pooler in front is paused
          """)
  void an_environment_that_cannot_do_what_is_asked_is_refused(String keys, String message)
      throws IOException {
    String text =
        """
        scenario: s
        environment: { based-on: three-nodes, %s }
        workload: { writes: 50/s, consumer: { slot: feed, failover: on } }
        steps: [kill: leader]
        promises: { changes-delivered: {} }
        """
            .formatted(keys);

    assertThat(ScenarioReader.read(Files.writeString(folder.resolve("s.yaml"), text), problems))
        .isEmpty();
    assertThat(problems.inOrder()).extracting(Problem::message).contains(message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"alert-fires", "alerts-resolve"})
  void a_promise_about_the_alerts_of_a_fault_needs_one(String promise) throws IOException {
    Files.writeString(folder.resolve("a.yml"), "groups: [{ rules: [alert: AgentDown] }]");

    read("wait: 1s", promise + ": { within: 5s }", "alerts: { rules: a.yml }");

    assertThat(problems.inOrder())
        .extracting(Problem::message)
        .containsExactly("`" + promise + "` needs a fault");
  }

  @Test
  void a_stored_run_that_promises_an_alert_without_a_fault_opens() throws IOException {
    Files.writeString(folder.resolve("a.yml"), "groups: [{ rules: [alert: AgentDown] }]");
    Files.writeString(folder.resolve("run.json"), "{}");

    assertThat(read("wait: 1s", "alert-fires: { within: 5s }", "alerts: { rules: a.yml }"))
        .isPresent();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "---\n# groups: []\n", "groups:\n", "groups: []\n---\n"})
  void a_file_without_rules_is_accepted_beside_another(String text) throws IOException {
    Files.writeString(folder.resolve("a.yml"), text);
    Files.writeString(folder.resolve("b.yml"), "groups: [{ rules: [alert: AgentDown] }]");

    read(
        "kill: leader",
        "alert-fires: { alert: AgentDown, within: 5s }",
        "alerts: { rules: [a.yml, b.yml] }");

    assertThat(problems.inOrder()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          backup: { on: leader } | backup-restores: {} | '' | remove it, and write `{}`
          kill: leader | failed-requests: { exactly: 0 } | '' | did you mean `requests-failed`?
          kill: leader | false-alerts: { exactly: 0 } | alerts: { rules: . } | list each file
          kill: leader | false-alerts: { exactly: 0 } | alerts: { rules: "*.yml" } | list each file
          """)
  void a_mistake_has_a_hint_that_fits(String steps, String promise, String more, String hint)
      throws IOException {
    assertThat(read(steps, promise, more)).isEmpty();
    assertThat(problems.inOrder()).singleElement().asString().contains(hint);
  }

  @Test
  void a_missing_rule_file_is_named() throws IOException {
    assertThat(read("kill: leader", "false-alerts: { exactly: 0 }", "alerts: { rules: mine.yml }"))
        .isEmpty();
    assertThat(problems.inOrder())
        .extracting(Problem::message)
        .containsExactly("there is no file " + folder.resolve("mine.yml"));
  }

  @Test
  void a_password_in_the_url_of_prometheus_is_refused_and_not_repeated() throws IOException {
    assertThat(
            read(
                "kill: leader",
                "false-alerts: { exactly: 0 }",
                "alerts: { prometheus: 'https://me:made-up@prometheus.example' }"))
        .isEmpty();
    assertThat(problems.inOrder().toString())
        .contains("without a password")
        .doesNotContain("made-up");
  }
}
