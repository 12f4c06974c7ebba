package dev.ordeal.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.VerdictTable;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.junit.AllureReports;
import dev.ordeal.junit.ScenarioTests;
import dev.ordeal.trials.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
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
 * <p>{@code ordeal.library} selects them: {@code gate}, the default; {@code all}, as in the full
 * tier; or a regular expression to find in their paths. {@code ordeal.stores} lists the stores on
 * which they run, separated by commas (default: all). With {@code ordeal.security=true}, every
 * environment has {@code security: on}.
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
   * Switchover, secured and fast failover, guardian and a mixed cluster; {@code OwnProjectIT} runs
   * a crash.
   */
  private static final Set<String> GATE =
      Set.of(
          "switchover-under-load.yaml",
          "secured-primary-loses-power.yaml",
          "power-loss-with-fast-failover.yaml",
          "agent-freezes.yaml",
          "mixed-synchronous-then-quorum.yaml");

  /** A canary, which must break a promise. It does not wait for Patroni's lease of 20 s. */
  private static final Set<String> GATE_UNDER_PATRONI = Set.of("two-writers.yaml");

  private static final List<String> STORES =
      List.of(System.getProperty("ordeal.stores", "etcd,zookeeper,consul").split(",", -1));

  /** One short failover on each of the other stores. */
  private static final Set<String> GATE_ON_OTHER_STORES = Set.of("primary-loses-power.yaml");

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
          .containsAll(GATE_ON_OTHER_STORES)
          .containsAll(GATE_UNDER_PATRONI);
    }
  }

  @TestFactory
  Stream<DynamicTest> library() {
    return onEachStore(scenarios, _ -> true, GATE, GATE_ON_OTHER_STORES);
  }

  @TestFactory
  Stream<DynamicTest> library_under_patroni() {
    return onEachStore(
        scenarios.under("patroni"), LibraryIT::isForEachAgent, GATE_UNDER_PATRONI, Set.of());
  }

  /** The library is written for the default store. */
  private static Stream<DynamicTest> onEachStore(
      ScenarioTests tests, Predicate<Path> suits, Set<String> gate, Set<String> gateOnOthers) {
    return STORES.stream()
        .flatMap(store ->
            store.equals(StoreKind.DEFAULT.product())
                ? tests.inFolder(LIBRARY, suits.and(file -> isSelected(file, gate)))
                : tests
                    .onStore(store)
                    .inFolder(
                        LIBRARY,
                        suits
                            .and(LibraryIT::isForEachStore)
                            .and(file -> isSelected(file, gateOnOthers))));
  }

  private static boolean isSelected(Path file, Set<String> gate) {
    return switch (SELECTION) {
      case "gate" -> gate.contains(name(file));
      case "all" -> true;
      default -> Pattern.compile(SELECTION).matcher(LIBRARY.relativize(file).toString()).find();
    };
  }

  /**
   * The other folders contain scenarios for a specific agent; in a mixed cluster, {@code patroni}
   * means one more node under Patroni.
   */
  private static boolean isForEachAgent(Path file) {
    return file.getParent().equals(LIBRARY)
        || isOfProduction(file)
        || name(file).startsWith("mixed-")
        || name(file).endsWith("-checkpoint.yaml")
        || name(file).equals("two-writers.yaml");
  }

  /**
   * Proxies, poolers, clients, health checks and most commands do not depend on the store. Fast
   * failover needs etcd.
   */
  private static boolean isForEachStore(Path file) {
    if (file.getParent().endsWith("fast-failover") || file.getParent().endsWith("health")) {
      return false;
    }
    return file.getParent().endsWith("commands")
        ? name(file).contains("volume")
        : !isOfProduction(file) || name(file).matches("(secured|account|certificate).*");
  }

  private static boolean isOfProduction(Path file) {
    return file.getParent().endsWith("production");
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

  @AfterAll
  void endEnvironments() {
    scenarios.close();
  }
}
