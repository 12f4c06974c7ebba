package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.RunFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A short soak with two rounds in one environment. */
@Tag("container")
@Tag("full")
class SoakIT {
  private static final int LINES = 80;
  private static final Duration LIMIT = Duration.ofMinutes(5);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  @Test
  void rounds_follow_each_other_in_one_environment() throws Exception {
    var called =
        Called.with(
            "soak",
            "--environment",
            "three-nodes-synchronous",
            "--rounds",
            "2",
            "--seed",
            "4",
            "--runs",
            folder.toString());
    assertThat(called.exitCode())
        .as(() -> called.output() + called.error() + agentsSaid())
        .isZero();
    assertThat(called.output())
        .containsPattern("round 2, seed 5, \\d+ s: (held|inconclusive).*largest agent \\d+ MiB")
        .containsPattern("2 rounds in .*, 0 broken")
        .contains("lost writes  none in 2 trials", "split brain  none in 2 trials");

    List<Path> rounds = rounds();
    assertThat(rounds).hasSize(2);
    for (Path round : rounds) {
      assertThat(Path.of(round + ".yaml")).isRegularFile();
      assertThat(new RunFolder(round).read().run().world()).isEqualTo("containers");
    }
  }

  @Test
  void a_note_on_the_environment_is_printed() throws Exception {
    Files.writeString(
        folder.resolve("haproxy.cfg"),
        """
        listen rw
          bind :5000
          default-server inter 200ms
          server a a:5432 check
          server b b:5432 check
          server c c:5432 check
        """);
    Path environment =
        Files.writeString(
            folder.resolve("mine.yaml"), "proxy: { configuration-file: haproxy.cfg }");

    try (var ordeal =
        CommandLineProcess.start(
            folder,
            "soak",
            "--environment=" + environment,
            "--rounds=1",
            "--seed=4",
            "--runs=" + folder)) {
      ordeal.awaitPrinted("note: ", LIMIT);
      ordeal.interrupt();
      ordeal.await(LIMIT);

      assertThat(ordeal.printed()).contains("note: the run begins although ");
    }
  }

  /** The last that each agent said in the last round: a build may keep no files. */
  private String agentsSaid() {
    try (Stream<Path> logs = Files.list(rounds().getLast().resolve("logs"))) {
      return logs.filter(log -> String.valueOf(log.getFileName()).startsWith("node"))
          .sorted()
          .map(SoakIT::agentSaid)
          .collect(Collectors.joining());
    } catch (IOException e) {
      return "no logs: " + e;
    }
  }

  private static String agentSaid(Path log) {
    try {
      List<String> said =
          Files.readAllLines(log, StandardCharsets.ISO_8859_1).stream()
              .filter(line -> line.matches(".* (INFO|WARNING|ERROR): .*"))
              .toList();
      return log.getFileName()
          + ":\n"
          + String.join("\n", said.subList(Math.max(0, said.size() - LINES), said.size()))
          + "\n";
    } catch (IOException e) {
      return log + ": " + e + "\n";
    }
  }

  private List<Path> rounds() throws IOException {
    try (Stream<Path> all = Files.walk(folder, 2)) {
      return all.filter(Files::isDirectory)
          .filter(each -> String.valueOf(each.getFileName()).startsWith("round-"))
          .sorted()
          .toList();
    }
  }
}
