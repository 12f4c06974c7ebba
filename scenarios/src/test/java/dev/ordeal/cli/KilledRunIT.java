package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.FaultMark;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.simulation.Rotation;
import dev.ordeal.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills the process of a run in each of its phases: nothing is left of the environment, and the
 * evidence so far can be judged.
 *
 * <p>Each phase takes about 20 s, half of which the reaper waits for the process to reconnect.
 */
@Tag("container")
class KilledRunIT {
  /** The first run builds the agent's image. */
  private static final Duration STEP_LIMIT = Duration.ofMinutes(10);

  private static final Duration REAPED_WITHIN = Duration.ofMinutes(2);
  private static final LeftoverResources REMAINS = new LeftoverResources("ordeal-killed-run-");

  private static final String SCENARIO =
      """
      scenario: a run that does not come to its end
      environment: killed-run
      workload: { writes: 50/s, reads: 20/s }
      warm-up: 2s
      offset: none
      steps:
        - pause: any-replica
        - slow: { between: clients, and: proxy, latency: 20ms }
        - wait: 3s
      promises:
        writes-out: { at-most: 2m }
        leaders-at-once: { at-most: 1 }
        writes-misrouted: { at-most: 0 }
        acknowledged-writes-lost: { exactly: 0 }
        every-node-streams-again: { within: 2m }
      """;

  @TempDir Path folder;

  /** When in a run the process is killed. */
  private enum Moment {
    ENVIRONMENT_STARTING("s  start\n"),
    WARMING_UP("s  warm up\n"),
    FAULT_IN_FORCE("took effect"),
    HEALING("s  heal\n"),
    COLLECTING("s  collect\n");

    final String printed;

    Moment(String printed) {
      this.printed = printed;
    }
  }

  /** Connects early: the first connection takes seconds, in which a run could end. */
  @BeforeAll
  static void connectToTheEngine() {
    ContainerEngine.connect();
  }

  @BeforeEach
  void writeTheScenario() throws IOException {
    Files.createDirectories(folder.resolve("environments"));
    Files.writeString(
        folder.resolve("environments/killed-run.yaml"),
        "nodes: 2\nstore: { members: 1 }\nagent: { ttl: 30s, retry-timeout: 10s }\n");
    Files.writeString(folder.resolve("short.yaml"), SCENARIO);
  }

  private CommandLineProcess run() throws IOException {
    return CommandLineProcess.start(folder, "run", "short.yaml", "--seed", "1");
  }

  @Test
  void nothing_is_left_of_a_run_that_was_killed_during_a_fault() throws Exception {
    killedAt(Moment.FAULT_IN_FORCE);
  }

  @TestFactory
  @Tag("full")
  Stream<DynamicTest> nothing_is_left_of_a_run_that_was_killed_in_another_phase() {
    return Rotation.of(List.copyOf(EnumSet.complementOf(EnumSet.of(Moment.FAULT_IN_FORCE))), 1)
        .stream()
        .map(moment -> dynamicTest(moment.name(), () -> killedAt(moment)));
  }

  private void killedAt(Moment moment) throws Exception {
    try (var run = run()) {
      run.awaitPrinted(moment.printed, STEP_LIMIT);
      if (moment == Moment.ENVIRONMENT_STARTING) {
        // Waits until the first containers run.
        await()
            .atMost(STEP_LIMIT)
            .until(() -> !LeftoverResources.processesIn(REMAINS.containers()).isEmpty());
      }
      List<String> containers = REMAINS.containers();
      assertThat(LeftoverResources.processesIn(containers)).isNotEmpty();
      run.kill();
      long killedNs = System.nanoTime();
      REMAINS.awaitNone(REAPED_WITHIN);
      assertThat(LeftoverResources.processesIn(containers)).isEmpty();
      System.out.printf("%s: nothing left after %.1f s%n", moment, secondsSince(killedNs));
    }
    assertJudgedInconclusive();
  }

  @Test
  @Tag("full")
  void control_c_heals_and_removes_everything_and_keeps_the_evidence() throws Exception {
    Path evidence;
    try (var run = run()) {
      run.awaitPrinted(Moment.FAULT_IN_FORCE.printed, STEP_LIMIT);
      List<String> containers = REMAINS.containers();
      run.interrupt();
      long interruptedNs = System.nanoTime();
      assertThat(run.await(Duration.ofSeconds(60))).isEqualTo(130);
      System.out.printf("after Ctrl-C: ended in %.1f s%n", secondsSince(interruptedNs));
      REMAINS.assertNone();
      assertThat(LeftoverResources.processesIn(containers)).isEmpty();
      assertThat(run.printed())
          .contains("ordeal: interrupted")
          .contains("run aborted: interrupted")
          .contains("Inconclusive: insufficient evidence.")
          .contains("/ordeal run short.yaml --seed 1");
      evidence = runFolder();
    }
    List<Event.FaultMarked> pauses =
        new RunFolder(evidence)
            .read()
            .of(Event.FaultMarked.class)
            .filter(mark -> mark.fault().equals("pause"))
            .toList();
    assertThat(pauses.getLast().mark()).isEqualTo(FaultMark.HEALED);
    assertThat(new RunFolder(evidence).logs()).isDirectoryContaining("glob:**.log");
    assertJudgedInconclusive();
  }

  private void assertJudgedInconclusive() throws IOException {
    var judged = Called.with("judge", runFolder().toString());
    assertThat(judged.exitCode())
        .as(judged.output() + judged.error())
        .isEqualTo(ExitCode.INCONCLUSIVE.number());
    assertThat(judged.output()).contains("Inconclusive: insufficient evidence.");
  }

  /** The folder of the latest run. */
  private Path runFolder() throws IOException {
    try (var runs = Files.list(folder.resolve("runs"))) {
      return runs.sorted().toList().getLast();
    }
  }

  private static double secondsSince(long ns) {
    return (System.nanoTime() - ns) / 1e9;
  }
}
