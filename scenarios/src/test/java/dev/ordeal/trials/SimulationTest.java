package dev.ordeal.trials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.junit.ScenarioTests;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.yaml.Problem;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scenarios with agents that cannot be simulated are rejected. */
class SimulationTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "kind: patroni",
        "except: { node3: patroni }",
        "kind: patroni, except: { node1: reference }",
      })
  void any_node_under_another_agent_than_the_simulated_one_is_rejected(String agent)
      throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("one.yaml"),
            """
            scenario: quiet
            environment: { based-on: three-nodes, agent: { %s } }
            workload: { writes: 10/s }
            steps:
              - wait: 1s
            promises:
              leaders-at-once: { at-most: 1 }
            """
                .formatted(agent));
    var problems = new Problems();
    Scenario scenario = ScenarioReader.read(file, problems).orElseThrow();
    String problem =
        file
            + ":1:1: Patroni cannot be simulated; use the agent `reference:20/1/3`, which has the"
            + " same times, or run the scenario in containers";

    assertThat(Simulation.takes(scenario, problems)).isFalse();
    assertThat(problems.inOrder()).extracting(Problem::toString).containsExactly(problem);
    Path run = folder.resolve("run");
    assertThatThrownBy(
            () -> Simulation.record(TrialSet.asWritten(file, scenario, true), 1, run, List.of()))
        .hasMessage(problem);
    assertThat(run).doesNotExist();
    try (var tests = new ScenarioTests(folder.resolve("runs"), 1, _ -> {})) {
      assertThatThrownBy(() -> tests.inSimulation().run(file)).hasMessage(problem);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"reference", "patroni"})
  void a_step_that_replaces_an_agent_is_rejected(String by) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("moved.yaml"),
            """
            scenario: moved
            environment: three-nodes
            workload: { writes: 10/s }
            steps:
              - wait: 1s
              - replace-agent: { on: any-replica, by: %s }
            promises:
              leaders-at-once: { at-most: 1 }
            """
                .formatted(by));
    var problems = new Problems();
    Scenario scenario = ScenarioReader.read(file, problems).orElseThrow();
    assertThat(Simulation.takes(scenario, problems)).isFalse();
    assertThat(problems.inOrder())
        .extracting(Problem::toString)
        .containsExactly(
            file + ":6:20: `replace-agent` cannot be simulated; run the scenario in containers");
  }

  private Scenario waiting(String time, String rate) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("long.yaml"),
            """
            scenario: long
            environment: three-nodes
            workload: { writes: %s }
            steps:
              - wait: %s
            promises:
              leaders-at-once: { at-most: 1 }
            """
                .formatted(rate, time));
    return ScenarioReader.read(file, new Problems()).orElseThrow();
  }

  @Test
  void a_quiet_scenario_may_last_for_hours() throws IOException {
    Scenario scenario = waiting("3h", "1/s");

    assertThat(Simulation.takes(scenario, new Problems())).isTrue();
    assertThat(new SimulationBudget(scenario).limits().virtualTime())
        .isGreaterThan(Duration.ofHours(4));
  }

  @Test
  void a_scenario_whose_evidence_would_not_fit_is_rejected_before_it_runs() throws IOException {
    var problems = new Problems();

    assertThat(Simulation.takes(waiting("3h", "1000/s"), problems)).isFalse();
    assertThat(problems.inOrder())
        .singleElement()
        .asString()
        .contains(
            "long.yaml:5:",
            "a simulation with this workload can last at most",
            "shorten the pauses or lower the rates");
  }
}
