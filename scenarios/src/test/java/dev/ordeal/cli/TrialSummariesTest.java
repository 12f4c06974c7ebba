package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code trials} and {@code compare} print and draw, on simulated trials. */
class TrialSummariesTest {
  private static final String FAILOVER =
      """
      scenario: the primary loses power
      environment: three-nodes
      workload: { writes: 50/s }
      steps:
        - cut: { between: leader, and: every-replica, services: postgresql, by: silence }
        - after: 1s
          power-off: leader
        - expect: { leader: another-node }
          within: 60s
        - expect: { writes: flowing }
          within: 20s
      promises:
        leaders-at-once: { at-most: 1 }
      """;

  private static final String NO_FAILOVER =
      """
      scenario: no replica may take over
      environment:
        based-on: three-nodes
        agent: { tags: { node2: { nofailover: true }, node3: { nofailover: true } } }
      workload: { writes: 20/s }
      steps:
        - power-off: leader
        - wait: 5s
      promises:
        writes-out: { at-most: 30s }
      """;

  @TempDir Path folder;

  private List<String> lines(String command, String scenario, String... options)
      throws IOException {
    Path file = Files.writeString(folder.resolve("it.yaml"), scenario);
    var called =
        Called.with(
            Stream.concat(
                    Stream.of(
                        command,
                        file.toString(),
                        "--world=simulated",
                        "--seed=1",
                        "--runs=" + folder),
                    Stream.of(options))
                .toArray(String[]::new));
    assertThat(called.error()).isEmpty();
    return called.output().lines().toList();
  }

  private static Path page(List<String> lines) {
    assertThat(lines.get(lines.size() - 2)).startsWith("page: ");
    return Path.of(lines.get(lines.size() - 2).substring("page: ".length()));
  }

  @Test
  void an_outage_and_a_loss_that_were_not_promised_are_shown_with_their_numbers()
      throws IOException {
    List<String> lines = lines("trials", FAILOVER, "--count=2");
    assertThat(lines).anyMatch(line -> line.matches(".*\\| writes out +\\| +2 \\|.*"));
    assertThat(lines.getLast())
        .matches("In all: 2 held, but \\d+ acknowledged writes were lost\\.");
    assertThat(page(lines))
        .content()
        .containsPattern("median [\\d.]+ s")
        .contains("class=\"columns\"")
        .containsPattern("<h1>2 trials: 2 held, but \\d+ ack");
  }

  @Test
  void lower_bounds_give_no_exact_median_and_no_ratio() throws IOException {
    List<String> lines =
        lines(
            "compare",
            NO_FAILOVER,
            "--count=1",
            "--agent=reference:2/1/1",
            "--agent=reference:5/1/2");
    assertThat(lines)
        .anyMatch(line -> line.matches(".*\\| writes out +\\| +at least .*\\| +unknown \\|"));
    assertThat(lines).noneMatch(line -> line.contains("| election"));
    assertThat(page(lines))
        .content()
        .contains("median at least ", "inconclusive at-least", "▲ a lower bound");
  }
}
