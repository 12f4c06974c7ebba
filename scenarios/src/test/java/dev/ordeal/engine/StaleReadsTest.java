package dev.ordeal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.Judge;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.ReadsStale;
import dev.ordeal.checks.Verdict;
import dev.ordeal.language.Scenario;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StaleReadsTest {
  @Test
  void writes_from_before_a_failover_are_still_asked_for() {
    Scenario scenario =
        SimulatedRun.written(
            """
            scenario: a replica without WAL serves reads before, during and after a failover
            environment:
              based-on: three-nodes
              agent: { ttl: 10s, tags: { node3: { nofailover: true } } }
            first-leader: node1
            offset: none
            workload: { writes: 50/s, reads: 50/s }
            steps:
              - cut: { between: node3, and: [node1, node2], services: postgresql, by: refusal }
              - after: 4s
                power-off: node1
              - expect: { leader: node2 }
                within: 20s
              - wait: 4s
            promises:
              reads-stale: { at-most: 10s }
            """);
    Verdict verdict =
        Judge.judge(new ReadsStale(Duration.ofSeconds(10)), SimulatedRun.run(scenario, 1));
    assertThat(verdict.outcome()).as(verdict.words()).isEqualTo(Outcome.FAIL);
  }
}
