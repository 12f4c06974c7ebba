package dev.ordeal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.Outcome;
import dev.ordeal.evidence.Evidence;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica that streams from another replica counts as streaming. */
final class CascadeTest {
  @ParameterizedTest
  @ValueSource(strings = {"three-nodes", "three-nodes-synchronous"})
  void a_cascade_is_steady_and_settles_after_a_fault(String environment) {
    var scenario =
        SimulatedRun.written(
            """
            scenario: a cascade
            environment:
              based-on: %s
              agent:
                tags:
                  node2: { nofailover: true }
                  node3: { nofailover: true, replicatefrom: node2 }
            workload: { writes: 50/s }
            steps:
              - expect: { streaming: 2 }
                within: 5s
              - power-off: node3
                for: 3s
              - wait: 10s
            promises:
              every-node-streams-again: { within: 30s }
            """
                .formatted(environment));

    Evidence evidence = SimulatedRun.run(scenario, 1);

    assertThat(Judgement.of(scenario, evidence).verdicts())
        .hasSizeGreaterThan(2)
        .allSatisfy(
            verdict -> assertThat(verdict.outcome()).as(verdict.words()).isEqualTo(Outcome.PASS));
  }
}
