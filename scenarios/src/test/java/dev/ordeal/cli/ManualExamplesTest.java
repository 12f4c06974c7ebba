package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.ordeal.cli.PageExamples.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the manual's examples that need no containers, and compares their output and exit codes. The
 * commands of a page run in order, in one folder. {@link PageExamples} describes the notation, and
 * {@code -Dmanual.page=trials.md} selects one page. The gate runs only the tutorial.
 */
class ManualExamplesTest {
  private static final Path HOME = Path.of(System.getProperty("ordeal.home"));
  private static final Path TUTORIAL = HOME.resolve("docs/tutorial.md");

  private static final List<String> LINKED =
      List.of("docs", "reference-agent", "reports", "scenarios", "topology");

  /** Replaces the launcher, which would build the jars. */
  private static final String LAUNCHER =
      """
      #!/bin/sh
      exec "$TEST_JAVA" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED \\
        --sun-misc-unsafe-memory-access=allow -Djava.awt.headless=true -Dordeal.home="$TEST_HOME" \\
        -Duser.home="$HOME" dev.ordeal.cli.Ordeal "$@"
      """;

  @TempDir private Path folders;

  @Test
  void the_tutorial_shows_what_its_examples_print() throws IOException, InterruptedException {
    var examples = PageExamples.of(TUTORIAL);
    assertThat(examples.commands()).anyMatch(command -> !command.needsCluster());
    run(examples);
  }

  @TestFactory
  @Tag("full")
  Stream<DynamicTest> each_example_prints_what_its_page_shows() throws IOException {
    List<Path> pages = new ArrayList<>(List.of(HOME.resolve("README.md")));
    try (Stream<Path> files = Files.walk(HOME.resolve("docs"))) {
      files.filter(file -> file.toString().endsWith(".md")).sorted().forEach(pages::add);
    }
    List<DynamicTest> tests = new ArrayList<>();
    for (Path page : pages) {
      var examples = PageExamples.of(page);
      if (!page.equals(TUTORIAL)
          && page.toString().endsWith(System.getProperty("manual.page", ""))
          && !examples.commands().stream().allMatch(Command::needsCluster)) {
        tests.add(dynamicTest(HOME.relativize(page).toString(), () -> run(examples)));
      }
    }
    assertThat(tests).isNotEmpty();
    return tests.stream();
  }

  @Test
  void only_measured_values_and_omitted_lines_may_differ() {
    String page =
        """
        ```console
        $ ./ordeal run a.yaml
        ...
        writes out   6.468 s
        leaders at once 1: held
        $ echo $?
        3
        $ true
        ```
        """;
    List<Command> commands = new PageExamples(page).commands();
    assertThat(commands).extracting(Command::exitCode).containsExactly(3, 0);

    Command run = commands.getFirst();
    assertThat(run.shows("start\nwrites out  12.5 s\nleaders at once 1: held\n")).isTrue();
    assertThat(run.shows("writes out 6.468 s\nleaders at once 2: held\n")).isFalse();
    assertThat(run.shows("writes out 6.468 s\nleaders at once 1: broken\n")).isFalse();
    assertThat(run.shows("writes out 6.468 s\nleaders at once 1: held\nmore\n")).isFalse();
  }

  private void run(PageExamples examples) throws IOException, InterruptedException {
    Path home = Files.createTempDirectory(folders, "page");
    Path folder = Files.createDirectory(home.resolve("checkout"));
    for (String name : LINKED) {
      Files.createSymbolicLink(folder.resolve(name), HOME.resolve(name));
    }
    Files.setPosixFilePermissions(
        Files.writeString(folder.resolve("ordeal"), LAUNCHER),
        PosixFilePermissions.fromString("rwx------"));
    examples.writeFiles(folder);
    Path output = home.resolve("output");
    for (Command command : examples.commands()) {
      if (command.needsCluster()) {
        continue;
      }
      var shell =
          new ProcessBuilder("timeout", "5m", "bash", "-c", command.line())
              .directory(folder.toFile())
              .redirectErrorStream(true)
              .redirectOutput(output.toFile());
      shell.environment().clear();
      shell.environment().putAll(variables(home));
      int exitCode = shell.start().waitFor();
      String printed = Files.readString(output);
      assertThat(command.shows(printed))
          .withFailMessage(
              "$ %s%nThe page shows:%n%s%nThe command printed:%n%s",
              command.line(), command.output(), printed)
          .isTrue();
      assertThat(exitCode).as("exit code of %s", command.line()).isEqualTo(command.exitCode());
    }
    // JUnit warns of each link that it has to delete.
    for (String name : LINKED) {
      Files.delete(folder.resolve(name));
    }
  }

  /** With a home of its own, an example cannot use or create the developer's signing key. */
  private static Map<String, String> variables(Path home) {
    return Map.of(
        "PATH", System.getenv("PATH"),
        "HOME", home.toString(),
        "LC_ALL", "C.UTF-8",
        "CLASSPATH", System.getProperty("java.class.path"),
        "TEST_JAVA", Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "TEST_HOME", HOME.toString());
  }
}
