package dev.ordeal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.environment.Component;
import dev.ordeal.environment.fault.Kill;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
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
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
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

  @Test
  void a_leader_that_the_watch_never_reports_is_recorded_as_missing() {
    Scenario scenario =
        SimulatedRun.written(
            """
            scenario: the watch stalls
            environment: three-nodes
            workload: { writes: 50/s }
            steps: [power-off: leader, wait: 15s]
            promises:
              leader-changes: { at-most: 0 }
              every-node-streams-again: { within: 60s }
              acknowledged-writes-lost: { exactly: 0 }
            """);
    List<Event> events =
        SimulatedWorld.compute(
            3,
            SimulationLimits.USUAL,
            world -> {
              try (var environment = new SimulatedEnvironment(scenario.plan(), world, Set.of())) {
                var recorder = new MemoryRecorder(world);
                Supplier<Object> stalled =
                    () -> {
                      Mailbox<Probes.LeaderKey> first = world.mailbox();
                      environment
                          .probes()
                          .watchLeaderKey()
                          .take(Duration.ofSeconds(5))
                          .ifPresent(first::put);
                      return first;
                    };
                Supplier<Object> probes =
                    () -> replacing(Probes.class, environment.probes(), "watchLeaderKey", stalled);
                new ScenarioEngine(
                        world,
                        replacing(Environment.class, environment, "probes", probes),
                        scenario,
                        recorder,
                        List.of(),
                        Optional.empty())
                    .run(Environment::start);
                return recorder.events();
              }
            });
    var evidence = new Evidence(SimulatedRun.run(SCENARIO, 3).run(), events);

    assertThat(Judgement.of(scenario, evidence).verdicts().subList(1, 4))
        .map(Verdict::outcome)
        .containsOnly(Outcome.INCONCLUSIVE);
    assertThat(evidence.of(Event.Note.class).map(Event.Note::words))
        .anyMatch(note -> note.contains("did not report it within 5 s"));
  }

  private static <T> T replacing(Class<T> type, T real, String name, Supplier<Object> result) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> {
              try {
                return method.getName().equals(name)
                    ? result.get()
                    : method.invoke(real, arguments);
              } catch (InvocationTargetException thrown) {
                throw thrown.getCause();
              }
            }));
  }
}
