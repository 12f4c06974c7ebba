package dev.ordeal.trials;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.yaml.Problems;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnsimulatedFeaturesTest {
  private final Problems problems = new Problems();

  private boolean takes(String environment, String step, String promise) {
    return Simulation.takes(scenario(environment, step, promise), problems);
  }

  private Scenario scenario(String environment, String step, String promise) {
    String text =
        "{ scenario: x, environment: { based-on: three-nodes, %s }, workload: { writes: 10/s }, steps: [%s], promises: { %s } }"
            .formatted(environment, step, promise);
    return ScenarioReader.read("s.yaml", text, EnvironmentLibrary.shipped(), problems)
        .orElseThrow();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pooler: on          | kill: leader               | leaders-at-once: { at-most: 1 } | a pooler
          storage: block      | kill: leader               | leaders-at-once: { at-most: 1 } | block storage
          data: { size: 15MB }| kill: leader               | leaders-at-once: { at-most: 1 } | `data`
          route: direct       | kill: leader               | leaders-at-once: { at-most: 1 } | without a proxy
          proxy: { count: 2 } | kill: leader               | leaders-at-once: { at-most: 1 } | several proxies
          security: on        | rotate-certificate: leader | leaders-at-once: { at-most: 1 } | rotate-certificate
          security: on        | kill: leader               | proxy-isolated: {}              | proxy-isolated
          """)
  void what_decides_the_outcome_is_refused(
      String environment, String step, String promise, String feature) {
    assertThat(takes(environment, step, promise)).isFalse();
    assertThat(problems.inOrder())
        .singleElement()
        .asString()
        .contains(feature, "cannot be simulated");
  }

  @Test
  void the_rest_is_noted() {
    assertThat(
            takes(
                "security: on, versions: { postgresql: 14 }",
                "kill: leader",
                "leaders-at-once: { at-most: 1 }"))
        .isTrue();
    assertThat(problems.notes()).containsExactly("the simulation ignores `security`, `versions`");
  }

  @Test
  void disturbed_calls_are_refused_only_in_containers() {
    Scenario scenario =
        scenario(
            "archive: on",
            "disturb-calls: { node: leader, share: 5% }",
            "leaders-at-once: { at-most: 1 }");

    assertThat(Simulation.suitsWorld(scenario, true, problems)).isTrue();
    assertThat(Simulation.suitsWorld(scenario, false, problems)).isFalse();
    assertThat(problems.inOrder())
        .singleElement()
        .asString()
        .endsWith("`disturb-calls` needs the simulation; use --world simulated");
  }
}
