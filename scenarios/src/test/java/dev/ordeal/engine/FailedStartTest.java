package dev.ordeal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.evidence.Event;
import dev.ordeal.workload.MemoryRecorder;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** If the environment does not become ready, its logs are kept and the run records the reason. */
final class FailedStartTest {
  @Test
  void logs_of_started_components_are_kept(@TempDir Path folder) throws Exception {
    List<Event> events = run(folder, true);
    assertThat(folder.resolve("node1.log")).hasContent("could not bootstrap");
    assertThat(events.getLast())
        .isInstanceOfSatisfying(
            Event.RunEnded.class, end -> assertThat(end.reason()).contains("node1 did not start"));
  }

  @Test
  void unreadable_logs_do_not_hide_the_failure(@TempDir Path folder) throws Exception {
    List<Event> events = run(folder, false);
    assertThat(events)
        .filteredOn(Event.Note.class::isInstance)
        .extracting(event -> ((Event.Note) event).words())
        .containsExactly("could not save the logs: no engine");
    assertThat(events.getLast())
        .isInstanceOfSatisfying(
            Event.RunEnded.class, end -> assertThat(end.reason()).contains("node1 did not start"));
  }

  private static List<Event> run(Path folder, boolean logsCanBeRead) {
    return SimulatedWorld.compute(
        1,
        SimulationLimits.USUAL,
        world -> {
          var recorder = new MemoryRecorder(world);
          var engine =
              new ScenarioEngine(
                  world,
                  environment(logsCanBeRead),
                  SimulatedRun.shipped("server-crashes"),
                  recorder,
                  List.of(),
                  Optional.of(folder));
          assertThatThrownBy(() -> engine.run(Environment::start))
              .isInstanceOf(EnvironmentFailed.class);
          return recorder.events();
        });
  }

  private static Environment environment(boolean logsCanBeRead) {
    return (Environment)
        Proxy.newProxyInstance(
            Environment.class.getClassLoader(),
            new Class<?>[] {Environment.class},
            (_, method, arguments) -> {
              switch (method.getName()) {
                case "start" -> throw new EnvironmentFailed("node1 did not start");
                case "secrets" -> {
                  return List.of();
                }
                case "collectLogs" -> {
                  if (!logsCanBeRead) {
                    throw new EnvironmentFailed("no engine");
                  }
                  write((Path) arguments[0]);
                  return null;
                }
                default -> throw new AssertionError("not before it has started: " + method);
              }
            });
  }

  private static void write(Path folder) {
    try {
      Files.writeString(folder.resolve("node1.log"), "could not bootstrap");
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
