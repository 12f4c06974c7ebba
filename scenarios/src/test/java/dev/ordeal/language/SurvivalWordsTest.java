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

  @Test
  void a_slot_that_the_consumer_cannot_read_is_refused() throws IOException {
    String text =
        """
        scenario: s
        environment: { based-on: three-nodes, agent: { configuration: { slots: { feed: { type: logical, database: shop, plugin: pgoutput } } } } }
        workload: { writes: 50/s, consumer: { slot: feed } }
        steps: [kill: leader]
        promises: { changes-delivered: {} }
        """;

    assertThat(ScenarioReader.read(Files.writeString(folder.resolve("s.yaml"), text), problems))
        .isEmpty();
    assertThat(problems.inOrder())
        .extracting(Problem::message)
        .containsExactly("the consumer cannot read the slot `feed`");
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
