package dev.ordeal.cli.commands;

import static dev.ordeal.cli.commands.CertifiedSample.change;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Called;
import dev.ordeal.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lost writes are stated wherever a certification, a shard or a trial is shown. */
class StatedLossTest {
  private static final String LOSS =
      "\\d+ acknowledged writes were lost \\(the objective does not forbid it\\)";
  private static final String HELD = "<h1>Held, but 40 acknowledged writes were lost</h1>";

  @TempDir Path folder;
  private CertifiedSample sample;

  @BeforeEach
  void unpack() throws IOException {
    sample = CertifiedSample.in(folder);
  }

  /** Runs the first of the five trials. */
  private Called certify(Path shard) {
    return Called.with(
        "certify",
        folder.resolve("goal.yaml").toString(),
        "--world",
        "simulated",
        "--seed",
        "1",
        "--shard",
        "1/5",
        "--folder",
        shard.toString());
  }

  @Test
  void a_kept_trial_states_its_loss_and_keeps_its_exit_code() throws IOException {
    Called judged = Called.with("judge", sample.run(1).toString());
    assertThat(judged.exitCode()).as(judged.error()).isZero();
    assertThat(judged.output())
        .containsPattern("lost writes  " + LOSS)
        .contains(
            "split brain  none\n", "Every promise held, but 40 acknowledged writes were lost.");
    assertThat(sample.run(1).resolve("page.html"))
        .content()
        .contains(HELD, "<header class=\"inconclusive\">")
        .containsPattern(LOSS);
    assertThat(Called.with("judge", sample.run(1).toString(), "--json").output())
        .containsPattern(LOSS);

    Path results = folder.resolve("results");
    ReportCommand.write(sample.run(1), results, new ArrayList<>());
    try (var files = Files.list(results)) {
      assertThat(
              files
                  .filter(file -> file.toString().endsWith("-result.json"))
                  .findFirst()
                  .orElseThrow())
          .content()
          .containsPattern(LOSS);
    }
  }

  @Test
  void the_headline_names_the_promise_and_the_loss_but_not_the_title() throws IOException {
    Files.writeString(sample.run(1).resolve("page.html"), "<h1>Held</h1>");
    assertThat(Called.with("show", sample.state().toString()).error()).isEmpty();
    change(folder.resolve("goal.yaml"), "6.5s", "20s");
    change(folder.resolve("goal.yaml"), "misses-allowed: 1", "");
    Path state = folder.resolve("fresh");

    Called signed = sample.allowingLoss().certify(state);

    assertThat(signed.exitCode()).as(signed.error()).isZero();
    String headline =
        "<h1>Shown in simulation: writes-out at most 20 s in 50 % of trials and leaders-at-once at"
            + " most 1 in every trial, but 120 acknowledged writes were lost</h1>";
    String title = "own words and not checked: ";
    assertThat(state.resolve("page.html"))
        .content()
        .contains("<header class=\"inconclusive\">\n" + headline, title)
        .containsPattern("seed 1: held, [^<]*; " + LOSS);
    assertThat(state.resolve("certificate.html"))
        .content()
        .contains(headline, title, "<p class=\"verdict\"><strong class=\"badge qualified");
    assertThat(sample.run(1).resolve("page.html")).content().contains(HELD);
  }

  @Test
  void a_shard_states_the_loss_in_each_trial_and_at_its_end() throws IOException {
    sample.allowingLoss();
    Path shard = folder.resolve("shard");
    Called called = certify(shard);
    assertThat(called.exitCode()).as(called.error()).isZero();
    String sum = "lost writes  \\d+ acknowledged writes were lost in 1 of 1 trials";
    assertThat(called.output()).containsPattern("seed 1: held, .*; " + LOSS).containsPattern(sum);
    assertThat(Called.with("merge", shard.toString()).output()).containsPattern(sum);

    Path trials = shard.resolve("trials.jsonl");
    Files.writeString(
        trials,
        Files.readString(trials)
            .replaceFirst(
                "\"lostWrites\":\\{[^}]*}", "\"lostWrites\":{\"outcome\":\"PASS\",\"value\":0.0}"));
    Called continued = certify(shard);
    assertThat(continued.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(continued.error()).contains("lost writes are recorded as 0");
  }

  @Test
  void the_page_of_a_trial_with_a_quorum_says_so() throws IOException {
    Files.writeString(folder.resolve("shop.yaml"), "nodes: 3\nreplication: { mode: quorum }\n");
    change(folder.resolve("goal.yaml"), "6.5s", "60s");
    Path shard = folder.resolve("shard");
    Called called = certify(shard);
    assertThat(called.exitCode()).as(called.error()).isZero();
    Path run;
    try (var runs = Files.list(shard.resolve("evidence"))) {
      run = runs.findFirst().orElseThrow();
    }
    for (Path shown : new Path[] {shard, run}) {
      assertThat(Called.with("show", shown.toString()).error()).isEmpty();
      assertThat(run.resolve("page.html"))
          .content()
          .contains("(3 nodes, quorum replication)", "<header class=\"held\">", "<h1>Held</h1>");
    }
  }
}
