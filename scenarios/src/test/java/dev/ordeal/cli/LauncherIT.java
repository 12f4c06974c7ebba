package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.containers.configuration.Home;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The launcher on a small machine with only Java: 2 GB of memory, a path with an umlaut, no locale,
 * no home.
 */
@Tag("container")
@Tag("full")
class LauncherIT {
  private static final String CHECKOUT = "/Prüfung/ordeal";
  private static final String SCENARIO = CHECKOUT + "/scenarios/library/server-crashes.yaml";

  @TempDir static Path target;

  /** Creates what a build by the launcher leaves: its time stamp and Java's AOT cache. */
  @BeforeAll
  static void build() throws Exception {
    // The mount point must exist in the read-only checkout, even if no other test has run yet.
    Files.createDirectories(Home.folder().resolve("target"));
    runInContainer(CHECKOUT + "/ordeal", "--rehearse");
    assertThat(target.resolve("ordeal.aot")).isNotEmptyFile();
    Files.createFile(target.resolve("launcher.stamp"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"list", "validate " + SCENARIO, "run " + SCENARIO + " --world simulated"})
  void a_small_machine_runs_everything_that_needs_no_engine(String arguments) throws Exception {
    assertThat(runInContainer((CHECKOUT + "/ordeal " + arguments).split(" ")))
        .containsAnyOf("server-crashes.yaml", "Every promise held");
  }

  private static String runInContainer(String... words) throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of("docker", "run", "--rm", "--label", "dev.ordeal", "--memory", "2g"));
    command.addAll(List.of("--volume", Home.folder().toAbsolutePath() + ":" + CHECKOUT + ":ro"));
    command.addAll(List.of("--volume", target + ":" + CHECKOUT + "/target"));
    command.addAll(List.of("--volume", System.getProperty("java.home") + ":/usr/lib/jvm/jdk:ro"));
    command.addAll(List.of("--workdir", "/tmp", "--entrypoint", "env", "ordeal/base:local"));
    command.addAll(List.of("-i", "PATH=/usr/bin:/bin"));
    command.addAll(List.of(words));

    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }
}
