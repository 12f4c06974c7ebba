package dev.ordeal.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.Verdict;
import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.yaml.Problems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class LongLeaderFailureTest {
  private static final Path EARLY_DEATH =
      Path.of(
          System.getProperty("ordeal.home"),
          "scenarios/found/leader-dies-soon-after-it-took-over.yaml");

  /**
   * Without a synchronous standby nobody may take over from a leader, so that outage is its own.
   */
  @Test
  void its_promise_leaves_out_leaders_that_die_before_they_have_a_synchronous_standby()
      throws Exception {
    assertThat(promiseIn("three-nodes-synchronous")).isEqualTo("{at-most=30s, after-leading=2s}");
    assertThat(promiseIn("three-nodes")).isEqualTo("{at-most=30s}");
    assertThat(brokenWith("at-most: 15s")).containsExactly("writes-out");
    assertThat(brokenWith("at-most: 15s, after-leading: 2s")).isEmpty();
  }

  private static String promiseIn(String environment) {
    var generator = new ScheduleGenerator(List.of(environment));
    return LongStream.range(1, 1000)
        .mapToObj(seed -> generator.generate(seed).draft())
        .map(draft -> String.valueOf(draft.promises().get("writes-out")))
        .filter(promise -> promise.contains("30s"))
        .findFirst()
        .orElseThrow();
  }

  private static List<String> brokenWith(String bound) throws Exception {
    String text = Files.readString(EARLY_DEATH);
    assertThat(text).contains("at-most: 15s");
    var problems = new Problems();
    Scenario scenario =
        ScenarioReader.read(
                "early-death.yaml",
                text.replace("at-most: 15s", bound),
                EnvironmentLibrary.shipped(),
                problems)
            .orElseThrow(() -> new AssertionError(problems.inOrder()));
    return ScheduleRun.of(scenario, 1, Set.of()).broken().stream().map(Verdict::promise).toList();
  }
}
