package dev.ordeal.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Called;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.trials.OrdealVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class TrialsCommandTest {
  private static final String SCENARIO =
      Path.of(System.getProperty("ordeal.home"), "scenarios/library/server-crashes.yaml")
          .toString();

  @TempDir Path runs;

  @Test
  void all_errors_are_reported_at_once_and_nothing_is_started() {
    var called =
        Called.with(
            "trials",
            SCENARIO,
            "no.yaml",
            "--agent",
            "patroni:fast,patroni:10/1/3",
            "--count",
            "0");

    assertThat(called.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(called.output()).isEmpty();
    assertThat(called.error().lines())
        .containsExactlyInAnyOrder(
            "--agent: invalid agent timing `fast`; use default, minimum, or"
                + " ttl/loop_wait/retry_timeout in seconds, such as 20/1/3",
            "--agent: Patroni does not accept a ttl of less than 20s; use at least 20s",
            "no.yaml:1:1: there is no such file; check the path, or see `ordeal list`",
            "--count: expected a positive number, not `0`");
  }

  @Test
  void a_comparison_of_stores_has_a_row_for_each_and_can_be_judged_again() throws IOException {
    var called =
        Called.with(
            "compare",
            SCENARIO,
            "--world",
            "simulated",
            "--store",
            "etcd,zookeeper,consul",
            "--agent",
            "reference,reference:minimum",
            "--count",
            "1",
            "--seed",
            "4",
            "--runs",
            runs.toString());
    assertThat(called.exitCode()).as(called.error()).isZero();
    assertThat(called.output().lines().dropWhile(line -> !line.contains("| writes out")).limit(3))
        .map(row -> row.split("\\|", -1))
        .allSatisfy(cells -> assertThat(cells[4] + cells[5]).matches("(.* s \\(1\\) *){2}"))
        .map(cells -> cells[3].strip())
        .containsExactly("etcd", "zookeeper", "consul");
    try (var folders = Files.list(runs)) {
      var judged = Called.with("judge", folders.findFirst().orElseThrow().toString());
      assertThat(judged.exitCode()).as(judged.error()).isZero();
      assertThat(judged.output()).contains("simulated, zookeeper", "simulated, consul");
    }
  }

  @Test
  void the_results_are_left_in_a_file() throws IOException {
    var called =
        Called.with(
            "trials",
            SCENARIO,
            "--world",
            "simulated",
            "--count",
            "2",
            "--seed",
            "4",
            "--runs",
            runs.toString());
    assertThat(called.exitCode()).as(called.error()).isZero();
    Path folder;
    try (var folders = Files.list(runs)) {
      folder = folders.findFirst().orElseThrow();
    }
    JsonNode results =
        JsonMapper.shared().readTree(Files.readString(folder.resolve("results.json")));
    assertThat(results.path("schema").asInt()).isEqualTo(1);
    assertThat(results.path("planned").asInt()).isEqualTo(2);
    assertThat(results.path("ordeal").asString()).isEqualTo(OrdealVersion.text());
    JsonNode trial = results.path("trials").path(1);
    assertThat(trial.path("seed").asInt()).isEqualTo(5);
    assertThat(trial.path("outcome").asString()).isEqualTo("PASS");
    assertThat(folder.resolve(trial.path("folder").asString())).isDirectory();
    JsonNode writesOut = trial.path("promises").path(1);
    assertThat(writesOut.path("promise").asString()).isEqualTo("writes-out");
    assertThat(writesOut.path("figures").path(0).path("value").asDouble()).isPositive();
  }

  @Test
  void compared_environments_stay_apart_when_they_are_judged_again() throws IOException {
    var called =
        Called.with(
            "compare",
            SCENARIO,
            "--world=simulated",
            "--agent=reference",
            "--environment=three-nodes-quorum,three-nodes-synchronous",
            "--count=2",
            "--seed=4",
            "--runs=" + runs);
    assertThat(called.exitCode()).as(called.error()).isZero();
    try (var folders = Files.list(runs)) {
      assertThat(
              Called.with(
                      "judge", folders.findFirst().orElseThrow().toString(), "--scenario", SCENARIO)
                  .output())
          .contains("under three-nodes-quorum, reference:5/1/2, simulated: 2 held")
          .contains("under three-nodes-synchronous, reference:5/1/2, simulated: 2 held");
    }
  }
}
