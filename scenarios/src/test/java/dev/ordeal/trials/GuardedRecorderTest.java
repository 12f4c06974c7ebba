package dev.ordeal.trials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.engine.ScenarioEngine;
import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.FaultMark;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.simulation.SimulatedEnvironment;
import dev.ordeal.workload.MemoryRecorder;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GuardedRecorderTest {
  private static final String SCENARIO =
      """
      scenario: a replica loses power
      environment: three-nodes
      workload: { writes: 20/s }
      steps: [power-off: any-replica, wait: 5m]
      promises: { leaders-at-once: { at-most: 1 } }
      """;

  /** The task of a client, of a sensor, or of the engine meets the full disk. */
  @ParameterizedTest
  @ValueSource(
      classes = {Event.ClientOperation.class, Event.ServerSample.class, Event.StepEnded.class})
  void a_full_disk_ends_the_run_after_its_faults_are_healed(Class<?> first) {
    Scenario scenario =
        ScenarioReader.read("cut.yaml", SCENARIO, EnvironmentLibrary.shipped(), new Problems())
            .orElseThrow();
    List<Event> seen = new ArrayList<>();

    assertThatThrownBy(() ->
            SimulatedWorld.run(
                1,
                new SimulationBudget(scenario).limits(),
                world -> {
                  var clock = new MemoryRecorder(world);
                  Recorder disk =
                      new Recorder() {
                        @Override
                        public void record(Event event) {
                          if (first.isInstance(event) && marks(seen).contains(FaultMark.APPLIED)) {
                            throw new UncheckedIOException(
                                "could not write events.jsonl",
                                new IOException("No space left on device"));
                          }
                        }

                        @Override
                        public long nowNs() {
                          return clock.nowNs();
                        }
                      };
                  var engine = new AtomicReference<ScenarioEngine>();
                  var recorder =
                      new GuardedRecorder(
                          disk, () -> Objects.requireNonNull(engine.get()).interrupt("full"));
                  try (var environment =
                      new SimulatedEnvironment(scenario.plan(), world, Set.of())) {
                    engine.set(
                        new ScenarioEngine(
                            world,
                            environment,
                            scenario,
                            recorder,
                            List.of(seen::add),
                            Optional.empty()));
                    recorder.during(
                        () -> Objects.requireNonNull(engine.get()).run(Environment::start));
                  }
                }))
        .extracting(FailureText::of)
        .isEqualTo(
            "the disk is full (could not write events.jsonl: No space left on device); free some"
                + " space and run the command again");

    assertThat(marks(seen)).contains(FaultMark.HEALED);
    assertThat(seen.getLast().atNs()).isLessThan(Duration.ofMinutes(1).toNanos());
  }

  private static List<FaultMark> marks(List<Event> events) {
    return events.stream()
        .filter(Event.FaultMarked.class::isInstance)
        .map(event -> ((Event.FaultMarked) event).mark())
        .toList();
  }
}
