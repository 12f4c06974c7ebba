package dev.ordeal.trials;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.simulation.SimulatedEnvironment;
import dev.ordeal.world.RealWorld;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A run folder contains the environment of its scenario, so that the run can be judged from it
 * alone.
 */
class EnvironmentInRunFolderTest {
  @TempDir Path folder;

  private static Scenario scenario(Path file) {
    var problems = new Problems();
    return ScenarioReader.read(file, problems)
        .orElseThrow(() -> new AssertionError(problems.inOrder()));
  }

  private Path beginRun(String environment) throws IOException {
    Path file = folder.resolve("own.yaml");
    Files.writeString(
        file,
        """
        scenario: on an environment of its own
        environment: %s
        workload: { writes: 10/s }
        steps:
          - wait: 1s
        promises:
          leaders-at-once: { at-most: 1 }
        """
            .formatted(environment));
    Path run = folder.resolve("run-" + environment.replaceAll("\\W", ""));
    Scenario scenario = scenario(file);
    var world = RealWorld.of(1);
    // The trial is not played, so any environment will do.
    var plan = EnvironmentReader.read("any", "any.yaml", "nodes: 2", new Problems()).orElseThrow();
    var simulated = new SimulatedEnvironment(plan, world, Set.of());
    assertThat(new Trial(scenario, file, 1, world, simulated, run, List.of())).isNotNull();
    return run;
  }

  @Test
  void an_environment_beside_the_scenario_is_kept_in_the_run_folder() throws IOException {
    Path beside = Files.createDirectory(folder.resolve("environments")).resolve("tiny.yaml");
    Files.writeString(beside, "nodes: 2\nstore: { members: 1 }\n");
    Path plain = beginRun("tiny");
    Path changed = beginRun("{ based-on: tiny, agent: { ttl: 25s } }");
    Files.delete(beside);
    assertThat(scenario(plain.resolve("own.yaml")).plan().nodes()).hasSize(2);
    assertThat(scenario(changed.resolve("own.yaml")).plan().agent().timeToLive()).hasSeconds(25);
  }

  /** The run is judged by the environment as it was, even while the original can be found. */
  @Test
  void an_environment_with_an_absolute_path_is_kept_too() throws IOException {
    Path elsewhere = Files.createDirectory(folder.resolve("elsewhere")).resolve("tiny.yaml");
    Files.writeString(elsewhere, "nodes: 2\nstore: { members: 1 }\n");
    Path run = beginRun(elsewhere.toString());
    Path original = folder.resolve("own.yaml");
    RunDescription description =
        RunDescriptions.of(scenario(original), original, 1, RealWorld.of(1));
    Path own = run.resolve("own.yaml");

    assertThat(KeptEnvironment.isFoundBy(Optional.of(scenario(own)), description)).isFalse();
    assertThat(RepeatCommand.ofRun(description, own))
        .contains(" --environment " + run.resolve("environments/tiny.yaml"));
  }

  /** Release 4c10f369 wrote a password of {@code PATRONI_CONFIGURATION} into the file. */
  @Test
  void a_released_adopted_file_is_read_whole_and_kept_without_its_password() throws IOException {
    Path released =
        Path.of(
            System.getProperty("ordeal.home"),
            "scenarios/src/test/resources/formats/adopted-environment-1/environment.yaml");

    Path kept = beginRun(released.toString()).resolve("environments/environment.yaml");

    var original = scenario(folder.resolve("own.yaml")).plan();
    var compose = ComposePlan.of(original);
    assertThat(compose.logins().workload().orElseThrow().password()).isEqualTo("made-up-owner");
    assertThat(compose.members()).containsOnlyKeys("east", "west", "store", "door");
    assertThat(compose.keyPrefix()).contains("/service/shop/");
    assertThat(kept).content().doesNotContain("made-up-owner");
    assertThat(EnvironmentReader.read(kept, new Problems()).orElseThrow())
        .usingRecursiveComparison()
        .ignoringFieldsMatchingRegexes("kind.*(files|password)")
        .isEqualTo(original);
  }

  @Test
  void a_shipped_environment_is_kept_too() throws IOException {
    assertThat(beginRun("three-nodes").resolve("environments/three-nodes.yaml"))
        .content()
        .contains("nodes: 3");
  }
}
