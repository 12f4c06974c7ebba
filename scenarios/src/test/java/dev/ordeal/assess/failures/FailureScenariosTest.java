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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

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

  @ParameterizedTest
  @EnumSource(names = {"POOLED_MAINTENANCE", "RESTORE", "CHANGE_STREAM", "ALERTS"})
  void a_feature_has_a_valid_scenario_only_where_the_files_show_it(
      StandardFailure failure, @TempDir Path folder) throws IOException {
    var problems = new Problems();
    var bare =
        Drafts.read(Files.writeString(folder.resolve("bare.yaml"), "nodes: 3"), problems)
            .orElseThrow();
    var plan =
        Drafts.read(
                Files.writeString(
                    folder.resolve("mine.yaml"),
                    """
                    nodes: 3
                    pooler: { in-front: on }
                    postgresql: { parameters: { wal_level: logical } }
                    agent: { configuration: { slots: { feed: { type: logical, database: ordeal, plugin: pgoutput } } } }
                    """),
                problems)
            .orElseThrow();
    Files.writeString(folder.resolve("rules.yml"), "groups: [{ rules: [alert: Down] }]");
    var features =
        ClusterFeatures.of(
            plan,
            name -> Optional.of(name.equals("archive_mode") ? "on" : "pgbackrest archive-push %p"),
            Optional.of("{\"rules\":\"rules.yml\"}"));
    String text =
        new FailureScenarios(
                plan,
                plan,
                Timings.of(plan),
                new RecoveryObjective(Optional.empty(), Optional.empty()),
                features)
            .text(failure, "mine.yaml", Optional.empty());
    ScenarioReader.read(Files.writeString(folder.resolve("scenario.yaml"), text), problems);

    assertThat(ClusterFeatures.of(bare, _ -> Optional.empty(), Optional.empty()).lack(failure))
        .isPresent();
    assertThat(features.lack(failure)).isEmpty();
    assertThat(problems.inOrder()).isEmpty();
  }
}
