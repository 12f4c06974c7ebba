package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the tutorial, in order. */
@Tag("container")
@Tag("full")
@Tag("alone")
class TutorialIT {
  private static final Path HOME = Path.of(System.getProperty("ordeal.home"));

  @Test
  void each_command_exits_as_the_tutorial_says(@TempDir Path folder) throws Exception {
    for (String name : List.of("ordeal", "scenarios")) {
      Files.createSymbolicLink(folder.resolve(name), HOME.resolve(name));
    }
    // The jars are current; the launcher must not replace them while the tests run.
    Files.writeString(
        Files.createDirectories(HOME.resolve("target")).resolve("launcher.stamp"), "\n");
    Path output = folder.resolve("output");
    List<String> blocks =
        Pattern.compile("(?ms)^```sh\n(.*?)^```$")
            .matcher(Files.readString(HOME.resolve("docs/tutorial.md")))
            .results()
            .map(block -> block.group(1))
            .toList();
    for (String block : blocks) {
      Process shell =
          new ProcessBuilder("timeout", "15m", "bash", "-ec", block)
              .directory(folder.toFile())
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      assertThat(shell.waitFor())
          .as("%s%s", block, Files.readString(output))
          .isEqualTo(block.contains("# exit code 1") ? 1 : 0);
    }
    assertThat(output).content().contains("synchronous_mode", "Confirmed on a copy.");
  }
}
