package dev.ordeal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.Outcome;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.Phase;
import dev.ordeal.language.Scenario;
import dev.ordeal.simulation.SimulatedEnvironment;
import dev.ordeal.workload.MemoryRecorder;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A run on a reused cluster is shorter, but gives the same verdicts. */
final class ShortWarmUpTest {
  private static final int SEED = 3;

  private static Scenario scenario(String workload, String promise) {
    return SimulatedRun.written(
        """
        scenario: nothing happens
        environment: three-nodes
        workload: { %s }
        offset: none
        warm-up: 10s
        steps: [wait: 10ms]
        promises: { %s }
        """
            .formatted(workload, promise));
  }

  private static List<Event> onWarmCluster(Scenario scenario) {
    var reused =
        new ScenarioEngine.Preparation() {
          @Override
          public void prepare(Environment environment) {
            environment.start();
          }

          @Override
          public boolean isClusterWarm() {
            return true;
          }
        };
    return SimulatedWorld.compute(
        SEED,
        SimulationLimits.USUAL,
        world -> {
          try (var environment = new SimulatedEnvironment(scenario.plan(), world, Set.of())) {
            var recorder = new MemoryRecorder(world);
            new ScenarioEngine(world, environment, scenario, recorder, List.of(), Optional.empty())
                .run(reused);
            return recorder.events();
          }
        });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          writes: 20/s | acknowledged-writes-lost: { exactly: 0 }
          writes: 200/s, reads: 20/s | reads-misrouted: { at-most: 0 }
          writes: 200/s, reads: 50/s, readers: 16 | replica-reads-never-go-back: {}
          writes: 20/s | requests-failed: { at-most: 0 }
          writes: 200/s, registers: 12/s | registers-linearizable: { limit: 30s }
          """)
  void the_clients_continue_until_a_promise_can_be_judged(String workload, String promise) {
    Scenario scenario = scenario(workload, promise);
    var evidence = new Evidence(SimulatedRun.run(scenario, SEED).run(), onWarmCluster(scenario));

    assertThat(Judgement.of(scenario, evidence).verdicts())
        .allSatisfy(
            verdict -> assertThat(verdict.outcome()).as(verdict.words()).isEqualTo(Outcome.PASS));
  }

  @Test
  void a_run_with_enough_operations_keeps_the_saved_time() {
    List<Event> events =
        onWarmCluster(scenario("writes: 200/s", "acknowledged-writes-lost: { exactly: 0 }"));

    assertThat(between(events, Phase.WARM_UP, Phase.COLLECT)).isLessThan(Duration.ofSeconds(2));
  }

  @ParameterizedTest
  @ValueSource(strings = {"availability: { at-least: 90% }", "reads-balanced: { within: 20% }"})
  void some_promises_get_the_full_warm_up_and_no_longer_end(String promise) {
    List<Event> events = onWarmCluster(scenario("writes: 10/s, reads: 10/s", promise));

    assertThat(between(events, Phase.WARM_UP, Phase.FAULTS))
        .isGreaterThanOrEqualTo(Duration.ofSeconds(10));
    assertThat(between(events, Phase.SETTLE, Phase.COLLECT)).isLessThan(Duration.ofSeconds(2));
  }

  private static Duration between(List<Event> events, Phase first, Phase last) {
    return Duration.ofNanos(startOf(events, last) - startOf(events, first));
  }

  private static long startOf(List<Event> events, Phase phase) {
    return events.stream()
        .filter(event -> event instanceof Event.PhaseStarted start && start.phase() == phase)
        .findFirst()
        .orElseThrow()
        .atNs();
  }
}
