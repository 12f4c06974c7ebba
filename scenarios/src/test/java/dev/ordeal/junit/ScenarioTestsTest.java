package dev.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checks.Outcome;
import dev.ordeal.containers.EngineHost;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.trials.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The dynamic tests of the public factory, in virtual time. */
class ScenarioTestsTest {
  private static final String QUIET = "wait: 1s";
  private static final String TWO_WRITERS = "promote-server: any-replica";

  @TempDir Path folder;

  /** The test of a canary that expects the step to cause two leaders at once. */
  private DynamicTest canary(String step) throws IOException {
    Path files = Files.createDirectories(folder.resolve("scenarios"));
    Files.writeString(
        files.resolve("canary.yaml"),
        """
        scenario: a canary
        environment: three-nodes
        workload: { writes: 100/s }
        steps:
          - %s
          - wait: 2s
        promises:
          leaders-at-once: { at-most: 1 }
        expected:
          any:
            breaks: leaders-at-once
            because: It is a canary.
        """
            .formatted(step));
    try (var scenarios = new ScenarioTests(folder.resolve("runs"), 1, _ -> {})) {
      List<DynamicTest> tests = scenarios.inSimulation().inFolder(files).toList();
      assertThat(tests)
          .extracting(DynamicTest::getDisplayName)
          .containsExactly("canary.yaml in simulation");
      return tests.getFirst();
    }
  }

  @Test
  void a_canary_that_holds_fails_its_test_and_says_how_to_repeat_it() throws IOException {
    DynamicTest test = canary(QUIET);
    assertThatThrownBy(() -> test.getExecutable().execute())
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("leaders-at-once (at most 1): held instead of broken")
        .hasMessageContaining("--world simulated --seed 1");
  }

  @Test
  void a_canary_that_breaks_its_promise_passes_its_test() throws IOException {
    DynamicTest test = canary(TWO_WRITERS);
    assertThatCode(() -> test.getExecutable().execute()).doesNotThrowAnyException();
  }

  @Test
  void a_repeated_test_keeps_the_evidence_of_the_earlier_run() throws Throwable {
    DynamicTest test = canary(TWO_WRITERS);
    test.getExecutable().execute();
    Path first = folder.resolve("runs/canary-1/events.jsonl");
    FileTime written = Files.getLastModifiedTime(first);
    test.getExecutable().execute();
    assertThat(Files.getLastModifiedTime(first)).isEqualTo(written);
    assertThat(folder.resolve("runs/canary-1-run-2/events.jsonl")).hasSameTextualContentAs(first);
  }

  @Test
  void a_run_folder_has_the_name_of_its_file_without_extension() throws Throwable {
    canary(TWO_WRITERS);
    Path file = folder.resolve("canary.yml");
    Files.move(folder.resolve("scenarios/canary.yaml"), file);
    try (var scenarios = new ScenarioTests(folder.resolve("runs"), 1, _ -> {})) {
      scenarios.inSimulation().run(file);
    }
    assertThat(folder.resolve("runs")).isDirectoryContaining("glob:**/canary-1");
  }

  /** A script that is called as the one that runs Ordeal on the engine's host. */
  private ScenarioTests engineHost(List<Trial.Result> results, String commands) throws IOException {
    Path script = folder.resolve("run-on-engine-host");
    Files.writeString(script, "#!/bin/bash\n" + commands);
    assertThat(script.toFile().setExecutable(true)).isTrue();
    return new ScenarioTests(
        folder.resolve("runs"),
        1,
        results::add,
        new EngineHost(script.toString(), Map.of("ORDEAL_WHERE", "engine")));
  }

  @Test
  void an_invalid_environment_fails_the_tests_instead_of_skipping_them() throws IOException {
    canary(TWO_WRITERS);
    Path invalid = Files.writeString(folder.resolve("own.yaml"), "compose: { file: gone.yaml }");

    try (var scenarios = new ScenarioTests(folder.resolve("runs"))) {
      assertThatThrownBy(() -> scenarios.on(invalid).run(folder.resolve("scenarios/canary.yaml")))
          .isInstanceOf(AssertionError.class)
          .hasMessageContaining("there is no file `gone.yaml`");
    }
  }

  @Test
  void a_draft_is_left_to_the_run_on_the_engine_host() throws Throwable {
    canary(TWO_WRITERS).getExecutable().execute();
    Files.writeString(folder.resolve("compose.yaml"), "services: {}");
    Path draft =
        Files.writeString(
            folder.resolve("draft.yaml"), "compose: { file: compose.yaml, draft: true }");
    List<Trial.Result> results = new ArrayList<>();
    String copy = "echo \"$@\" >%1$s/arguments; cp -r %1$s/runs/canary-1 \"${@: -1}/run\"; exit 1";

    try (var scenarios = engineHost(results, copy.formatted(folder))) {
      scenarios.on(draft).run(folder.resolve("scenarios/canary.yaml"));
    }

    assertThat(folder.resolve("arguments")).content().contains("--environment " + draft);
    assertThat(results.getFirst().judgement().outcome()).isEqualTo(Outcome.FAIL);
  }

  @Test
  void where_containers_cannot_be_reached_a_run_on_the_engine_host_is_judged_as_any_other()
      throws Throwable {
    canary(TWO_WRITERS).getExecutable().execute();
    Path file = folder.resolve("scenarios/canary.yaml");
    Path played = folder.resolve("runs/canary-1");
    List<Trial.Result> results = new ArrayList<>();
    String copy = "echo \"$@\" >%s/arguments; cp -r %s \"${@: -1}/20261222-canary\"; exit 1";
    try (var scenarios = engineHost(results, copy.formatted(folder, played))) {
      scenarios.under("reference:2/1/1").run(file);
    }
    Path folderOfRun = folder.resolve("runs/canary-under-reference-2-1-1-1");
    assertThat(folder.resolve("arguments"))
        .content()
        .startsWith("run " + file + " --agent reference:2/1/1 --seed 1 --runs " + folder);
    assertThat(results).extracting(Trial.Result::folder).containsExactly(folderOfRun);
    assertThat(results.getFirst().judgement().outcome()).isEqualTo(Outcome.FAIL);
    assertThat(folderOfRun.resolve("events.jsonl"))
        .hasSameTextualContentAs(played.resolve("events.jsonl"));
    assertThat(folder.resolve("runs")).isDirectoryNotContaining("glob:**/arriving-*");
  }

  @Test
  void a_run_on_the_engine_host_that_fails_says_why() throws Throwable {
    canary(QUIET);
    try (var scenarios = engineHost(new ArrayList<>(), "echo the engine is gone; exit 4")) {
      assertThatThrownBy(() -> scenarios.run(folder.resolve("scenarios/canary.yaml")))
          .isInstanceOf(EnvironmentFailed.class)
          .hasMessageContaining("the engine is gone");
    }
  }

  @Test
  void a_test_has_its_file_as_its_source_by_which_reports_take_its_name() throws IOException {
    assertThat(canary(QUIET).getTestSourceUri())
        .contains(folder.resolve("scenarios/canary.yaml").toUri());
  }
}
