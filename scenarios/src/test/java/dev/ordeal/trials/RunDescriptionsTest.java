package dev.ordeal.trials;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.world.RealWorld;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunDescriptionsTest {
  @Test
  void a_timeout_counts_that_was_set_before_fast_failover_was_turned_on(@TempDir Path folder)
      throws IOException {
    String text =
        """
        scenario: fast failover is turned on
        environment: three-nodes-quorum
        workload: { writes: 10/s }
        steps:
          - reconfigure: { fast_failover_timeout: 100ms }
          - reconfigure: { fast_failover: true }
        promises: { leaders-at-once: { at-most: 1 } }
        """;
    var problems = new Problems();
    Scenario scenario =
        ScenarioReader.read("s.yaml", text, EnvironmentLibrary.shipped(), problems)
            .orElseThrow(() -> new AssertionError(problems.inOrder().toString()));
    Path file = Files.writeString(folder.resolve("s.yaml"), text);
    assertThat(RunDescriptions.of(scenario, file, 7, RealWorld.of(7)).agentTiming())
        .containsEntry("fast_failover_timeout", 0.1);
  }
}
