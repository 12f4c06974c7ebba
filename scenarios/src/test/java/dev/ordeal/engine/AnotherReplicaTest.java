package dev.ordeal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.analysis.FaultSpan;
import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.FaultMark;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code another-replica} is a replica that no earlier fault of the scenario has affected. */
final class AnotherReplicaTest {
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void it_is_not_a_replica_that_an_earlier_fault_affected(long seed) {
    List<Event.FaultMarked> marks =
        run(
            seed,
            """
              - cut: { between: any-replica, and: proxy, services: rest, by: silence }
              - cut: { between: another-replica, and: proxy, services: rest, by: silence }
            """);
    List<List<String>> targets =
        marks.stream()
            .filter(mark -> mark.mark() == FaultMark.APPLIED)
            .map(Event.FaultMarked::targets)
            .toList();
    assertThat(targets).hasSize(2);
    assertThat(targets.getFirst()).doesNotContainAnyElementsOf(targets.getLast());
  }

  @Test
  void it_matches_none_once_every_replica_was_affected() {
    List<Event.FaultMarked> marks =
        run(
            1,
            """
              - cut: { between: every-replica, and: proxy, services: rest, by: silence }
              - cut: { between: another-replica, and: proxy, services: rest, by: silence }
            """);
    assertThat(marks)
        .filteredOn(mark -> mark.mark() == FaultMark.FAILED)
        .extracting(Event.FaultMarked::words)
        .containsExactly("no running member matches `another-replica`");
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void both_replicas_can_be_hit_before_a_new_leader_is_elected(long seed) {
    Evidence evidence =
        evidence(
            seed,
            """
              - power-off: leader
              - kill: { server: another-replica }
              - pause: { agent: another-replica }
            """);

    List<FaultSpan> faults = Run.of(evidence).faults();
    assertThat(faults).allMatch(fault -> fault.failure().isEmpty());
    assertThat(faults)
        .map(fault -> fault.targets().getFirst().split("/", -1)[0])
        .containsExactlyInAnyOrder("node1", "node2", "node3");
    assertThat(Run.of(evidence).leaders().at(faults.getLast().askedNs()))
        .contains(faults.getFirst().targets().getFirst());
  }

  @Test
  void an_operation_that_needs_a_leader_waits_for_the_election() {
    Run run =
        Run.of(
            evidence(
                1,
                """
                  - power-off: leader
                  - reinitialize: another-replica
                """));

    assertThat(run.faults().getLast().failure()).isEmpty();
    assertThat(run.faults().getLast().askedNs())
        .isGreaterThan(run.leaders().handovers().getFirst().to().fromNs());
  }

  private static List<Event.FaultMarked> run(long seed, String steps) {
    return evidence(seed, steps).of(Event.FaultMarked.class).toList();
  }

  private static Evidence evidence(long seed, String steps) {
    var scenario =
        SimulatedRun.written(
            "scenario: two replicas\nenvironment: three-nodes\nworkload: { writes: 50/s }\nsteps:\n"
                + steps
                + "promises:\n  leaders-at-once: { at-most: 1 }\n");
    return SimulatedRun.run(scenario, seed);
  }
}
