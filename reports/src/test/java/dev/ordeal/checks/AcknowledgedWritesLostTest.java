package dev.ordeal.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.FaultMark;
import dev.ordeal.evidence.OperationKind;
import dev.ordeal.evidence.Range;
import java.util.List;
import org.junit.jupiter.api.Test;

class AcknowledgedWritesLostTest {
  private static final Check NONE = new AcknowledgedWritesLost(0, 0);

  private static EvidenceBuilder losing(Range... present) {
    return Runs.withoutRows().rows(19_990, "node2", "w1", present);
  }

  @Test
  void a_run_without_lost_writes_passes() {
    Runs.passes(NONE, Runs.failover());
  }

  @Test
  void lost_writes_are_counted_with_their_time_before_the_fault() {
    var run = losing(new Range(0, 9_949), new Range(13_400, 19_990));
    Runs.fails(
        NONE,
        run,
        "5 acknowledged writes are missing on node2",
        "by node1",
        "48 ms before power-off node1");
    assertThat(Runs.figure(NONE, run, "writes lost")).isEqualTo(5);
    assertThat(Runs.witnessNodes(NONE, run)).containsExactly("node1", "node2");
    Runs.passes(new AcknowledgedWritesLost(1, 10), run);
  }

  @Test
  void too_few_lost_writes_fail() {
    Runs.fails(new AcknowledgedWritesLost(1, 10), Runs.failover(), "expects a loss of at least 1");
  }

  @Test
  void duplicate_and_unordered_rows_fail() {
    Runs.fails(
        NONE,
        Runs.withoutRows()
            .add(
                new Event.FinalRows(
                    19_990_000_000L,
                    "node2",
                    "w1",
                    List.of(new Range(0, 20_000)),
                    List.of(77L),
                    true)),
        "1 duplicate rows of writer w1; the first is row 77");
    Runs.fails(
        NONE,
        Runs.withoutRows()
            .add(
                new Event.FinalRows(
                    19_990_000_000L,
                    "node2",
                    "w1",
                    List.of(new Range(0, 20_000)),
                    List.of(),
                    false)),
        "in a different order");
  }

  @Test
  void a_write_that_certainly_failed_must_not_be_present() {
    Runs.fails(
        NONE,
        Runs.failover()
            .operation(
                18_001,
                1,
                "primary",
                OperationKind.APPEND,
                ClientOutcome.DEFINITE,
                "w1",
                18_001,
                "",
                0,
                "s"),
        "row 18001 of writer w1");
  }

  @Test
  void missing_final_rows_are_inconclusive() {
    Runs.cannotSay(NONE, Runs.withoutRows(), "rows of writer w1 on node2 were not read");
  }

  @Test
  void too_few_appends_are_inconclusive() {
    Runs.cannotSay(
        NONE,
        new EvidenceBuilder()
            .leader(0, "node1")
            .appends("node1", 10, 100, 10, 1)
            .rows(200, "node1", "w1", new Range(0, 100))
            .ended(300),
        "at least 100 are needed");
  }

  @Test
  void without_a_leader_at_the_end_the_check_is_inconclusive() {
    Runs.cannotSay(NONE, Runs.failover().leader(19_900, ""), "No node held the leader key");
  }

  @Test
  void the_figures_say_over_which_time_writes_were_lost() {
    var run =
        Runs.withoutRows()
            .rows(19_990, "node2", "w1", new Range(0, 7_990), new Range(13_400, 19_990));

    Verdict verdict = new AcknowledgedWritesLost(0, 0).judge(run.build());

    assertThat(VerdictTable.of(List.of(verdict)).rows().getFirst().measured())
        .contains("first to last lost write 1.99 s", "first lost write to fault 1998 ms");
    assertThat(verdict.figures()).as("in files").map(Figure::name).contains("loss reaches back");
  }

  @Test
  void a_command_is_dated_from_its_start() {
    var run =
        Runs.withoutRows()
            .mark(9_000, 2, "exec", FaultMark.ASKED, "node1")
            .mark(9_900, 2, "exec", FaultMark.APPLIED, "node1")
            .rows(19_990, "node2", "w1", new Range(0, 9_490), new Range(13_400, 19_990));

    assertThat(new AcknowledgedWritesLost(0, 0).judge(run.build()).words())
        .contains("the first during exec node1");
  }

  @Test
  void a_single_lost_write_is_shown_without_a_period() {
    var run =
        Runs.withoutRows()
            .rows(19_990, "node2", "w1", new Range(0, 9_980), new Range(13_400, 19_990));
    Verdict verdict = new AcknowledgedWritesLost(0, 0).judge(run.build());
    assertThat(VerdictTable.of(List.of(verdict)).rows().getFirst().measured())
        .contains("writes lost 1,")
        .doesNotContain("first to last");
  }

  @Test
  void a_loss_whose_server_is_unknown_names_none() {
    var run =
        Runs.failover()
            .operation(
                11_001,
                1,
                "primary",
                OperationKind.APPEND,
                ClientOutcome.OK,
                "w1",
                11_001,
                "",
                0,
                "s");

    assertThat(NONE.judge(run.build()).words())
        .matches(
            "1 acknowledged writes are missing on node2, acknowledged from [\\d.]+ s to [\\d.]+"
                + " s\\.");
    assertThat(Runs.witnessNodes(NONE, run)).containsExactly("node2");
  }

  @Test
  void a_bound_of_zero_is_worded_like_any_other_maximum() {
    assertThat(new AcknowledgedWritesLost(0, 0).bound()).isEqualTo("at most 0");
    assertThat(new AcknowledgedWritesLost(2, 2).bound()).isEqualTo("exactly 2");
  }
}
