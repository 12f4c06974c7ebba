package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
    for (String name : List.of("ordeal", "scenarios", "topology")) {
      Files.createSymbolicLink(folder.resolve(name), HOME.resolve(name));
    }
    // The jars are current; the launcher must not replace them while the tests run.
    Files.writeString(
        Files.createDirectories(HOME.resolve("target")).resolve("launcher.stamp"), "\n");
    Path output = folder.resolve("output");
    var examples = PageExamples.of(HOME.resolve("docs/tutorial.md"));
    examples.writeFiles(folder);
    for (PageExamples.Command command : examples.commands()) {
      Process shell =
          new ProcessBuilder("timeout", "15m", "bash", "-c", command.line())
              .directory(folder.toFile())
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      assertThat(shell.waitFor())
          .as("%s%n%s", command.line(), Files.readString(output))
          .isEqualTo(command.exitCode());
    }
    assertThat(output).content().contains("synchronous_mode", "Confirmed on a copy.");
  }
}
