package dev.ordeal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.analysis.Run;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.language.StepAction.Expectation.Holder;
import dev.ordeal.names.NodeName;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An {@code expect} step is met or missed only by what was observed. */
final class ExpectationsTest {
  @ParameterizedTest
  @CsvSource({
    "kill: every-dcs-member, leader: nobody, INCONCLUSIVE, the leader key could not be read",
    "kill: every-dcs-member, leader: the-same-node, INCONCLUSIVE, the leader key could not be read",
    "kill: every-dcs-member, streaming: 2, INCONCLUSIVE, the leader key could not be read",
    "power-off: every-node, leader: nobody, PASS, None of the",
    "power-off: every-node, leader: another-node, FAIL, no node held the leader key",
    "power-off: any-replica, leader: nobody, FAIL, held the leader key",
    "pause: any-replica, streaming: 2, FAIL, 1 replicas were streaming",
  })
  void the_outcome_follows_from_the_answers(
      String fault, String expected, Outcome outcome, String words) {
    var scenario =
        SimulatedRun.written(
            """
            scenario: an expectation
            environment: three-nodes
            workload: { writes: 20/s }
            steps:
              - %s
              - expect: { %s }
                within: 8s
            promises:
              leaders-at-once: { at-most: 1 }
            """
                .formatted(fault, expected));

    Verdict verdict = new StepsCompleted().judge(Run.of(SimulatedRun.run(scenario, 1)));

    assertThat(verdict.outcome()).as(verdict.words()).isEqualTo(outcome);
    assertThat(verdict.words()).contains(words);
  }

  @Test
  void without_a_store_a_failover_is_missed_only_if_all_other_nodes_answered() {
    var off = new NodeName("node1");
    var busy = new NodeName("node2");

    assertThat(Expectations.unknownLeader(Holder.ANOTHER_NODE, List.of(off), off::equals))
        .isInstanceOf(StepResult.Missed.class);
    assertThat(Expectations.unknownLeader(Holder.ANOTHER_NODE, List.of(off, busy), off::equals))
        .isInstanceOf(StepResult.Unknown.class);
    assertThat(Expectations.unknownLeader(Holder.NOBODY, List.of(off), off::equals))
        .isInstanceOf(StepResult.Unknown.class);
  }

  @Test
  void silence_is_not_blamed_on_a_node_without_power() {
    var off = new NodeName("off");

    assertThat(
            Expectations.unknownLeader(
                Holder.ANOTHER_NODE, List.of(off, new NodeName("busy")), off::equals))
        .isEqualTo(
            new StepResult.Unknown(
                "busy did not report whether it is the leader", new NodeName("busy")));
  }

  @Test
  void a_silent_agent_is_not_reported_as_a_free_leader_key() {
    var off = new NodeName("off");
    var unknown = new Probes.ClusterView.Unknown(true, true, List.of(off, new NodeName("busy")));

    assertThat(TargetResolver.whyNoLeader(unknown, off::equals))
        .isEqualTo("busy did not report whether it is the leader");
  }
}
