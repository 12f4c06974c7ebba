package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands on a folder with both scenarios and environments. */
class MixedFolderTest {
  @TempDir Path folder;

  private Path scenario = Path.of("");
  private Path environment = Path.of("");

  @BeforeEach
  void files() throws IOException {
    environment = Files.writeString(folder.resolve("mine.yaml"), "nodes: 4\n");
    scenario =
        Files.writeString(
            folder.resolve("power.yaml"),
            """
            scenario: four nodes lose one
            environment: ./mine.yaml
            workload: { writes: 100/s }
            steps:
              - power-off: any-replica
            promises:
              writes-out: { at-most: 30 s }
            """);
  }

  @Test
  void validate_recognizes_scenarios_and_environments() {
    var called = Called.with("validate", environment.toString(), scenario.toString());
    assertThat(called.exitCode()).isZero();
    assertThat(called.output().lines())
        .containsExactly(
            environment + ": valid: 4 nodes, 3 store members",
            scenario + ": valid: four nodes lose one");
  }

  @Test
  void list_shows_no_environment() {
    var called = Called.with("list", folder.toString());
    assertThat(called.exitCode()).isZero();
    assertThat(called.output()).contains("four nodes lose one").doesNotContain("invalid");
  }

  @Test
  void run_refuses_an_environment_in_one_line() {
    var called = Called.with("run", environment.toString());
    assertThat(called.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(called.error())
        .isEqualTo(
            environment
                + ":1:1: this is an environment, not a scenario; use a scenario file that names it"
                + " under `environment`\n");
  }

  @Test
  void list_finds_a_folder_of_the_library_by_its_name() {
    assertThat(Called.with("list", "canaries").output())
        .contains("canaries/two-writers.yaml")
        .doesNotContain("busy/");
  }
}
