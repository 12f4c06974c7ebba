package dev.ordeal.trials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.evidence.Event;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrialSeriesTest {
  private static final Path FILE =
      Path.of(System.getProperty("ordeal.home")).resolve("scenarios/library/server-crashes.yaml");

  private final TrialSet set =
      TrialSet.asWritten(FILE, ScenarioReader.read(FILE, new Problems()).orElseThrow(), true);

  @TempDir Path runs;
  private TrialSeries series;

  @BeforeEach
  void open() {
    series = new TrialSeries(runs, 1, Reuse.CONTAINERS);
  }

  @AfterEach
  void close() {
    series.close();
  }

  @Test
  void no_trial_begins_after_the_end_was_requested() {
    assertThat(begunWithCallInSecond(series::requestEnd)).containsExactly(0, 1);
    assertThat(series.isInterrupted()).isFalse();
  }

  @Test
  void no_trial_begins_after_an_interruption() {
    assertThat(begunWithCallInSecond(series::interrupt)).containsExactly(0, 1);
    assertThat(series.isInterrupted()).isTrue();
  }

  @Test
  void a_failed_attempt_is_a_result_and_the_series_goes_on() {
    List<FinishedTrial> all = new ArrayList<>();

    series.repeat(
        2, i -> all.add(series.attempt(set, i, throwing(new IllegalStateException("broken")))));

    assertThat(all)
        .hasSize(2)
        .allSatisfy(trial -> {
          assertThat(trial.judgement()).isEmpty();
          assertThat(trial.failure()).contains("broken");
        });
  }

  @Test
  void a_full_disk_ends_the_series() {
    var full = new UncheckedIOException(new IOException("No space left on device"));

    assertThatThrownBy(() -> series.attempt(set, 1, throwing(full))).isInstanceOf(FullDisk.class);
  }

  private List<Integer> begunWithCallInSecond(Runnable call) {
    List<Integer> begun = new ArrayList<>();
    series.repeat(
        5,
        i -> {
          begun.add(i);
          if (i == 1) {
            call.run();
          }
        });
    return begun;
  }

  private static List<Consumer<Event>> throwing(RuntimeException failure) {
    return List.of(_ -> {
      throw failure;
    });
  }
}
