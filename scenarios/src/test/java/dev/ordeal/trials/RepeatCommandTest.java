package dev.ordeal.trials;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.world.RealWorld;
import dev.ordeal.yaml.Located;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command that repeats a run on the copy of a user's compose file. */
class RepeatCommandTest {
  private static final String ENVIRONMENT =
      """
      compose: { file: docker-compose.yml, logins: { superuser: { user: a, password: b } } }
      nodes: [left, right]
      store: { members: [etcd] }
      proxy: { name: haproxy }
      """;

  private static final String SCENARIO =
      """
      scenario: a server crashes
      workload: { writes: 20/s }
      steps:
        - kill: { server: leader }
      promises:
        leaders-at-once: { at-most: 1 }
      """;

  @TempDir Path folder;
  private Path environment = Path.of("");
  private Path scenario = Path.of("");

  /** The run folder has the scenario and the environment, but not the compose file. */
  @BeforeEach
  void writeFiles() throws IOException {
    environment = Files.createDirectory(folder.resolve("project")).resolve("orders.yaml");
    Files.writeString(environment, ENVIRONMENT);
    Files.writeString(environment.resolveSibling("docker-compose.yml"), "services: {}\n");
    Path kept = folder.resolve("run/environments/orders.yaml");
    Files.createDirectories(kept.getParent());
    Files.writeString(kept, ENVIRONMENT);
    Files.createFile(folder.resolve("run/run.json"));
    scenario = folder.resolve("run/scenario.yaml");
    Files.writeString(scenario, SCENARIO);
  }

  private Scenario read() {
    var chosen = new Located<>(new Position("--environment", 1, 1), environment.toString());
    var problems = new Problems();
    Optional<Scenario> read = ScenarioReader.read(scenario, chosen, problems);
    assertThat(problems.inOrder()).isEmpty();
    return read.orElseThrow();
  }

  @Test
  void it_names_the_users_environment_file() throws IOException {
    RunDescription run = RunDescriptions.of(read(), scenario, 7, RealWorld.of(7));
    assertThat(RepeatCommand.ofRun(run, scenario))
        .endsWith("run %s --environment %s --seed 7".formatted(scenario, environment));

    Files.delete(environment);
    assertThat(RepeatCommand.ofRun(run, scenario)).endsWith(" --environment orders.yaml --seed 7");
  }

  /** Not the copy in the run folder, beside which there is no compose file. */
  @Test
  void that_file_is_used_when_the_run_is_repeated() {
    assertThat(ComposePlan.of(read().plan()).file())
        .isEqualTo(environment.resolveSibling("docker-compose.yml"));
  }

  @Test
  void an_observation_is_repeated_with_its_limit() throws IOException {
    Files.writeString(
        folder.resolve("run/environments/observed.yaml"),
        "existing: { writes: 'postgresql://app@db.example/shop' }\nagent: { kind: other }");
    Files.writeString(
        scenario,
        """
        scenario: an observation
        environment: observed
        workload: { writes: 50/s }
        steps: [wait: 1m]
        promises: { writes-out: { at-most: 5s } }
        """);
    Scenario observation = ScenarioReader.read(scenario, new Problems()).orElseThrow();
    RunDescription run = RunDescriptions.of(observation, scenario, 7, RealWorld.of(7));

    assertThat(RepeatCommand.of(run, folder.resolve("run")))
        .contains(" observe ")
        .endsWith(" --rto=5s");
  }
}
