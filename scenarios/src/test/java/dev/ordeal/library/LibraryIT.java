package dev.ordeal.library;

import static dev.ordeal.fulltier.LibraryRun.ETCD;
import static dev.ordeal.fulltier.LibraryRun.PATRONI;
import static dev.ordeal.fulltier.LibraryRun.REFERENCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.VerdictTable;
import dev.ordeal.fulltier.LibraryRun;
import dev.ordeal.junit.AllureReports;
import dev.ordeal.junit.ScenarioTests;
import dev.ordeal.trials.Trial;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

/**
 * Runs the library through the same JUnit support that users have in their builds. The scenarios
 * promise times, so no other test runs beside them.
 *
 * <p>{@code ordeal.library} selects them: {@code gate}, the default; {@code cover}, as in the full
 * tier; {@code all}; or a regular expression to find in the names of their tests. {@code
 * ordeal.stores} lists the stores on which they run, separated by commas (default: all). With
 * {@code ordeal.security=true}, every environment has {@code security: on}.
 *
 * <p>The gate must pass on a slow machine, so it has its own versions of a few scenarios, which
 * promise behavior and no speed.
 */
@Tag("container")
@Tag("alone")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LibraryIT {
  private static final Path HOME = Path.of(System.getProperty("ordeal.home"));
  private static final long SEED = Long.getLong("ordeal.seed", 1);

  private static final String SELECTION = System.getProperty("ordeal.library", "gate");
  private static final Path SOURCE =
      HOME.resolve(
          SELECTION.equals("gate") ? "scenarios/src/test/resources/gate" : "scenarios/library");
  private static final Path LIBRARY =
      Boolean.getBoolean("ordeal.security") ? SecuredLibrary.copy(SOURCE, HOME) : SOURCE;

  /**
   * A switchover, a fast failover, a failover after the lease with the guardian, and a canary that
   * does not wait for Patroni's lease.
   */
  private static final List<LibraryRun> GATE =
      List.of(
          new LibraryRun("switchover-under-load.yaml", ETCD, REFERENCE),
          new LibraryRun("power-loss-with-fast-failover.yaml", ETCD, REFERENCE),
          new LibraryRun("agent-freezes.yaml", ETCD, REFERENCE),
          new LibraryRun("two-writers.yaml", ETCD, PATRONI));

  private static final List<String> STORES =
      List.of(System.getProperty("ordeal.stores", "etcd,zookeeper,consul").split(",", -1));

  /** The evidence of a shard stays with its results, since later builds clean {@code runs}. */
  private static final Path RUNS =
      Optional.ofNullable(System.getProperty("ordeal.job-results"))
          .map(folder -> Path.of(folder).resolveSibling("runs"))
          .orElseGet(() -> RunsOfBuilds.in(HOME.resolve("target/runs")).next(Instant.now()));

  private final ScenarioTests scenarios =
      new ScenarioTests(
          RUNS,
          SEED,
          AllureReports.into(Path.of(System.getProperty("allure.results.directory")))
              .andThen(LibraryIT::printFigures));

  @Test
  void all_selected_scenarios_exist() throws IOException {
    assertThat(selected())
        .isNotEmpty()
        .allSatisfy(run -> assertThat(LIBRARY.resolve(run.file())).exists());
  }

  @TestFactory
  Stream<DynamicTest> library() throws IOException {
    return onEachStore(scenarios, REFERENCE);
  }

  @TestFactory
  Stream<DynamicTest> library_under_patroni() throws IOException {
    return onEachStore(scenarios.under(PATRONI), PATRONI);
  }

  /** The library is written for the default store. */
  private static Stream<DynamicTest> onEachStore(ScenarioTests tests, String agent)
      throws IOException {
    List<LibraryRun> selected = selected();
    return STORES.stream()
        .flatMap(store ->
            (store.equals(ETCD) ? tests : tests.onStore(store))
                .inFolder(
                    LIBRARY,
                    file ->
                        selected.contains(
                            new LibraryRun(LIBRARY.relativize(file).toString(), store, agent))));
  }

  private static List<LibraryRun> selected() throws IOException {
    return switch (SELECTION) {
      case "gate" -> GATE;
      case "cover" -> LibraryRun.cover(SOURCE, SEED);
      case "all" -> LibraryRun.matrix(SOURCE);
      default ->
          LibraryRun.matrix(SOURCE).stream()
              .filter(run -> Pattern.compile(SELECTION).matcher(run.name()).find())
              .toList();
    };
  }

  /** Prints the figures of each run on one line of the build's output. */
  private static void printFigures(Trial.Result result) {
    System.out.println(
        VerdictTable.of(result.judgement().verdicts()).rows().stream()
            .map(VerdictTable.Row::measured)
            .filter(found -> !found.isEmpty())
            .collect(Collectors.joining(", ", result.folder().getFileName() + ": ", "")));
  }

  @AfterAll
  void endEnvironments() {
    scenarios.close();
  }
}
