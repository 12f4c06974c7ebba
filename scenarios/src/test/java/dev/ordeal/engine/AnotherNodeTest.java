package dev.ordeal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.analysis.Run;
import dev.ordeal.checks.Outcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.FaultMark;
import dev.ordeal.language.Scenario;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code another-node} is a node other than the leader that a fault or operation last affected. */
final class AnotherNodeTest {
  private static final String FIRST_FAILOVER =
      """
        - power-off: leader
        - expect: { leader: another-node }
          within: 30s
        - start: the-powered-off
        - expect: { streaming: 2 }
          within: 30s
      """;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "power-off: leader",
        "kill: leader",
        "cut: { between: leader, and: everything-else, by: silence }"
      })
  void after_a_second_fault_it_is_not_the_second_leader(String second) {
    Evidence evidence =
        run(
            FIRST_FAILOVER
                + """
                  - SECOND
                  - expect: { leader: another-node }
                    within: 30s
                """
                    .replace("SECOND", second));
    assertThat(outcome(evidence)).isEqualTo(Outcome.PASS);
    assertThat(leaderAt(evidence, lastExpectation(evidence)))
        .isNotEqualTo(leaderAt(evidence, lastRequest(evidence)));
  }

  @Test
  void a_switchover_after_a_failover_leads_to_another_node() {
    Evidence evidence =
        run(
            FIRST_FAILOVER
                + """
                  - switchover: { to: any-replica }
                    background: true
                  - expect: { leader: another-node }
                    within: 30s
                """);
    assertThat(outcome(evidence)).isEqualTo(Outcome.PASS);
    assertThat(leaderAt(evidence, lastExpectation(evidence)))
        .isNotEqualTo(leaderAt(evidence, lastRequest(evidence)));
  }

  /** With two nodes the second failover can only lead back to the first leader. */
  @Test
  void the_first_leader_is_another_node_than_the_second() {
    Evidence evidence =
        run(
            "{ based-on: three-nodes, nodes: 2 }",
            FIRST_FAILOVER.replace("streaming: 2", "streaming: 1")
                + """
                  - power-off: leader
                  - expect: { leader: another-node }
                    within: 30s
                """);
    assertThat(outcome(evidence)).isEqualTo(Outcome.PASS);
  }

  @Test
  void a_leader_that_returns_before_a_takeover_is_not_another_node() {
    Evidence evidence =
        run(
            """
              - kill: { server: leader }
              - expect: { leader: another-node }
                within: 10s
            """);
    assertThat(outcome(evidence)).isEqualTo(Outcome.FAIL);
  }

  @Test
  void a_completed_failover_still_counts_after_a_fault_on_a_replica() {
    Evidence evidence =
        run(
            """
              - power-off: leader
              - wait: 15s
              - kill: any-replica
              - expect: { leader: another-node }
                within: 2s
            """);
    assertThat(outcome(evidence)).isEqualTo(Outcome.PASS);
  }

  @Test
  void the_same_node_is_the_one_that_led_when_the_latest_fault_began() {
    Evidence evidence =
        run(
            FIRST_FAILOVER
                + """
                  - kill: any-replica
                  - expect: { leader: the-same-node }
                    within: 1s
                """);
    assertThat(outcome(evidence)).isEqualTo(Outcome.PASS);
  }

  private static Outcome outcome(Evidence evidence) {
    return new StepsCompleted().judge(Run.of(evidence)).outcome();
  }

  private static long lastExpectation(Evidence evidence) {
    List<Event.StepStarted> steps = evidence.of(Event.StepStarted.class).toList();
    int last = steps.get(steps.size() - 2).index();
    return evidence
        .of(Event.StepEnded.class)
        .filter(step -> step.index() == last)
        .findFirst()
        .orElseThrow()
        .atNs();
  }

  private static long lastRequest(Evidence evidence) {
    return evidence
        .of(Event.FaultMarked.class)
        .filter(mark -> mark.mark() == FaultMark.ASKED)
        .toList()
        .getLast()
        .atNs();
  }

  private static String leaderAt(Evidence evidence, long atNs) {
    return evidence
        .of(Event.LeaderKeyChanged.class)
        .filter(key -> key.atNs() <= atNs && key.leader().isPresent())
        .toList()
        .getLast()
        .leader()
        .orElseThrow();
  }

  private static Evidence run(String steps) {
    return run("three-nodes", steps);
  }

  private static Evidence run(String environment, String steps) {
    Scenario scenario =
        SimulatedRun.written(
            "scenario: leaders change\nenvironment: "
                + environment
                + "\nworkload: { writes: 50/s }\nsteps:\n"
                + steps
                + "promises:\n  leaders-at-once: { at-most: 1 }\n");
    return SimulatedRun.run(scenario, 1);
  }
}
