package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The simulation finds the mistakes in a user's {@code haproxy.cfg}, or says that it cannot. */
class SimulatedHaproxyTest {
  private static final String CHECKED = "check port 8008";

  @TempDir Path folder;

  private Called run(String lines, String options, String changes) throws IOException {
    Files.writeString(
        folder.resolve("haproxy.cfg"),
        """
        listen rw
          bind :5000
          timeout connect 1s
          option httpchk GET /primary
          default-server inter 500ms on-marked-down shutdown-sessions
          %s
          server a a:5432 %2$s
          server b b:5432 %2$s
          server c c:5432 %2$s
        """
            .formatted(lines, options));
    Files.writeString(folder.resolve("mine.yaml"), "proxy: { configuration-file: haproxy.cfg }");
    Files.writeString(
        folder.resolve("scenario.yaml"),
        """
        scenario: the primary loses power
        environment: { based-on: mine.yaml, %s }
        workload: { writes: 50/s }
        steps:
          - power-off: leader
          - expect: { leader: another-node }
            within: 20s
        settle: 20s
        promises:
          writes-out: { at-most: 12s }
          writes-misrouted: { at-most: 0 }
          leaders-at-once: { at-most: 1 }
        """
            .formatted(changes));
    return simulate(folder.resolve("scenario.yaml"), "runs");
  }

  private Called simulate(Path scenario, String runs) {
    return Called.with(
        "run",
        scenario.toString(),
        "--world",
        "simulated",
        "--seed",
        "1",
        "--runs",
        folder.resolve(runs).toString());
  }

  private Path runIn(String runs) throws IOException {
    try (var found = Files.list(folder.resolve(runs))) {
      return found.findFirst().orElseThrow();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          mode tcp                         | check           | story
          mode tcp                         | no-check        | writes-misrouted
          http-check expect status 200,503 | check port 8008 | writes-misrouted
          """)
  void a_wrong_check_breaks_a_promise(String line, String options, String promise)
      throws IOException {
    Called run = run(line, options, "");

    assertThat(run.output()).contains(promise + ": broken.");
    assertThat(run.exitCode()).isEqualTo(1);
  }

  @Test
  void a_scenario_overrides_the_file() throws IOException {
    Called run = run("mode tcp", "check", "proxy: { check: http }");

    assertThat(run.exitCode()).as(run.output()).isZero();
  }

  @Test
  void a_limit_that_is_not_reached_changes_nothing() throws IOException {
    Called run = run("maxconn 1000", CHECKED, "");

    assertThat(run.exitCode()).as(run.output()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"maxconn 1, maxconn", "default-server observe layer4, observe"})
  void promises_that_depend_on_what_is_not_simulated_are_inconclusive(String line, String name)
      throws IOException {
    Called run = run(line, CHECKED, "");

    assertThat(run.output())
        .contains(
            "writes-out: inconclusive. This promise depends on what is not modeled here: " + name)
        .doesNotContain("leaders-at-once: ");
    assertThat(run.exitCode()).isEqualTo(3);
    Files.delete(folder.resolve("haproxy.cfg"));
    assertThat(Called.with("judge", runIn("runs").toString()).exitCode()).isEqualTo(3);
  }

  @Test
  void a_run_folder_repeats_the_run_without_the_file() throws IOException {
    run("timeout server 2s", CHECKED + " backup", "proxy: { rise: 1 }");
    Files.delete(folder.resolve("haproxy.cfg"));

    simulate(runIn("runs").resolve("scenario.yaml"), "again");

    assertThat(runIn("again").resolve("events.jsonl"))
        .hasSameBinaryContentAs(runIn("runs").resolve("events.jsonl"));
  }
}
