package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.trials.FolderLock;
import dev.ordeal.trials.FolderName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No two commands and no two trials write to one folder. */
class OutputFoldersTest {
  private static final String SCENARIO =
      """
      scenario: a replica is killed
      environment: three-nodes
      workload: { writes: 20/s }
      steps: [kill: any-replica]
      promises: { leaders-at-once: { at-most: 1 } }
      """;

  @TempDir Path folder;

  private static void assertInUse(String... arguments) {
    Called called = Called.with(arguments);
    assertThat(called.exitCode()).isEqualTo(2);
    assertThat(called.error()).contains("another process is running").hasLineCount(1);
  }

  @Test
  void an_exploration_in_use_is_neither_continued_nor_replaced() {
    String shared = folder.resolve("shared").toString();
    assertThat(Called.with("explore", "--runs", "1", "--folder", shared).exitCode()).isZero();

    try (var _ = FolderLock.of(Path.of(shared), "")) {
      assertInUse("explore", "--runs", "1", "--folder", shared);
      assertInUse("merge", shared, "--into", shared);
    }
  }

  @Test
  void an_assessment_in_use_is_not_continued() throws IOException {
    Path runs = folder.resolve("runs");
    String[] assess = FullDiskRounds.assess(folder, runs);
    assertThat(Called.with(assess).error()).isEmpty();
    Path used;
    try (var found = Files.list(runs)) {
      used = found.findFirst().orElseThrow();
    }
    Files.delete(used.resolve("assessment.json"));

    try (var _ = FolderLock.of(used, "")) {
      assertInUse(assess);
    }
    assertThat(used.resolve("index.html")).exists();
  }

  @Test
  void two_calls_in_one_second_get_two_folders() {
    Path wanted = folder.resolve("runs/trials-1");

    assertThat(List.of(FolderName.create(wanted), FolderName.create(wanted)))
        .containsExactly(wanted, folder.resolve("runs/trials-1.2"))
        .allMatch(Files::isDirectory);
  }

  private Called run(Path one, Path other) {
    return Called.with(
        "run",
        one.toString(),
        other.toString(),
        "--world=simulated",
        "--seed=1",
        "--runs=" + folder.resolve("runs"));
  }

  @Test
  void a_file_that_is_named_twice_runs_once() throws IOException {
    Path file = Files.writeString(folder.resolve("kill.yaml"), SCENARIO);

    Called called = run(file, folder.resolve("./kill.yaml"));

    assertThat(called.exitCode()).as(called.output()).isZero();
    assertThat(called.output()).contains("is named more than once", "1 trial,");
  }

  @Test
  void two_files_of_one_name_both_run() throws IOException {
    Path other = Files.createDirectory(folder.resolve("other")).resolve("kill.yaml");

    Called called =
        run(
            Files.writeString(folder.resolve("kill.yaml"), SCENARIO),
            Files.writeString(other, SCENARIO.replace("20/s", "30/s")));

    assertThat(called.exitCode()).as(called.output()).isZero();
    assertThat(called.output()).contains("2 trials,");
  }

  @Test
  void trials_that_are_judged_twice_count_once() throws IOException {
    Path file = Files.writeString(folder.resolve("kill.yaml"), SCENARIO);
    run(file, file);
    String trials;
    try (var found = Files.list(folder.resolve("runs"))) {
      trials = found.findFirst().orElseThrow().toString();
    }

    assertThat(Called.with("judge", trials, trials)).isEqualTo(Called.with("judge", trials));
  }
}
