package dev.ordeal.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.junit.AllureReports;
import dev.ordeal.junit.ScenarioTests;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.opentest4j.TestAbortedException;

/**
 * Runs scenarios on copies of compose projects as users write them: with generated and with mounted
 * configuration, with names and with fixed addresses, in one network and in two.
 */
@Tag("container")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UserProjectsIT {
  private static final Path HOME = Path.of(System.getProperty("ordeal.home"));
  private static final Path RESOURCES = HOME.resolve("scenarios/src/test/resources");
  private static final Path SCENARIOS = RESOURCES.resolve("user-projects");
  private static final Predicate<Path> SWITCHOVER = file -> file.endsWith("switchover.yaml");

  private final ScenarioTests scenarios =
      new ScenarioTests(
          RunsOfBuilds.in(HOME.resolve("target/runs")).next(Instant.now()),
          Long.getLong("ordeal.seed", 1),
          AllureReports.into(Path.of(System.getProperty("allure.results.directory"))));

  /** Does nothing where the machine has it. */
  @BeforeAll
  static void buildCompose() throws IOException, InterruptedException {
    String script = HOME.resolve("docker/compose").toString();
    assertThat(new ProcessBuilder(script).inheritIO().start().waitFor()).isZero();
  }

  /** A switchover does not wait for Patroni's lease of 30 s. */
  @TestFactory
  Stream<DynamicTest> switchover_in_the_project_that_patroni_ships() {
    return on("patroni-demo").inFolder(SCENARIOS, SWITCHOVER).map(UserProjectsIT::notSkipped);
  }

  @TestFactory
  @Tag("full")
  Stream<DynamicTest> failures_in_the_project_that_patroni_ships() {
    return on("patroni-demo")
        .inFolder(SCENARIOS, SWITCHOVER.negate())
        .map(UserProjectsIT::notSkipped);
  }

  @TestFactory
  @Tag("full")
  Stream<DynamicTest> other_shapes() {
    return Stream.of("addresses", "mounted-files", "two-networks")
        .flatMap(project -> on(project).inFolder(SCENARIOS, file -> file.endsWith("power.yaml")))
        .map(UserProjectsIT::notSkipped);
  }

  /** Each of these projects can run each of these scenarios: none may be skipped. */
  private static DynamicTest notSkipped(DynamicTest test) {
    return DynamicTest.dynamicTest(
        test.getDisplayName(),
        () -> {
          try {
            test.getExecutable().execute();
          } catch (TestAbortedException skipped) {
            throw new AssertionError("skipped: " + skipped.getMessage(), skipped);
          }
        });
  }

  private ScenarioTests on(String project) {
    return scenarios.on(RESOURCES.resolve("adopt").resolve(project).resolve("environment.yaml"));
  }

  @AfterAll
  void endEnvironments() {
    scenarios.close();
  }
}
