package dev.ordeal.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.NotedFact;
import dev.ordeal.evidence.OperationKind;
import dev.ordeal.evidence.Phase;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** node1 fails at 5 s, node2 leads from 9 s, the steps end at 10 s, and writes resume at 12 s. */
class OutageAtHealingTest {
  private final EvidenceBuilder run =
      new EvidenceBuilder()
          .leader(1, "node1")
          .appends("node1", 1_000, 5_000, 100, 1)
          .fault(5_000, 10_100, 1, "power-off", "node1")
          .failing(5_000, 12_000, 100, ClientOutcome.DEFINITE)
          .leader(9_000, "node2")
          .add(new Event.PhaseStarted(10_000_000_000L, Phase.HEAL))
          .appends("node2", 12_000, 14_000, 100, 100)
          .ended(14_000);

  private Optional<String> explanation(long samplesUntilMs, boolean streaming) {
    return OutageAtHealing.explain(
        Run.of(run.server("node1", 11_000, samplesUntilMs, "REPLICA", 1, streaming).build()),
        _ -> true);
  }

  @Test
  void the_outage_is_measured_if_writes_resumed_without_the_old_primary() {
    assertThat(explanation(14_000, false)).isEmpty();
  }

  @Test
  void so_is_a_pause_just_after_the_first_write_to_its_successor() {
    run.appends("node2", 9_500, 9_600, 100, 90);
    assertThat(explanation(14_000, false)).isEmpty();
    assertThat(explanation(14_000, true)).isPresent();
  }

  @Test
  void an_old_primary_that_streamed_may_have_ended_it() {
    assertThat(explanation(14_000, true)).isPresent();
  }

  @Test
  void so_may_the_undoing_of_a_command() {
    run.add(new Event.Note(10_200_000_000L, new NotedFact.CommandsUndone()));

    assertThat(explanation(14_000, false)).get().asString().contains("the effects of commands");
  }

  @Test
  void so_may_the_end_of_long_queries() {
    run.add(new Event.Note(10_200_000_000L, new NotedFact.LongQueriesEnded()));
    assertThat(explanation(14_000, false)).get().asString().contains("`long-query`");
  }

  @Test
  void a_successor_that_led_for_long_without_clients_may_have_needed_the_healing() {
    run.leader(6_000, "node2");

    assertThat(explanation(14_000, false)).isPresent();
  }

  @Test
  void missing_samples_do_not_show_that_it_did_not_stream() {
    assertThat(explanation(11_500, false)).isPresent();
  }

  @ParameterizedTest
  @CsvSource({"9900, not-sent, false", "9900, 08001, true", "5000, not-sent, true"})
  void a_write_that_busy_clients_skipped_counts_except_just_after_a_recovery(
      long backMs, String error, boolean counts) {
    long atNs = 10_050_000_000L;
    var resumed =
        new EvidenceBuilder()
            .leader(1, "node1")
            .fault(5_000, 10_100, 1, "power-off", "node2")
            .appends("node1", backMs, 10_000, 100, 1)
            .add(new Event.PhaseStarted(10_000_000_000L, Phase.HEAL))
            .add(
                new Event.ClientOperation(
                    atNs,
                    999,
                    "w9",
                    "s9",
                    Event.PRIMARY,
                    OperationKind.APPEND,
                    atNs,
                    atNs,
                    ClientOutcome.DEFINITE,
                    "w9",
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(error)))
            .appends("node1", 10_200, 11_000, 100, 100)
            .ended(11_000);
    assertThat(OutageAtHealing.explain(Run.of(resumed.build()), _ -> true).isPresent())
        .isEqualTo(counts);
  }

  @ParameterizedTest
  @CsvSource({
    "5000, 6000, 10200, false",
    "5000, 9050, 10200, true",
    "5000, 6000, 11500, true",
    "9900, 6000, 10200, true"
  })
  void a_short_pause_does_not_count_among_others_that_ended_by_themselves(
      long faultMs, long failingFromMs, long backMs, boolean counts) {
    var overloaded =
        new EvidenceBuilder()
            .leader(1, "node1")
            .fault(faultMs, 10_100, 1, "power-off", "node2")
            .appends("node1", 0, 10_000, 100, 1)
            .failing(failingFromMs, 10_200, 250, ClientOutcome.DEFINITE)
            .phase(10_000, Phase.HEAL)
            .appends("node1", backMs, 12_000, 100, 200)
            .ended(12_000);

    assertThat(OutageAtHealing.explain(Run.of(overloaded.build()), _ -> true).isPresent())
        .isEqualTo(counts);
  }

  @Test
  void a_further_step_is_not_advised_after_a_step_that_failed() {
    assertThat(explanation(14_000, true)).get().asString().contains("end with `expect");
    run.add(new Event.StepEnded(10_000_000_000L, 1, false, "no write was acknowledged"));
    assertThat(explanation(14_000, true)).get().asString().endsWith("`power-off node1`");
  }
}
