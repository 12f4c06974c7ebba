package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DamagedExplorationTest {
  @TempDir Path folder;

  @Test
  void a_damaged_file_is_bad_input_and_stays_unchanged() throws IOException {
    Path file = Files.writeString(folder.resolve("exploration.json"), "{ \"next\": 4x }");
    for (List<String> call :
        List.of(List.of("merge", "" + folder), List.of("explore", "--folder", "" + folder))) {
      var called = Called.with(call.toArray(String[]::new));
      assertThat(called.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
      assertThat(called.error()).startsWith(file + ":1:").hasLineCount(1);
      assertThat(file).hasContent("{ \"next\": 4x }");
    }
  }
}
