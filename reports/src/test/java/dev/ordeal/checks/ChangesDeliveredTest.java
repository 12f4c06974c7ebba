package dev.ordeal.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.Phase;
import dev.ordeal.evidence.Range;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ChangesDeliveredTest {
  private static final long MS = 1_000_000;
  private static final Check ALL =
      new ChangesDelivered(Optional.empty(), Optional.empty(), Optional.empty());

  /** The writes 100, 200, 300 and 400, each at the time of its number. */
  private static EvidenceBuilder run(long lastPresent, Long... arrived) {
    return new EvidenceBuilder()
        .leader(0, "node1")
        .add(new Event.ConsumerState(0, "feed", Optional.empty()))
        .phase(50, Phase.FAULTS)
        .appends("node1", 100, 500, 100, 1)
        .add(
            new Event.ChangesArrived(
                600 * MS,
                "feed",
                false,
                Collections.nCopies(arrived.length, "w1"),
                List.of(arrived)))
        .rows(900, "node1", "w1", new Range(100, lastPresent))
        .ended(1000);
  }

  private static EvidenceBuilder settled(EvidenceBuilder run) {
    return run.phase(700, Phase.SETTLE)
        .add(new Event.StepStarted(700 * MS, 1, "settle", "settle"))
        .add(new Event.StepEnded(800 * MS, 1, true, ""));
  }

  @Test
  void duplicates_orphans_and_the_pause_are_counted_and_break_only_their_bounds() {
    Evidence evidence = run(300, 100L, 200L, 100L, 200L, 300L, 400L).build();

    assertThat(ALL.judge(evidence).outcome()).isEqualTo(Outcome.PASS);
    assertThat(ALL.judge(evidence).figures())
        .contains(
            new Figure("duplicates", 2, "1"),
            new Figure("orphans", 1, "1"),
            new Figure("longest pause", 0.55, "s"));
    Verdict strict =
        new ChangesDelivered(Optional.of(1), Optional.of(0), Optional.of(Duration.ofMillis(500)))
            .judge(evidence);
    assertThat(strict.outcome()).isEqualTo(Outcome.FAIL);
    assertThat(strict.words())
        .contains("2 changes arrived again", "that node1 does not have", "No new change arrived");
  }

  @Test
  void a_gap_breaks_it() {
    Verdict verdict = ALL.judge(run(400, 100L, 400L).build());

    assertThat(verdict.outcome()).isEqualTo(Outcome.FAIL);
    assertThat(verdict.words()).contains("did not receive 2 writes");
  }

  @Test
  void a_wrong_order_breaks_it() {
    Verdict verdict = ALL.judge(run(400, 100L, 300L, 200L, 400L).build());

    assertThat(verdict.outcome()).isEqualTo(Outcome.FAIL);
    assertThat(verdict.words()).contains("Write 200 of w1");
  }

  @Test
  void a_consumer_that_is_behind_is_inconclusive_unless_it_fails_on_a_settled_cluster() {
    var failure = new Event.ConsumerState(650 * MS, "feed", Optional.of("42704"));

    assertThat(ALL.judge(settled(run(400, 100L)).build()).outcome())
        .isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(ALL.judge(run(400, 100L).add(failure).build()).outcome())
        .isEqualTo(Outcome.INCONCLUSIVE);
    Verdict stuck = ALL.judge(settled(run(400, 100L)).add(failure).build());
    assertThat(stuck.outcome()).isEqualTo(Outcome.FAIL);
    assertThat(stuck.words()).contains("the slot does not exist");
  }

  @Test
  void changes_of_an_earlier_trial_do_not_count() {
    var run =
        run(400, 100L, 200L, 300L, 400L)
            .add(new Event.ChangesArrived(610 * MS, "feed", true, List.of("w1"), List.of(400L)));

    assertThat(ALL.judge(run.build()).outcome()).isEqualTo(Outcome.FAIL);
  }
}
