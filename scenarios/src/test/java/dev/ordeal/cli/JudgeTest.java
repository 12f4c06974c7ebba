package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.Sha256;
import dev.ordeal.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * {@code judge} on a run folder of the first format. Its longest outage of writes is 617 ms; at
 * most 100 ms were promised.
 */
class JudgeTest {
  @TempDir Path temporary;

  private Path folder;
  private Path scenario;

  @BeforeEach
  void copyStoredRun() throws Exception {
    folder = Files.createDirectories(temporary.resolve("run"));
    scenario = folder.resolve("server-crashes.yaml");
    Path sample =
        Path.of(Objects.requireNonNull(getClass().getResource("/formats/judged-run-1")).toURI());
    try (var files = Files.walk(sample)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path copy = folder.resolve(sample.relativize(file).toString());
        Files.createDirectories(copy.getParent());
        Files.copy(file, copy);
      }
    }
  }

  private static void change(Path file, String from, String to) throws IOException {
    String text = Files.readString(file);
    assertThat(text).contains(from);
    Files.writeString(file, text.replace(from, to));
  }

  private void assertUsualVerdicts() {
    var called = Called.with("judge", folder.toString(), "--json");
    assertThat(called.error()).isEmpty();
    var outcomes = new TreeMap<String, String>();
    JsonNode json = JsonMapper.shared().readTree(called.output());
    for (JsonNode verdict : json.get("verdicts")) {
      outcomes.put(verdict.get("promise").asString(), verdict.get("outcome").asString());
    }
    assertThat(outcomes)
        .containsEntry("story", "PASS")
        .containsEntry("writes-out", "FAIL")
        .containsEntry("leaders-at-once", "PASS")
        .containsEntry("acknowledged-writes-lost", "INCONCLUSIVE")
        .containsEntry("every-node-streams-again", "PASS")
        .hasSize(5);
    assertThat(json.propertyNames())
        .contains("outcome", "as_expected", "agent", "agent_timing", "verdicts");
    assertThat(called.exitCode()).isEqualTo(ExitCode.BROKEN.number());
  }

  @Test
  void an_old_run_folder_gets_the_same_verdicts() {
    assertUsualVerdicts();
    assertThat(Called.with("judge", folder.toString()).output())
        .contains("No write was acknowledged for 617 ms")
        .doesNotContain("another scenario");
  }

  @Test
  void line_ends_of_another_system_change_nothing() throws IOException {
    change(scenario, "\n", "\r\n");
    change(folder.resolve("events.jsonl"), "\n", "\r\n");
    assertUsualVerdicts();
  }

  @Test
  void a_byte_order_mark_changes_nothing() throws IOException {
    Files.writeString(scenario, "\ufeff" + Files.readString(scenario));
    change(
        folder.resolve("run.json"),
        "ba47bfc98566d5cd9bca0a3663a0569f99fbe304cd78bcd6eec21f1adb5dfc2e",
        Sha256.of(Files.readAllBytes(scenario)));
    assertUsualVerdicts();
  }

  @Test
  void a_promise_changed_after_the_run_is_refused() throws IOException {
    change(scenario, "100ms", "30s");
    var called = Called.with("judge", folder.toString());
    assertThat(called.output()).isEmpty();
    assertThat(called.error())
        .startsWith(scenario + ":1:1: the file was changed after the run (SHA-256 ")
        .contains("expected ba47bfc98566…", "--scenario FILE")
        .hasLineCount(1);
    assertThat(called.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
  }

  @Test
  void a_verdict_by_another_scenario_says_so() throws IOException {
    Path other = Files.copy(scenario, temporary.resolve("new-limit.yaml"));
    change(other, "100ms", "30s");
    change(other, "  acknowledged-writes-lost: { exactly: 0 }\n", "");
    var called = Called.with("judge", folder.toString(), "--scenario", other.toString());
    assertThat(called.exitCode()).isZero();
    assertThat(called.output().lines().toList().getLast())
        .startsWith("Judged by another scenario: " + other)
        .contains("the run used ba47bfc98566…");
    JsonNode json =
        JsonMapper.shared()
            .readTree(
                Called.with("judge", folder.toString(), "--scenario", other.toString(), "--json")
                    .output());
    assertThat(json.get("judged_by_other_scenario").get("played_sha256").asString())
        .startsWith("ba47bfc98566")
        .hasSize(64);
  }

  @Test
  void a_copy_of_the_scenario_is_not_another_one() throws IOException {
    Path same = Files.copy(scenario, temporary.resolve("same.yaml"));
    assertThat(Called.with("judge", folder.toString(), "--scenario", same.toString()).output())
        .doesNotContain("another scenario");
  }

  @Test
  void evidence_changed_after_the_run_is_not_judged() throws IOException {
    Path runs = temporary.resolve("runs");
    Called.with(
        "run", scenario.toString(), "--world", "simulated", "--seed", "7", "--runs", "" + runs);
    Path played;
    try (var folders = Files.list(runs)) {
      played = folders.findFirst().orElseThrow();
    }
    assertThat(Called.with("judge", played.toString()).exitCode())
        .isEqualTo(ExitCode.BROKEN.number());
    change(played.resolve("run.json"), "\"agent\" : \"reference\"", "\"agent\" : \"patroni\"");
    var called = Called.with("judge", played.toString());
    assertThat(called.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(called.error())
        .startsWith(played.resolve("run.json") + ":1:1: the file was changed after the run")
        .hasLineCount(1);
  }

  @Test
  void unreadable_files_are_reported_with_their_position() throws IOException {
    change(folder.resolve("run.json"), "\"seed\" : 7", "\"seed\" : seven");
    var damaged = Called.with("judge", folder.toString());
    assertThat(damaged.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(damaged.error()).startsWith(folder.resolve("run.json") + ":10:").hasLineCount(1);
    var none = Called.with("judge", temporary.toString());
    assertThat(none.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(none.error()).startsWith(temporary + ":1:1: not a run folder").hasLineCount(1);
  }

  /** Release dda9133 wrote no results beside the run folders. */
  @Test
  void a_folder_of_trials_of_the_first_release_is_judged() throws IOException {
    Path trials = Files.createDirectory(temporary.resolve("20261220-101500-trials-7"));
    Files.move(folder, trials.resolve("server-crashes-reference-5-1-2-simulated-7"));
    var called = Called.with("judge", trials.toString(), "--json");
    assertThat(called.error()).isEmpty();
    assertThat(called.exitCode()).isEqualTo(ExitCode.BROKEN.number());
    assertThat(JsonMapper.shared().readTree(called.output()).at("/trials/0/seed").asInt())
        .isEqualTo(7);
    assertThat(Called.with("show", trials.toString()).exitCode()).isZero();
  }
}
