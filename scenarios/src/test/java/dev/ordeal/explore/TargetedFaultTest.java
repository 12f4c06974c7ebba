package dev.ordeal.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.FaultMark;
import dev.ordeal.simulation.mistakes.PlantedBug;
import dev.ordeal.simulation.ports.TurningPoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A targeted fault happens at exactly its chosen instant. */
final class TargetedFaultTest {
  private static final long SEED = 5;
  private static final long LATE = 1_000;

  private static final DraftScenario SWITCHOVER =
      new DraftScenario(
          "a switchover",
          "Asked for, while other things happen.",
          new DraftEnvironment("three-nodes", Optional.empty()),
          RandomSteps.group("writes", "50/s"),
          List.of(
              step(500, "switchover", RandomSteps.group("to", "any-replica"), 0),
              // A name, since a step waits until a role such as any-replica is filled.
              step(2_000, "kill", "etcd3", 3_000),
              step(0, "wait", "5s", 0)),
          new LinkedHashMap<>(
              RandomSteps.group("leaders-at-once", RandomSteps.group("at-most", 1))));

  private static DraftStep step(int after, String verb, Object meaning, int lasts) {
    return new DraftStep(
        Duration.ofMillis(after),
        verb,
        meaning,
        lasts == 0 ? Optional.empty() : Optional.of(Duration.ofMillis(lasts)));
  }

  private static List<Long> kills(ScheduleRun run, String target) {
    return run.events().stream()
        .filter(Event.FaultMarked.class::isInstance)
        .map(Event.FaultMarked.class::cast)
        .filter(mark -> mark.mark() == FaultMark.ASKED && mark.fault().equals("kill"))
        .filter(mark -> target.isEmpty() || mark.targets().contains(target))
        .map(Event.FaultMarked::atNs)
        .toList();
  }

  private static TurningPoint point(ScheduleRun run, String what) {
    return run.timeline().turningPoints().stream()
        .filter(each -> each.what().equals(what))
        .findFirst()
        .orElseThrow();
  }

  private static ScheduleRun runWithFault(ScheduleRun before, TurningPoint point) {
    var fault = step(0, "kill", RandomSteps.group("agent", point.node().value()), 2_000);
    DraftScenario withFault =
        TargetedFault.with(fault, point.atNanos() + LATE, SWITCHOVER, before.timeline());
    assertThat(withFault.steps()).hasSize(4);
    return ScheduleRun.of(withFault, SEED, Set.of());
  }

  @Test
  void the_fault_and_the_later_steps_keep_their_times() {
    ScheduleRun before = ScheduleRun.of(SWITCHOVER, SEED, Set.of());
    for (String what : List.of("stop begins", "handLeaderKey has ended", "promote has ended")) {
      TurningPoint point = point(before, what);
      ScheduleRun run = runWithFault(before, point);
      assertThat(kills(run, point.node() + "/agent"))
          .as(what)
          .containsExactly(point.atNanos() + LATE);
      assertThat(kills(run, "").getLast())
          .as("the step after it")
          .isCloseTo(kills(before, "").getLast(), org.assertj.core.data.Offset.offset(50_000_000L));
    }
  }

  /**
   * Mistakes that only show in the middle of a switchover break the promise if a fault targets it.
   */
  @ParameterizedTest
  @CsvSource({
    "TAKES_A_LOST_ANSWER_FOR_NOT_DONE, handLeaderKey begins, 1000000, cut",
    "STOPS_THE_GUARDIAN_BEFORE_THE_SERVER, stop begins, -1000000, pause"
  })
  void a_mistake_that_shows_only_for_an_instant_is_found(
      PlantedBug planted, String what, long late, String verb) {
    for (Set<PlantedBug> mistakes : List.of(Set.of(planted), Set.<PlantedBug>of())) {
      ScheduleRun before = ScheduleRun.of(SWITCHOVER, SEED, mistakes);
      TurningPoint point = point(before, what);
      String node = point.node().value();
      Object meaning =
          verb.equals("pause")
              ? RandomSteps.group("agent", node)
              : RandomSteps.group("from", "every-dcs-member", "to", node, "by", "silence");
      DraftStep fault = step(0, verb, meaning, 15_000);
      List<DraftStep> steps = new ArrayList<>(SWITCHOVER.steps());
      steps.set(1, step(0, "wait", "12s", 0));
      DraftScenario base = SWITCHOVER.withSteps(steps);
      DraftScenario withFault =
          TargetedFault.with(fault, point.atNanos() + late, base, before.timeline());
      assertThat(ScheduleRun.of(withFault, SEED, mistakes).breaks("leaders-at-once"))
          .as("%s", mistakes)
          .isEqualTo(!mistakes.isEmpty());
    }
  }

  @Test
  void without_a_turning_point_no_fault_is_added() {
    var randomSteps = new ScheduleGenerator(List.of("three-nodes")).generate(1).randomSteps();
    assertThat(TargetedFault.addTo(SWITCHOVER, RunTimeline.NONE, randomSteps)).isEmpty();
  }
}
