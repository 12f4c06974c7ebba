package dev.ordeal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.language.Scenario;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code first-leader} and {@code remember}, in simulation. */
final class NamedTargetsTest {
  @ParameterizedTest
  @CsvSource({
    "three-nodes, node1",
    "three-nodes, node2",
    "three-nodes-synchronous, node1",
    "three-nodes-synchronous, node2",
    "three-nodes-synchronous, node3"
  })
  void the_chosen_node_leads_first_and_its_name_outlasts_its_role(String environment, String node) {
    Scenario scenario =
        SimulatedRun.written(
            """
            scenario: there and back
            environment: %s
            first-leader: %s
            workload: { writes: 50/s }
            steps:
              - remember: { old: leader }
              - kill: $old
              - expect: { leader: another-node }
                within: 40s
              - start: $old
            promises:
              leader-changes: { exactly: 1 }
            """
                .formatted(environment, node));

    Evidence evidence = SimulatedRun.run(scenario, 3);

    assertThat(evidence.of(Event.FaultMarked.class))
        .isNotEmpty()
        .allSatisfy(mark -> assertThat(mark.targets()).containsExactly(node));
    assertThat(Judgement.of(scenario, evidence).surprises()).isEmpty();
  }
}
