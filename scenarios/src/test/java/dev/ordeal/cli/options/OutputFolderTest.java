package dev.ordeal.cli.options;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Called;
import dev.ordeal.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutputFolderTest {
  private static final String SCENARIO = "server-crashes";

  @TempDir Path folder;

  @Test
  void a_new_folder_in_an_existing_one_is_valid() {
    assertThat(OutputFolder.problem("--runs", folder.resolve("a/b/c"))).isEmpty();
    assertThat(OutputFolder.problem("--runs", folder)).isEmpty();
    assertThat(OutputFolder.problem("--runs", Path.of("runs"))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run " + SCENARIO + " --runs",
        "trials " + SCENARIO + " --runs",
        "compare " + SCENARIO + " --runs",
        "soak --runs",
        "replay 1 --runs",
        "explore --folder",
        "calibrate --into",
      })
  void nothing_is_started_if_the_output_cannot_be_written(String call) throws IOException {
    Path file = Files.writeString(folder.resolve("file"), "");
    var called = Called.with((call + " " + file.resolve("new")).split(" ", -1));
    assertThat(called.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(called.error())
        .isEqualTo(call.replaceFirst(".* ", "") + ": " + file + " is a file; expected a folder\n");
    assertThat(called.output()).isEmpty();
  }
}
