package dev.ordeal.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Called;
import dev.ordeal.cli.options.LibraryNames;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.trials.ShellCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code run}, {@code trials} and {@code compare} by real calls, in simulation. */
class RunCommandTest {
  @TempDir Path folder;

  private Path scenario(String name, String environment, String step) throws IOException {
    return Files.writeString(
        folder.resolve(name),
        """
        scenario: "a \\e[2Jcase"
        environment: %s
        workload: { writes: 50/s }
        steps:
          - %s
          - wait: 2s
        promises:
          leaders-at-once: { at-most: 1 }
        expected:
          reference:
            breaks: leaders-at-once
            because: It is a canary.
        """
            .formatted(environment, step));
  }

  private Called simulated(String verb, Path file, String... more) {
    List<String> words = new ArrayList<>(List.of(verb, file.toString(), "--world", "simulated"));
    words.addAll(List.of("--seed", "1", "--runs", folder.resolve("runs").toString()));
    words.addAll(List.of(more));
    return Called.with(words.toArray(String[]::new));
  }

  @ParameterizedTest
  @ValueSource(strings = {"run", "trials", "compare"})
  void no_command_simulates_patroni(String verb) throws IOException {
    Path file = scenario("quiet.yaml", "three-nodes", "wait: 1s");
    Path mixed =
        scenario(
            "mixed.yaml",
            "{ based-on: three-nodes, agent: { except: { node3: patroni } } }",
            "wait: 1s");
    for (Called called :
        List.of(
            simulated(verb, file, "--agent", "patroni"),
            simulated(verb, mixed, "--agent", "reference"))) {
      assertThat(called.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
      assertThat(called.error().lines())
          .singleElement()
          .asString()
          .contains("Patroni cannot be simulated");
      assertThat(called.output()).isEmpty();
    }
    assertThat(folder.resolve("runs")).doesNotExist();
  }

  @Test
  void a_run_prints_its_agent_first_and_last_that_a_break_was_expected() throws IOException {
    Path file =
        scenario(
            "two writers.yaml",
            "{ based-on: three-nodes, agent: { kind: patroni, ttl: 30s } }",
            "promote-server: any-replica");
    var called = simulated("run", file, "--agent", "reference");

    assertThat(called.exitCode()).isEqualTo(ExitCode.BROKEN.number());
    List<String> lines = called.output().lines().toList();
    String note =
        "note: the file's timing 30/1/3 is ignored; use --agent reference:30/1/3 to keep it";
    assertThat(lines.getFirst()).startsWith("\"a \\u001b[2Jcase\", world: simulated, seed: 1,");
    assertThat(lines.subList(1, 3))
        .containsExactly("agent: reference:5/1/2 (ttl/loop_wait/retry_timeout in seconds)", note);
    String runFolder = lines.getFirst().replaceFirst(".*folder: ", "");
    assertThat(lines.subList(lines.size() - 4, lines.size()))
        .containsExactly(
            note,
            "Open the timeline and logs: " + ShellCommand.of("show", runFolder),
            "Repeat: ../ordeal run '%s' --agent reference --world simulated --seed 1"
                .formatted(file),
            "leaders-at-once: broken, as expected of the reference agent; the exit code is still"
                + " 1.");
    assertThat(called.output()).doesNotContain("\u001b");
  }

  @Test
  void a_broken_bound_names_the_settings_and_how_to_set_another() throws IOException {
    String text =
        """
        scenario: power loss
        environment: three-nodes
        workload: { writes: 50/s }
        steps:
          - power-off: leader
          - wait: 8s
        promises:
          writes-out: { at-most: %s }
        """;
    Path strict = Files.writeString(folder.resolve("strict.yaml"), text.formatted("1s"));
    Path own = Files.writeString(folder.resolve("own.yaml"), text.formatted("10s"));
    var called = simulated("run", strict);

    String runFolder =
        called.output().lines().findFirst().orElseThrow().replaceFirst(".*folder: ", "");
    assertThat(called.exitCode()).isEqualTo(ExitCode.BROKEN.number());
    assertThat(called.output())
        .contains("the leader key expires `ttl` (5 s) after its last renewal")
        .contains(ShellCommand.of("judge", runFolder, "--scenario", "COPY"));
    assertThat(Called.with("judge", runFolder, "--scenario", own.toString()).exitCode())
        .isEqualTo(ExitCode.HELD.number());
  }

  @Test
  void several_scenarios_are_judged_in_one_table_and_others_skipped_with_the_reason()
      throws IOException {
    Path quiet = scenario("quiet.yaml", "three-nodes", "wait: 1s");
    Path writers = scenario("writers.yaml", "three-nodes", "promote-server: any-replica");
    Path patroni =
        scenario("patroni.yaml", "{ based-on: three-nodes, agent: { kind: patroni } }", "wait: 1s");

    var called = simulated("run", quiet, writers.toString(), patroni.toString());

    assertThat(called.error()).isEmpty();
    assertThat(called.exitCode()).isEqualTo(ExitCode.BROKEN.number());
    assertThat(called.output())
        .contains("note: skipped: " + patroni, "Patroni cannot be simulated")
        .containsPattern("\\| quiet +\\| \\S+ +\\| .*\\| held ")
        .containsPattern("\\| writers +\\| leaders-at-once +\\| at most 1 +\\| broken ")
        .containsPattern(
            "1 held, 1 broken, 1 skipped \\(see the notes above\\); there was split brain. All"
                + " verdicts: .*page");
  }

  @Test
  void every_name_printed_by_list_can_be_run() {
    assertThat(Called.with("list").output().lines().map(line -> line.strip().split(" ", -1)[0]))
        .filteredOn(word -> word.endsWith(".yaml"))
        .hasSizeGreaterThan(30)
        .allSatisfy(name -> assertThat(LibraryNames.file(Path.of(name))).isRegularFile());
  }

  @ParameterizedTest
  @CsvSource({"canaries/two-writers", "canaries/two-writers.yaml"})
  void scenarios_of_the_library_are_found_by_name(Path name) {
    Path file = LibraryNames.file(name);
    assertThat(file).isRegularFile();
    assertThat(LibraryNames.of(file)).isEqualTo("canaries/two-writers.yaml");
    for (String like : List.of("two-writers", "canaries/two-writer.yaml")) {
      assertThat(Called.with("run", like).error())
          .isEqualTo(
              like + ":1:1: there is no such file; did you mean `canaries/two-writers.yaml`?\n");
    }
    Path own = folder.resolve("own.yaml");
    assertThat(LibraryNames.file(own)).isEqualTo(own);
    assertThat(LibraryNames.of(own)).isEqualTo(own.toString());
  }
}
