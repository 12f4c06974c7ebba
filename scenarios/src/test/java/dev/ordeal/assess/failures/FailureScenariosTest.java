package dev.ordeal.assess.failures;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.Drafts;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailureScenariosTest {
  @Test
  void after_synchronous_mode_is_turned_on_the_synchronous_standby_is_lost(@TempDir Path folder)
      throws IOException {
    var problems = new Problems();
    var plan =
        Drafts.read(Files.writeString(folder.resolve("mine.yaml"), "nodes: 3"), problems)
            .orElseThrow();
    String text =
        new FailureScenarios(
                plan,
                plan,
                Timings.of(plan),
                new RecoveryObjective(Optional.empty(), Optional.empty()),
                new ClusterFeatures(plan, Optional.empty(), Optional.empty()))
            .text(
                StandardFailure.REPLICA_LOSS,
                "mine.yaml",
                Optional.of("{ synchronous_mode: true }"));
    Path file = folder.resolve("scenario.yaml");

    assertThat(text).contains("power-off: synchronous-standby");
    assertThat(ScenarioReader.read(Files.writeString(file, text), problems)).isPresent();

    ScenarioReader.read(
        Files.writeString(file, text.replace("synchronous_mode", "failsafe_mode")), problems);
    assertThat(problems.inOrder().getFirst().message()).contains("needs synchronous replication");
  }
}
