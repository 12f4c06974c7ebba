package dev.ordeal.benchmarks;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code scenarios/benchmarks/figures}, in a repository whose commands only record that they ran.
 */
class FiguresScriptTest {
  private static final String SCRIPT = "scenarios/benchmarks/figures";
  private static final String COMMIT =
      "git -c user.name=test -c user.email=test@example.com -c commit.gpgsign=false commit -qam"
          + " test";

  @TempDir private Path home;

  @BeforeEach
  void createRepository() throws Exception {
    Files.createDirectories(home.resolve("scenarios/benchmarks"));
    Files.copy(
        Path.of(System.getProperty("ordeal.home"), SCRIPT), home.resolve(SCRIPT), COPY_ATTRIBUTES);
    Files.writeString(home.resolve(".gitignore"), "target\ncalls\noutput\nengine\n");
    Files.writeString(
        Files.createDirectory(home.resolve("docs")).resolve("figures.md"),
        """
        ## A broken promise
        ```sh
        echo first >>calls; echo $((6 * 7)) lost; exit 1
        ```
        ```
        echo example >>calls
        ```
        ## Stores
        ```sh
        echo second >>calls; test -e engine || exit 4
        ```
        """);
    run(0, "git init -q && git add . && " + COMMIT);
  }

  @Test
  void only_a_command_that_could_not_run_is_repeated() throws Exception {
    run(4, SCRIPT);
    assertThat(run(0, "touch engine; " + SCRIPT)).contains("42 lost\nexit code 1");
    assertThat(home.resolve("calls")).hasContent("first\nsecond\nsecond");
  }

  @Test
  void results_belong_to_one_commit() throws Exception {
    String section = SCRIPT + " a-broken-promise";
    run(0, section);
    assertThat(run(2, "echo >>.gitignore; " + section)).contains("the checkout has changes");
    run(0, COMMIT + " && " + section);
    assertThat(home.resolve("calls")).hasContent("first\nfirst");
  }

  @Test
  void an_inconclusive_result_is_reported_and_not_retried() throws Exception {
    run(0, "sed -i 's/exit 4/exit 3/' docs/figures.md && " + COMMIT);
    run(3, SCRIPT);
    assertThat(run(3, "touch engine; " + SCRIPT)).containsPattern("inconclusive: .*stores-1");
  }

  @Test
  void an_unknown_section_runs_nothing() throws Exception {
    assertThat(run(2, SCRIPT + " stores nothing"))
        .isEqualTo("figures: there is no section 'nothing'; use a-broken-promise, stores\n");
    assertThat(home.resolve("calls")).doesNotExist();
  }

  private String run(int exitCode, String command) throws Exception {
    Path output = home.resolve("output");
    var builder = new ProcessBuilder("bash", "-c", command).directory(home.toFile());
    // In a Git hook, these name the real repository.
    builder.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
    Process process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      assertThat(process.waitFor(Duration.ofMinutes(1))).as("the end of %s", command).isTrue();
    } finally {
      process.destroy();
    }
    String printed = Files.readString(output);
    assertThat(process.exitValue()).as(printed).isEqualTo(exitCode);
    return printed;
  }
}
