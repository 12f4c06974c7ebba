package dev.ordeal.trials;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.yaml.Problems;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentDescriptionTest {
  private static Scenario under(String agent) {
    var problems = new Problems();
    return ScenarioReader.read(
            "one.yaml",
            """
            scenario: quiet
            environment: { based-on: three-nodes, agent: { %s } }
            workload: { writes: 10/s }
            steps:
              - wait: 1s
            promises:
              leaders-at-once: { at-most: 1 }
            """
                .formatted(agent),
            EnvironmentLibrary.shipped(),
            problems)
        .orElseThrow(() -> new AssertionError(problems.inOrder().toString()));
  }

  private static Optional<String> replaced(String agent, String choice) {
    Scenario read = under(agent);
    return AgentChoice.under(Optional.of(choice), read, new Problems())
        .flatMap(played -> AgentDescription.replacedTimes(read, played));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ttl: 30s, loop-wait: 10s, retry-timeout: 10s | patroni | the file's timing 30/10/10 is"
            + " ignored; use --agent patroni:30/10/10 to keep it",
        "ttl: 2s, loop-wait: 500ms, retry-timeout: 1s | patroni | the file's timing 2/0.5/1 is"
            + " ignored; this agent does not accept that timing",
        "kind: patroni, ttl: 30s | reference | the file's timing 30/1/3 is ignored; use --agent"
            + " reference:30/1/3 to keep it",
      })
  void replaced_times_of_the_file_are_reported(String agent, String choice, String note) {
    assertThat(replaced(agent, choice)).contains(note);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ttl: 30s, loop-wait: 10s, retry-timeout: 10s | reference",
        "ttl: 30s, loop-wait: 10s, retry-timeout: 10s | patroni:30/10/10",
        "kind: reference | patroni",
        "kind: patroni | reference",
      })
  void kept_or_default_times_are_not_reported(String agent, String choice) {
    assertThat(replaced(agent, choice)).isEmpty();
  }

  @Test
  void several_agents_are_all_named() {
    var mixed = under("except: { node3: patroni }").plan();
    assertThat(AgentDescription.explained(mixed))
        .isEqualTo(
            "reference:20/1/3, node3 under patroni (ttl/loop_wait/retry_timeout in seconds)");
    assertThat(AgentDescription.names(mixed)).isEqualTo("Patroni and the reference agent");
  }
}
