package dev.ordeal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.fault.Kill;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Phase;
import dev.ordeal.language.Scenario;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.SimulatedEnvironment;
import dev.ordeal.workload.MemoryRecorder;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What ends a run while its last evidence is being collected. */
final class EndOfRunTest {
  private static final Scenario SCENARIO =
      SimulatedRun.written(
          """
          scenario: the store is lost when all is over
          environment: three-nodes
          workload: { writes: 10/s }
          steps:
            - wait: 1s
          promises:
            leaders-at-once: { at-most: 1 }
          """);

  private static Event.RunEnded end(List<Event> events) {
    assertThat(events.getLast())
        .as("no sensor goes on after the end")
        .isInstanceOf(Event.RunEnded.class);
    return (Event.RunEnded) events.getLast();
  }

  @Test
  void an_interruption_without_a_leader_ends_the_run_in_order() {
    List<Event> events =
        SimulatedWorld.compute(
            3,
            SimulationLimits.USUAL,
            world -> {
              try (var environment = new SimulatedEnvironment(SCENARIO.plan(), world, Set.of())) {
                var recorder = new MemoryRecorder(world);
                Mailbox<Boolean> collecting = world.mailbox();
                Consumer<Event> listener =
                    event -> {
                      if (isCollection(event)) {
                        loseStore(environment);
                        collecting.put(true);
                      }
                    };
                var engine =
                    new ScenarioEngine(
                        world,
                        environment,
                        SCENARIO,
                        recorder,
                        List.of(listener),
                        Optional.empty());
                world
                    .group("user")
                    .spawn(
                        "Ctrl-C",
                        () -> {
                          collecting.take(Duration.ofMinutes(5));
                          world.sleep(Duration.ofSeconds(5));
                          engine.interrupt("enough");
                        });
                engine.run(Environment::start);
                world.sleep(Duration.ofSeconds(5));
                return recorder.events();
              }
            });
    assertThat(end(events).completed()).isFalse();
    assertThat(end(events).reason()).isEqualTo("enough");
  }

  @Test
  void a_run_whose_logs_cannot_be_kept_does_not_count_as_completed(@TempDir Path folder)
      throws IOException {
    Path file = Files.createFile(folder.resolve("logs"));
    List<Event> events =
        SimulatedWorld.compute(
            3,
            SimulationLimits.USUAL,
            world -> {
              try (var environment = new SimulatedEnvironment(SCENARIO.plan(), world, Set.of())) {
                var recorder = new MemoryRecorder(world);
                var engine =
                    new ScenarioEngine(
                        world, environment, SCENARIO, recorder, List.of(), Optional.of(file));
                assertThatThrownBy(() -> engine.run(Environment::start))
                    .isInstanceOf(UncheckedIOException.class);
                return recorder.events();
              }
            });
    assertThat(end(events).completed()).isFalse();
    assertThat(end(events).reason()).contains("could not write the logs");
  }

  private static boolean isCollection(Event event) {
    return event instanceof Event.PhaseStarted started && started.phase() == Phase.COLLECT;
  }

  private static void loseStore(Environment environment) {
    for (NodeName member : environment.plan().store().members()) {
      try {
        environment.faults().apply(new Kill(new Component.StoreMember(member)));
      } catch (FaultUnavailable failure) {
        throw new AssertionError(failure);
      }
    }
  }
}
