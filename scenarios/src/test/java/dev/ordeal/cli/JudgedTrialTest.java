package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
        .contains("this is a certification")
        .hasLineCount(1);
    assertThat(Called.with("judge", sample.state().resolve("evidence").toString()).exitCode())
        .isEqualTo(ExitCode.BAD_INPUT.number());
  }
}
