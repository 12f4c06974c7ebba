package dev.ordeal.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.VerdictTable;
import dev.ordeal.junit.AllureReports;
import dev.ordeal.junit.ScenarioTests;
import dev.ordeal.trials.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

/**
 * Plays the library through the same JUnit support that users have in their builds. Every build
 * plays all canaries and the most important scenarios; {@code -Dordeal.library=all} plays every
 * scenario, in about half an hour.
 */
@Tag("container")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LibraryIT {
  private static final Path HOME = Path.of(System.getProperty("ordeal.home"));
  private static final long SEED = Long.getLong("ordeal.seed", 1);

  private static final boolean ALL = System.getProperty("ordeal.library", "gate").equals("all");
  private static final Path LIBRARY = HOME.resolve("scenarios/library");

  /** The scenarios that every build plays in addition to the canaries. */
  private static final Set<String> GATE =
      Set.of(
          "server-crashes.yaml",
          "switchover-under-load.yaml",
          "primary-loses-power.yaml",
          "agent-freezes.yaml",
          "agent-killed-primary-orphaned.yaml",
          "rest-api-unreachable-for-the-proxy.yaml",
          "guardian-killed-then-agent-freezes.yaml",
          "mixed-agents-lead-in-turn.yaml",
          "primary-loses-power-at-the-least-times.yaml",
          "server-crashes-at-the-least-times.yaml");

  /** The scenarios that every build also plays under Patroni, including a canary. */
  private static final Set<String> UNDER_PATRONI =
      Set.of(
          "two-writers.yaml",
          "server-crashes.yaml",
          "switchover-under-load.yaml",
          "primary-loses-power.yaml",
          "agent-freezes.yaml");

  private final ScenarioTests scenarios =
      new ScenarioTests(
          RunsOfBuilds.in(HOME.resolve("target/runs")).next(Instant.now()),
          SEED,
          AllureReports.into(Path.of(System.getProperty("allure.results.directory")))
              .andThen(LibraryIT::printFigures));

  @Test
  void all_selected_scenarios_exist() throws IOException {
    try (var files = Files.walk(LIBRARY)) {
      assertThat(files.map(file -> String.valueOf(file.getFileName())))
          .containsAll(GATE)
          .containsAll(UNDER_PATRONI);
    }
  }

  @TestFactory
  Stream<DynamicTest> library() {
    return scenarios.inFolder(LIBRARY, file -> isSelected(file) && !needsIdleCpus(file));
  }

  /** Runs after all other tests, see {@code pom.xml}. */
  @TestFactory
  @Tag("alone")
  Stream<DynamicTest> library_on_idle_cpus() {
    return scenarios.inFolder(LIBRARY, file -> isSelected(file) && needsIdleCpus(file));
  }

  private static boolean isSelected(Path file) {
    return ALL || isCanary(file) || GATE.contains(name(file));
  }

  /**
   * While another test starts its cluster, a lease of two seconds may expire, and a warm-up may
   * open too few connections to judge their balance.
   */
  private static boolean needsIdleCpus(Path file) {
    return file.getParent().endsWith("least-times")
        || name(file).equals("rest-api-unreachable-for-the-proxy.yaml");
  }

  @TestFactory
  Stream<DynamicTest> library_under_patroni() {
    return scenarios
        .under("patroni")
        .inFolder(
            LIBRARY, file -> UNDER_PATRONI.contains(name(file)) || ALL && isForEachAgent(file));
  }

  /**
   * The other folders contain scenarios for a specific agent; in a mixed cluster, {@code patroni}
   * means one more node under Patroni.
   */
  private static boolean isForEachAgent(Path file) {
    return file.getParent().equals(LIBRARY) || name(file).startsWith("mixed-");
  }

  /** Prints the figures of each run on one line of the build's output. */
  private static void printFigures(Trial.Result result) {
    System.out.println(
        VerdictTable.of(result.judgement().verdicts()).rows().stream()
            .map(VerdictTable.Row::measured)
            .filter(found -> !found.isEmpty())
            .collect(Collectors.joining(", ", result.folder().getFileName() + ": ", "")));
  }

  private static String name(Path file) {
    return file.getFileName().toString();
  }

  private static boolean isCanary(Path file) {
    return file.getParent().endsWith("canaries");
  }

  @AfterAll
  void endEnvironments() {
    scenarios.close();
  }
}
