package dev.ordeal.explore;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Schedules with faults during operations. */
final class FaultsDuringOperationsTest {
  private static final Set<String> OPERATIONS =
      Set.of("switchover", "restart-server", "reinitialize");

  @Test
  void the_next_fault_comes_while_the_operation_runs() {
    RandomSteps randomSteps =
        new ScheduleGenerator(List.of("three-nodes")).generate(1).randomSteps();
    for (int i = 0; i < 200; i++) {
      List<DraftStep> steps = new FaultsDuringOperations().steps(randomSteps);
      DraftStep operation = steps.getFirst();
      assertThat(OPERATIONS).contains(operation.verb());
      assertThat(operation.asMapping()).containsEntry("background", true);
      assertThat(steps.get(1).after()).isBetween(Duration.ofNanos(1), Duration.ofSeconds(2));
    }
  }
}
