package dev.ordeal.fulltier;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.architecture.Modules;
import dev.ordeal.language.Applicability;
import dev.ordeal.language.ScenarioFiles;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.trials.AgentChoice;
import dev.ordeal.trials.StoreChoice;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ShardPlanTest {
  private static final Path HOME = Path.of(System.getProperty("ordeal.home"));
  private static final Path LIBRARY = HOME.resolve("scenarios/library");

  @Test
  void each_job_is_in_one_shard() throws IOException {
    assertThat(ShardPlan.of(HOME, 1).shards().stream().flatMap(List::stream))
        .doesNotHaveDuplicates()
        .contains("build", "PackagesIT", "SecretsIT")
        .contains("store-leader-and-primary-die.yaml on consul under patroni")
        .containsAll(LibraryRun.cover(LIBRARY, 1).stream().map(LibraryRun::name).toList());
  }

  /** Without either tag, Failsafe would never run it. */
  @Test
  void each_job_has_a_test_for_failsafe() throws IOException {
    for (Path root : Modules.resolve("src/test/java")) {
      try (var files = Files.walk(root)) {
        for (Path file : files.filter(each -> each.toString().endsWith("IT.java")).toList()) {
          assertThat(file)
              .content()
              .containsAnyOf("@Tag(\"container\")", "@Tag(\"packaged\")", "extends RuleProofs");
        }
      }
    }
  }

  @Test
  void only_a_single_job_exceeds_the_time_of_a_shard() {
    Map<String, Long> seconds = Map.of("a", 500L, "b", 500L, "c", 1000L, "d", 400L, "e", 1L);
    assertThat(ShardPlan.divide(List.of("a", "b", "c", "d", "e"), seconds))
        .containsExactly(List.of("a", "d"), List.of("b", "e"), List.of("c"));
  }

  @Test
  void every_seed_runs_each_scenario_and_a_rotation_runs_the_whole_matrix() throws IOException {
    List<LibraryRun> matrix = LibraryRun.matrix(LIBRARY);
    Set<LibraryRun> covered = new HashSet<>();
    for (long seed = 77; seed < 77 + LibraryRun.ROTATION; seed++) {
      List<LibraryRun> cover = LibraryRun.cover(LIBRARY, seed);
      assertThat(cover)
          .hasSizeLessThan(matrix.size() / 2)
          .filteredOn(run -> run.agent().equals(LibraryRun.REFERENCE))
          .extracting(run -> LIBRARY.resolve(run.file()))
          .containsAll(
              ScenarioFiles.in(LIBRARY).stream()
                  .filter(file ->
                      !LibraryRun.IN_ANOTHER_JOB.contains(LIBRARY.relativize(file).toString()))
                  .toList());
      covered.addAll(cover);
    }
    assertThat(covered).containsAll(matrix);
  }

  /** A skipped run would leave the full tier incomplete. */
  @Test
  void every_run_of_the_matrix_applies() throws IOException {
    var problems = new Problems();
    for (LibraryRun run : LibraryRun.matrix(LIBRARY)) {
      Optional<String> agent = Optional.of(run.agent()).filter(LibraryRun.PATRONI::equals);
      ScenarioReader.read(LIBRARY.resolve(run.file()), problems)
          .flatMap(scenario -> AgentChoice.under(agent, scenario, problems))
          .flatMap(scenario -> StoreChoice.on(Optional.of(run.store()), scenario, problems))
          .ifPresent(scenario ->
              assertThat(Applicability.of(scenario, false).obstacles()).as(run.name()).isEmpty());
    }
    assertThat(problems.inOrder()).isEmpty();
  }
}
