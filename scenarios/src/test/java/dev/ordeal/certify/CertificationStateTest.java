package dev.ordeal.certify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checks.Outcome;
import dev.ordeal.evidence.UnreadableEvidence;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A certification may be continued, and its shards merged, by a later version. */
class CertificationStateTest {
  private static final List<String> FILES =
      List.of("certification.json", "trials.jsonl", "instrument.json");

  @TempDir Path folder;

  /** {@code formats/certification-1}, which must never change. */
  private static Path sample() throws URISyntaxException {
    return Path.of(
        Objects.requireNonNull(CertificationStateTest.class.getResource("/formats/certification-1"))
            .toURI());
  }

  @BeforeEach
  void copySample() throws IOException, URISyntaxException {
    for (String name : FILES) {
      Files.copy(sample().resolve(name), folder.resolve(name));
    }
  }

  @Test
  void the_first_format_is_read_and_written_as_it_was() throws IOException {
    CertificationState.Content content = CertificationState.read(folder);
    assertThat(content.plan().promises().getFirst().plan()).isEqualTo(new SamplingPlan(29, 0, 7));
    assertThat(content.trials())
        .extracting(trial -> trial.outcomeOf(content.plan().promises().getFirst()))
        .containsExactly(Outcome.PASS, Outcome.FAIL);

    Path written = folder.resolve("written");
    try (var state = CertificationState.begin(written, content.plan())) {
      content.trials().forEach(state::add);
    }
    CertificationState.write(written, CertificationState.instrument(folder).orElseThrow());
    assertThat(CertificationState.read(written)).isEqualTo(content);
    for (String name : List.of("certification.json", "instrument.json")) {
      assertThat(written.resolve(name))
          .as("a new field goes into a new sample in formats, and the old files are still read")
          .hasSameTextualContentAs(folder.resolve(name));
    }
  }

  @Test
  void the_second_format_is_read_and_written_as_it_was() throws URISyntaxException {
    Path sample = sample().resolveSibling("certification-2");
    CertificationState.Content content = CertificationState.read(sample);
    assertThat(content.plan().earlierAttempts()).contains(List.of("given up: a disk was full"));
    assertThat(content.trials()).hasSize(3).allMatch(trial -> trial.trial().safety().isPresent());
    CertificationReport.requireConsistent(content, sample);

    assertWrittenAs(content, sample);
  }

  @Test
  void the_fourth_format_has_the_completion_in_the_trial_itself() throws URISyntaxException {
    Path sample = sample().resolveSibling("certification-4");
    CertificationState.Content content = CertificationState.read(sample);
    assertThat(content)
        .isEqualTo(CertificationState.read(sample.resolveSibling("certification-3")));

    assertWrittenAs(content, sample);
    assertThat(folder.resolve("written/trials.jsonl"))
        .hasSameTextualContentAs(sample.resolve("trials.jsonl"));
  }

  private void assertWrittenAs(CertificationState.Content content, Path sample) {
    Path written = folder.resolve("written");
    try (var state = CertificationState.begin(written, content.plan())) {
      content.trials().forEach(state::add);
    }
    assertThat(written.resolve("certification.json"))
        .hasSameTextualContentAs(sample.resolve("certification.json"));
    assertThat(CertificationState.read(written)).isEqualTo(content);
  }

  @ParameterizedTest
  @CsvSource({
    "certification.json, '\"schema\" : 1', '\"schema\" : 3', certification.json:1:1: ",
    "certification.json, '\"trials\" : 29', '\"trials\" : many', certification.json:",
    "trials.jsonl, '{\"trial\"', '{\"trail\"', trials.jsonl:1:1: the file is damaged"
  })
  void damaged_files_are_refused_with_their_place(
      String name, String from, String to, String message) throws IOException {
    Path file = folder.resolve(name);
    String text = Files.readString(file);
    assertThat(text).contains(from);
    Files.writeString(file, text.replace(from, to));
    assertThatThrownBy(() -> CertificationState.read(folder))
        .isInstanceOf(UnreadableEvidence.class)
        .hasMessageStartingWith(folder + "/" + message);
  }

  @Test
  void a_line_that_a_killed_process_left_incomplete_does_not_count() throws IOException {
    Path file = folder.resolve("trials.jsonl");
    String text = Files.readString(file);
    Files.writeString(file, text.substring(0, text.length() - 10));
    assertThat(CertificationState.read(folder).trials()).hasSize(1);
  }

  @Test
  void two_processes_cannot_use_one_folder() {
    try (var _ = CertificationState.open(folder)) {
      assertThatThrownBy(() -> CertificationState.open(folder))
          .isInstanceOf(UnreadableEvidence.class)
          .hasMessageEndingWith(
              "another process is running trials in this folder; wait for it, or use another"
                  + " --folder");
    }
  }

  /** Locks of the operating system act between processes only. */
  @Test
  void the_lock_holds_against_another_process() throws Exception {
    try (var _ = CertificationState.open(folder)) {
      CertificationState.read(folder);
      Process other =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-XX:TieredStopAtLevel=1",
                  "-cp",
                  System.getProperty("java.class.path"),
                  OtherProcess.class.getName(),
                  folder.toString())
              .redirectErrorStream(true)
              .start();
      try {
        assertThat(other.waitFor(2, TimeUnit.MINUTES)).as("the other process ends").isTrue();
        assertThat(other.getInputStream())
            .asString(StandardCharsets.UTF_8)
            .contains(
                "another process is running trials in this folder; wait for it, or use another"
                    + " --folder");
      } finally {
        other.destroyForcibly();
      }
    }
  }

  /** Opens the folder, as a second {@code certify} does. */
  static final class OtherProcess {
    private OtherProcess() {}

    public static void main(String[] arguments) {
      CertificationState.open(Path.of(arguments[0])).close();
    }
  }

  @Test
  void a_plan_is_never_replaced() throws IOException {
    CertificationPlan plan = CertificationState.read(folder).plan();
    assertThatThrownBy(() -> CertificationState.begin(folder, plan))
        .hasMessageEndingWith(
            "another process has started a certification in this folder; use another --folder");
    Files.delete(folder.resolve("certification.json"));
    assertThatThrownBy(() -> CertificationState.begin(folder, plan))
        .hasMessageContaining("the certification.json of these trials is missing");
  }

  @Test
  void the_third_format_has_the_safety_promises_of_each_scenario() throws URISyntaxException {
    Path sample = sample().resolveSibling("certification-3");
    CertificationState.Content content = CertificationState.read(sample);
    assertThat(content.plan().promisesOf("cut"))
        .extracting(PlannedPromise::name)
        .containsExactly("writes-out", "leaders-at-once");
    CertificationReport.requireConsistent(content, sample);

    assertWrittenAs(content, sample);
  }
}
