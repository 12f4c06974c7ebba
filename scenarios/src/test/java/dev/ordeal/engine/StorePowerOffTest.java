package dev.ordeal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.analysis.Run;
import dev.ordeal.checks.Outcome;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.FaultMark;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class StorePowerOffTest {
  @ParameterizedTest
  @EnumSource
  void the_leader_of_the_store_loses_power_and_starts_again(StoreKind kind) {
    String scenario =
        """
        scenario: the leader of the store loses power
        environment: { based-on: three-nodes, store: { kind: %s } }
        workload: { writes: 10/s }
        steps:
          - power-off: dcs-leader
          - after: 3s
            start: the-powered-off
        promises:
          leaders-at-once: { at-most: 1 }
        """;
    Evidence evidence =
        SimulatedRun.run(SimulatedRun.written(scenario.formatted(kind.product())), 1);
    assertThat(evidence.of(Event.FaultMarked.class))
        .filteredOn(mark -> mark.targets().getFirst().startsWith(kind.product()))
        .extracting(Event.FaultMarked::mark)
        .containsExactly(
            FaultMark.ASKED, FaultMark.APPLIED, FaultMark.SEEN_TO_BITE, FaultMark.HEALED);
    assertThat(new StepsCompleted().judge(Run.of(evidence)).outcome()).isEqualTo(Outcome.PASS);
  }
}
