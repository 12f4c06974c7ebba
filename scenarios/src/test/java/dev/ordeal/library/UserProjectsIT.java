package dev.ordeal.library;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.ordeal.cli.Called;
import dev.ordeal.cli.NeedsCompose;
import dev.ordeal.junit.AllureReports;
import dev.ordeal.junit.ScenarioTests;
import dev.ordeal.simulation.Rotation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.opentest4j.TestAbortedException;

/**
 * Runs scenarios on copies of compose projects as users write them: with generated and with mounted
 * configuration, with names and with fixed addresses, in one network and in two.
 */
@Tag("container")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(NeedsCompose.class)
class UserProjectsIT {
  private static final Path HOME = Path.of(System.getProperty("ordeal.home"));
  private static final Path RESOURCES = HOME.resolve("scenarios/src/test/resources");
  private static final Path SCENARIOS = RESOURCES.resolve("user-projects");
  private static final String ENVIRONMENT = "environment.yaml";
  private static final String PASSWORD = "test-(superuser|replicator|monitor|rendered|unused)";

  private final ScenarioTests scenarios =
      new ScenarioTests(
          RunsOfBuilds.in(HOME.resolve("target/runs")).next(Instant.now()),
          Long.getLong("ordeal.seed", 1),
          AllureReports.into(Path.of(System.getProperty("allure.results.directory"))));

  /** HAProxy has its own names for the servers and a login for its page; no password is given. */
  @Test
  @Tag("alone")
  void a_project_is_observed_and_judged_without_an_edit(@TempDir Path folder) throws IOException {
    Path project = new ProjectVariant("unchanged").writeInto(folder);
    Files.writeString(project.resolve(ENVIRONMENT), "compose: { file: compose.yaml }\ndisk: 600MB");

    Called adopted = adopt(project, "--force");

    assertThat(adopted.output())
        .containsPattern("node +db[12]: primary")
        .containsPattern("writes +at lb:6432")
        .contains("ttl 20 s, loop_wait 1 s, retry_timeout 3 s", "healthy after");
    assertThat(project.resolve(ENVIRONMENT))
        .content()
        .contains(
            "writes: 6432, reads: 6433, statistics: 8404",
            "disk: 600MB",
            "keys: /service/orders/",
            "nodes: [db1, db2]",
            "store: {members: [dcs]}",
            "proxy: {name: lb");
    survivesSwitchover(project);
  }

  static List<Arguments> variants() {
    return Rotation.of(allVariants(), 2);
  }

  private static List<Arguments> allVariants() {
    return List.of(
        arguments(
            new ProjectVariant("etcd's API v2")
                .patroni("etcd3:", "etcd:")
                .compose("command: [", "command: [--enable-v2=true, "),
            "store: {members: [dcs]}"),
        arguments(new ProjectVariant("no proxy").compose("  lb:", "  # lb:"), "route: direct"),
        arguments(
            new ProjectVariant("a second proxy in the override file")
                .file(
                    "compose.override.yaml",
                    "services: { lb2: { extends: { file: compose.yaml, service: lb } } }"),
            "route: {through: [lb, lb2], writes: [lb, lb2], reads: [lb, lb2]}"),
        arguments(
            new ProjectVariant("configuration from a template in a writable folder")
                .patroni("test-superuser", "SECRET")
                .patroni("0.0.0.0:8008", "0.0.0.0:API")
                .file(
                    "ha/start",
                    "sed 's/SECRET/test-rendered/; s/API/8100/' /etc/ha/patroni.yml >/tmp/p.yml\n"
                        + "exec patroni /tmp/p.yml\n")
                .compose("patroni, /etc/ha/patroni.yml", "sh, /etc/ha/start")
                .compose("/etc/ha:ro", "/etc/ha")
                .compose(":8008", ":8100")
                .haproxy("port 8008", "port 8100"),
            "rest-api: 8100"),
        arguments(
            new ProjectVariant("a password that Patroni ignores")
                .compose(
                    "      PATRONI_NAME",
                    "      POSTGRES_PASSWORD: test-unused\n      PATRONI_NAME"),
            "nodes: [db1, db2]"),
        arguments(
            new ProjectVariant("synchronous, with times that Patroni adjusts")
                .patroni("retry_timeout: 3", "retry_timeout: 15\n    synchronous_mode: on"),
            "mode: synchronous, standbys: 1"),
        arguments(
            new ProjectVariant("bystanders that look like nodes or need the host")
                .compose(
                    "services:\n",
                    """
                    services:
                      patroni-tools: { <<: *node, entrypoint: [sleep, infinity] }
                      metrics: { image: ordeal/base:local, command: [sleep, infinity], pid: host }
                    """),
            "nodes: [db1, db2]"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("variants")
  @Tag("full")
  void a_variant_is_observed_and_judged(ProjectVariant variant, String line, @TempDir Path folder)
      throws IOException {
    Path project = variant.writeInto(folder);

    adopt(project);

    assertThat(project.resolve(ENVIRONMENT)).content().contains(line);
    survivesSwitchover(project);
  }

  static Stream<Arguments> unsupported() {
    return Stream.of(
        arguments(
            new ProjectVariant("no port for writes").haproxy("GET /primary", "GET /replica"),
            "leads to the primary alone.*wrote a draft"),
        arguments(
            new ProjectVariant("a store outside").patroni("dcs:2379", "far:2379"),
            "far:2379.* is not a service"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("unsupported")
  @Tag("full")
  void a_project_that_cannot_be_judged_gets_one_line(
      ProjectVariant variant, String reason, @TempDir Path folder) throws IOException {
    Path project = variant.writeInto(folder);

    Called refused = Called.with("adopt", project.toString(), "--start");

    assertThat(refused.exitCode()).as(refused.error()).isEqualTo(2);
    assertThat(refused.error().lines().filter(line -> !line.contains("waiting for")))
        .singleElement()
        .asString()
        .containsPattern(reason);
    if (refused.error().contains("wrote a draft")) {
      assertThat(project.resolve(ENVIRONMENT))
          .content()
          .contains("draft: true")
          .doesNotContain("ports:");
    } else {
      assertThat(project.resolve(ENVIRONMENT)).doesNotExist();
    }
  }

  @Test
  @Tag("full")
  void a_draft_is_observed_before_it_is_run(@TempDir Path folder) throws IOException {
    Path project = new ProjectVariant("unchanged").writeInto(folder);
    assertThat(Called.with("adopt", project.toString()).exitCode()).isZero();
    String draft = Files.readString(project.resolve(ENVIRONMENT));

    Path run = survivesSwitchover(project);

    assertThat(project.resolve(ENVIRONMENT)).hasContent(draft);
    assertThat(run.resolve("environments").resolve(ENVIRONMENT))
        .content()
        .contains("writes: 6432")
        .doesNotContain("draft");
  }

  @Test
  @Tag("full")
  void an_assessment_skips_the_full_disk_if_the_data_is_on_no_volume(@TempDir Path folder)
      throws IOException {
    Path project =
        new ProjectVariant("no volume").patroni("/data/orders", "/orders").writeInto(folder);

    Called called =
        Called.with(
            "assess",
            project.toString(),
            "--only=switchover,full-disk",
            "--rto=60s",
            "--runs=" + folder.resolve("runs"));

    assertThat(called.output())
        .as(called.error())
        .contains(
            "Not run: full-disk (the data directory is not on a volume).", "met in 1 failure");
    assertThat(called.exitCode()).isZero();
  }

  private static Called adopt(Path project, String... options) {
    Called adopted =
        Called.with(
            Stream.concat(Stream.of("adopt", project.toString(), "--start"), Stream.of(options))
                .toArray(String[]::new));
    assertThat(adopted.exitCode()).as(adopted.error()).isZero();
    assertThat(adopted.toString()).doesNotContainPattern(PASSWORD);
    return adopted;
  }

  /** Returns the run folder. A switchover does not wait for Patroni's lease. */
  private static Path survivesSwitchover(Path project) throws IOException {
    Path runs = project.resolveSibling("runs");
    Called run =
        Called.with(
            "run",
            SCENARIOS.resolve("switchover.yaml").toString(),
            "--environment=" + project.resolve(ENVIRONMENT),
            "--seed=1",
            "--runs=" + runs);
    assertThat(run.exitCode()).as(run.output() + run.error()).isZero();
    assertThat(project.resolve(ENVIRONMENT)).content().doesNotContainPattern(PASSWORD);
    try (var files = Files.walk(runs)) {
      List<Path> all = files.filter(Files::isRegularFile).toList();
      assertThat(all)
          .allSatisfy(file -> assertThat(file).content(ISO_8859_1).doesNotContainPattern(PASSWORD));
      return all.stream()
          .filter(file -> file.endsWith("run.json"))
          .findFirst()
          .orElseThrow()
          .resolveSibling("");
    }
  }

  /** Its environment file is of the first released format, which has all logins and ports. */
  @TestFactory
  @Tag("full")
  Stream<DynamicTest> the_project_that_patroni_ships() {
    return on("patroni-demo").inFolder(SCENARIOS).map(UserProjectsIT::notSkipped);
  }

  @TestFactory
  @Tag("full")
  Stream<DynamicTest> other_shapes() {
    return Rotation.of(List.of("addresses", "mounted-files", "two-networks"), 1).stream()
        .flatMap(project -> on(project).inFolder(SCENARIOS, file -> file.endsWith("power.yaml")))
        .map(UserProjectsIT::notSkipped);
  }

  @TestFactory
  @Tag("full")
  Stream<DynamicTest> a_switchover_under_repmgr() {
    return on("repmgr")
        .inFolder(SCENARIOS, file -> file.endsWith("switchover.yaml"))
        .map(UserProjectsIT::notSkipped);
  }

  @TestFactory
  @Tag("full")
  Stream<DynamicTest> a_draft_in_junit() {
    return scenarios
        .on(RESOURCES.resolve("adopt/two-networks/draft.yaml"))
        .inFolder(SCENARIOS, file -> file.endsWith("switchover.yaml"))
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
