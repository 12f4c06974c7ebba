package dev.ordeal.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.analysis.OverloadTest;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Event.AlertChanged.State;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.Phase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AlertPromisesTest {
  private static final long SECOND = 1_000_000_000;
  private static final Duration TEN = Duration.ofSeconds(10);
  private static final Check FIRES = new AlertFires(List.of("Down"), TEN);
  private static final Check RESOLVES = new AlertsResolve(TEN);
  private static final Check CALM = new FalseAlerts(0);

  private final EvidenceBuilder run =
      new EvidenceBuilder()
          .leader(0, "node1")
          .phase(0, Phase.WARM_UP)
          .fault(10_000, 30_000, 1, "kill", "node1")
          .phase(50_000, Phase.COLLECT)
          .ended(51_000);

  private void readUntil(int second) {
    for (int at = 0; at <= second; at++) {
      run.add(new Event.AlertsRead(at * SECOND, Optional.empty()));
    }
  }

  private void alert(int second, State state) {
    run.add(new Event.AlertChanged(second * SECOND, "Down", "instance=node1", state));
  }

  private void rule(double forSeconds, String... absentMetrics) {
    run.add(
        new Event.AlertRuleRead(
            50 * SECOND, "Down", forSeconds, Optional.empty(), List.of(absentMetrics)));
  }

  private Outcome outcome(Check check) {
    return check.judge(run.build()).outcome();
  }

  @Test
  void an_alert_that_fires_and_resolves_in_time_holds_all() {
    readUntil(50);
    alert(12, State.PENDING);
    alert(17, State.FIRING);
    alert(33, State.INACTIVE);

    assertThat(List.of(FIRES, RESOLVES, CALM)).extracting(this::outcome).containsOnly(Outcome.PASS);
    assertThat(FIRES.judge(run.build()).figures())
        .containsExactly(new Figure("time to alert", 7, "s"));
    assertThat(RESOLVES.judge(run.build()).figures())
        .containsExactly(new Figure("time to resolve", 3, "s"));
  }

  @Test
  void an_overload_may_explain_a_late_alert_but_no_missing_one() {
    OverloadTest.busy(run, 99);
    readUntil(50);
    assertThat(outcome(FIRES)).isEqualTo(Outcome.FAIL);

    alert(21, State.FIRING);
    assertThat(outcome(FIRES)).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(outcome(RESOLVES)).isEqualTo(Outcome.FAIL);

    alert(41, State.INACTIVE);
    assertThat(outcome(RESOLVES)).isEqualTo(Outcome.INCONCLUSIVE);
  }

  @Test
  void a_metric_without_series_is_named() {
    readUntil(50);
    rule(0, "pg_is_up");

    assertThat(outcome(FIRES)).isEqualTo(Outcome.FAIL);
    assertThat(FIRES.judge(run.build()).words())
        .contains("the metric pg_is_up, which has no series");
    assertThat(new AlertFires(List.of("Dwon"), TEN).judge(run.build()).words())
        .contains("no such rule");
    assertThat(outcome(RESOLVES)).isEqualTo(Outcome.INCONCLUSIVE);
  }

  @Test
  void only_the_missing_alert_is_a_witness_of_the_broken_promise() {
    readUntil(50);
    alert(17, State.FIRING);

    assertThat(FIRES.judge(run.build()).witnesses())
        .map(Witness::words)
        .containsExactly("Down{instance=node1} fired 7 s after the fault");
    assertThat(new AlertFires(List.of("Down", "Other"), TEN).judge(run.build()).witnesses())
        .map(Witness::words)
        .containsExactly("Other did not fire within 10 s of the fault");
  }

  @Test
  void a_long_for_is_named() {
    readUntil(50);
    rule(600);
    alert(12, State.PENDING);

    assertThat(outcome(FIRES)).isEqualTo(Outcome.FAIL);
    assertThat(FIRES.judge(run.build()).words()).contains("has a `for` of");
  }

  @Test
  void a_late_alert_is_not_explained_by_another_rule() {
    readUntil(50);
    rule(600);
    alert(12, State.PENDING);
    run.add(new Event.AlertRuleRead(50 * SECOND, "Late", 0, Optional.empty(), List.of()));
    run.add(new Event.AlertChanged(25 * SECOND, "Late", "", State.FIRING));

    assertThat(new AlertFires(List.of(), TEN).judge(run.build()).words())
        .isEqualTo("Late fired 15 s after the fault.");
  }

  @Test
  void an_alert_that_stays_breaks_its_resolution() {
    readUntil(50);
    alert(12, State.FIRING);

    assertThat(outcome(RESOLVES)).isEqualTo(Outcome.FAIL);
  }

  @Test
  void an_alert_from_before_the_fault_is_false_and_proves_nothing() {
    readUntil(50);
    alert(2, State.FIRING);

    assertThat(outcome(CALM)).isEqualTo(Outcome.FAIL);
    assertThat(outcome(FIRES)).isEqualTo(Outcome.INCONCLUSIVE);
  }

  @Test
  void an_alert_that_was_pending_before_the_fault_decides_neither() {
    readUntil(50);
    alert(8, State.PENDING);
    alert(13, State.FIRING);

    assertThat(List.of(FIRES, CALM)).extracting(this::outcome).containsOnly(Outcome.INCONCLUSIVE);
  }

  @Test
  void an_alert_that_stays_pending_from_before_the_fault_tells_nobody() {
    readUntil(50);
    rule(120);
    alert(2, State.PENDING);

    assertThat(List.of(FIRES, new AlertFires(List.of(), TEN)))
        .extracting(this::outcome)
        .containsOnly(Outcome.FAIL);
    assertThat(FIRES.judge(run.build()).words()).contains("has a `for` of");
  }

  @Test
  void a_prometheus_that_does_not_answer_breaks_and_holds_nothing() {
    readUntil(3);
    run.add(new Event.AlertsRead(4 * SECOND, Optional.of("refused")));
    alert(25, State.FIRING);

    assertThat(List.of(FIRES, RESOLVES, CALM))
        .extracting(this::outcome)
        .containsOnly(Outcome.INCONCLUSIVE);
    assertThat(FIRES.judge(run.build()).words()).contains("refused");
  }

  @Test
  void an_alert_that_was_pending_before_the_fault_decides_nothing() {
    readUntil(50);
    alert(8, State.PENDING);
    alert(13, State.FIRING);
    assertThat(List.of(FIRES, new AlertFires(List.of(), TEN), RESOLVES))
        .extracting(this::outcome)
        .containsOnly(Outcome.INCONCLUSIVE);
  }

  @Test
  void an_alert_of_the_healthy_cluster_need_not_resolve_although_the_fault_interrupts_it() {
    readUntil(50);
    alert(12, State.FIRING);
    alert(33, State.INACTIVE);
    run.add(new Event.AlertChanged(2 * SECOND, "Idle", "", State.PENDING));
    run.add(new Event.AlertChanged(11 * SECOND, "Idle", "", State.INACTIVE));
    run.add(new Event.AlertChanged(32 * SECOND, "Idle", "", State.FIRING));
    assertThat(outcome(RESOLVES)).isEqualTo(Outcome.PASS);
  }
}
