package dev.ordeal.certify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Phase;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.trials.Reuse;
import dev.ordeal.trials.TrialSeries;
import dev.ordeal.trials.TrialSet;
import dev.ordeal.yaml.Problems;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TrialRecorderTest {
  private static final Path FILE =
      Path.of(System.getProperty("ordeal.home"), "scenarios/library/server-crashes.yaml");

  @TempDir Path runs;

  /** A certificate lists the offsets, and the evidence of most trials is not kept. */
  @Test
  void the_recorded_offset_is_the_one_that_was_used() {
    Scenario written = ScenarioReader.read(FILE, new Problems()).orElseThrow();
    TrialSet set = TrialSet.of(FILE, written, Optional.empty());
    List<Event> events = new ArrayList<>();
    try (var series = new TrialSeries(runs, 7, Reuse.NOTHING)) {
      series.run(
          TrialSet.asWritten(FILE, set.scenario(), true),
          7,
          runs.resolve("run"),
          List.of(events::add));
    }
    long warmedUp =
        events.stream()
            .filter(
                event -> event instanceof Event.PhaseStarted phase && phase.phase() == Phase.FAULTS)
            .findFirst()
            .orElseThrow()
            .atNs();
    long begun =
        events.stream()
            .filter(Event.StepStarted.class::isInstance)
            .findFirst()
            .orElseThrow()
            .atNs();
    assertThat(TrialRecorder.offset(set, 7))
        .isPositive()
        .isEqualTo(Duration.ofNanos(begun - warmedUp));
  }
}
