package dev.ordeal.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Called;
import dev.ordeal.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A trial of a certification keeps the verdict that its objective gave it. */
class JudgedTrialTest {
  @TempDir Path folder;
  private CertifiedSample sample;

  @BeforeEach
  void unpack() throws IOException {
    sample = CertifiedSample.in(folder);
  }

  private static void assertMissed(Path run, String note) {
    Called judged = Called.with("judge", run.toString());
    assertThat(judged.exitCode()).as(judged.error()).isEqualTo(ExitCode.BROKEN.number());
    assertThat(judged.output()).contains("at most 6.5 s", note).doesNotContain("30 s");
    assertThat(Called.with("show", run.toString()).exitCode()).isZero();
    assertThat(run.resolve("page.html")).content().contains("the promise allows 6.5 s");
  }

  @Test
  void a_miss_stays_a_miss_and_a_trial_that_held_stays_held() {
    assertMissed(sample.run(4), "Judged by the promises of the objective");
    assertThat(Called.with("judge", sample.run(2).toString()).exitCode()).isZero();
  }

  @Test
  void a_trial_that_was_copied_elsewhere_has_its_recorded_verdicts() throws IOException {
    assertMissed(Files.move(sample.run(4), folder.resolve("copy")), "Not judged again");
  }

  @Test
  void the_promises_of_a_scenario_leave_the_page_alone() throws IOException {
    Path page = Files.writeString(sample.run(4).resolve("page.html"), "as it was");
    Called judged =
        Called.with(
            "judge", sample.run(4).toString(), "--scenario", folder.resolve("cut.yaml").toString());
    assertThat(judged.output()).contains("at most 30 s");
    assertThat(page).hasContent("as it was");
  }

  @Test
  void the_kept_runs_are_not_added_up_as_if_they_were_all_trials() {
    assertThat(Called.with("judge", sample.state().toString()).error())
        .contains("cannot judge a certification folder")
        .hasLineCount(1);
    assertThat(Called.with("judge", sample.state().resolve("evidence").toString()).exitCode())
        .isEqualTo(ExitCode.BAD_INPUT.number());
  }

  @Test
  void a_miss_is_a_failed_test_in_the_report() throws IOException {
    Path results = folder.resolve("results");
    List<String> errors = new ArrayList<>();
    ReportCommand.write(sample.run(4), results, errors);
    assertThat(errors).isEmpty();
    try (var files = Files.newDirectoryStream(results, "*-result.json")) {
      JsonNode result = JsonMapper.shared().readTree(files.iterator().next());
      assertThat(result.path("status").asString()).isEqualTo("failed");
      assertThat(result.at("/statusDetails/message").asString()).contains("allows 6.5 s");
    }
  }

  /** Calls the command that the page of {@code run} offers. */
  private Called repeat(Path run) {
    String command =
        JsonMapper.shared()
            .readTree(Called.with("judge", run.toString(), "--json").output())
            .path("repeat")
            .asString();
    List<String> words = new ArrayList<>(List.of(command.split(" ")));
    words.removeFirst();
    words.addAll(List.of("--runs", folder.resolve("runs").toString()));
    return Called.with(words.toArray(String[]::new));
  }

  @Test
  void a_trial_is_repeated_with_the_promises_and_the_environment_of_its_objective()
      throws IOException {
    Files.writeString(folder.resolve("large.yaml"), "nodes: 3\n");
    Files.writeString(
        folder.resolve("goal.yaml"),
        """
        objective: the shop is back at once
        environment: { based-on: large, nodes: 4 }
        scenarios: [cut.yaml]
        promises:
          writes-out: { at-most: 1s, in: 50% }
        confidence: 80%
        """);
    Path state = folder.resolve("fresh");
    assertThat(sample.certify(state).exitCode()).isEqualTo(ExitCode.BROKEN.number());
    Path kept = state.resolve("evidence").resolve(sample.run(2).getFileName());

    Called repeated = repeat(kept);
    assertThat(repeated.output())
        .as(repeated.error())
        .contains("seed 2: broken: writes-out", "objective \"the shop is back at once\"");
    try (var files =
        Files.find(folder.resolve("runs"), 3, (file, _) -> file.endsWith("events.jsonl"))) {
      assertThat(files.toList())
          .singleElement()
          .satisfies(
              events -> assertThat(events).hasSameBinaryContentAs(kept.resolve("events.jsonl")));
    }
  }
}
