package dev.ordeal.trials;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Phase;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PhaseTimesTest {
  private static final long SECOND = 1_000_000_000;

  private final PhaseTimes times = new PhaseTimes();

  private void run(int start, int steps) {
    times.accept(new Event.PhaseStarted(SECOND, Phase.START));
    times.accept(new Event.PhaseStarted((1 + start) * SECOND, Phase.FAULTS));
    times.accept(new Event.RunEnded((1 + start + steps) * SECOND, true, ""));
  }

  @Test
  void the_line_has_the_median_of_each_phase_and_the_trials_an_hour() {
    run(4, 3);
    times.endTrial(Duration.ofSeconds(8), true);
    run(5, 4);
    times.endTrial(Duration.ofSeconds(10), true);
    run(50, 40);
    times.endTrial(Duration.ofSeconds(92), true);
    assertThat(times.text())
        .isEqualTo(
            "A trial takes 10.0 s (360 per hour): start 5.0, steps 4.0, judging 1.0 (medians in"
                + " seconds).");
  }

  @Test
  void a_phase_that_is_entered_twice_counts_with_both_times() {
    times.accept(new Event.PhaseStarted(0, Phase.START));
    times.accept(new Event.PhaseStarted(SECOND, Phase.HEAL));
    times.accept(new Event.PhaseStarted(3 * SECOND, Phase.SETTLE));
    times.accept(new Event.PhaseStarted(4 * SECOND, Phase.HEAL));
    times.accept(new Event.RunEnded(5 * SECOND, false, "interrupted"));
    times.endTrial(Duration.ofSeconds(5), true);
    assertThat(times.text()).contains("start 1.0, healing 3.0, settling 1.0, judging 0.0");
  }

  @Test
  void a_trial_that_could_not_run_is_ignored() {
    run(60, 1);
    times.endTrial(Duration.ofSeconds(61), false);
    assertThat(times.text()).isEmpty();
    run(2, 1);
    times.endTrial(Duration.ofSeconds(3), true);
    assertThat(times.text()).contains("start 2.0, steps 1.0, judging 0.0");
  }
}
