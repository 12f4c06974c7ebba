package dev.ordeal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.analysis.CoverageNotes;
import dev.ordeal.cli.results.JudgedRun;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.evidence.SafetyFact;
import dev.ordeal.evidence.SecretMask;
import dev.ordeal.language.ModelGap;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioSecrets;
import dev.ordeal.trials.Trial;
import dev.ordeal.world.RealWorld;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MaskingTest {
  private static final String TEXT =
      """
      scenario: secrets # such as made-up-licence
      environment: three-nodes
      workload:
        application:
          rate: 5/s
          image: shop
          port: 8080
          command: [shop, --licence=made-up-licence]
          variables:
            LICENCE: made-up-licence
            PIN_PASSWORD: x9z
            URL: "${JDBC_URL}&password=made-up-login"
            DB_PASSWORD: ${PGPASSWORD}
            PROFILE: production
          request:
            path: /orders?token=made-up-query&number=${NUMBER}
            headers: { Authorization: Bearer made-up-bearer, Content-Type: application/json }
      steps:
        - exec:
            on: leader
            run: >-
              echo a: b # c
        - exec: { on: leader, run: echo made-up-bearer }
      promises: { leaders-at-once: { at-most: 1 } }
      """;

  private static final String OUTPUT = "saw made-up-licence, made-up-bearer and made-up-account";

  @TempDir Path folder;

  @Test
  void the_kept_scenario_is_valid_and_has_settings_but_no_secrets() {
    String kept = ScenarioSecrets.removedFrom(TEXT);

    assertThat(kept)
        .doesNotContain("made-up", "x9z")
        .contains(
            "production", "application/json", "${PGPASSWORD}", "${JDBC_URL}", "number=${NUMBER}");
    assertThat(SimulatedRun.written(kept).steps().getFirst().text())
        .isEqualTo(SimulatedRun.written(TEXT).steps().getFirst().text());
    assertThat(ScenarioSecrets.removedFrom(kept)).isEqualTo(kept);
  }

  @Test
  void a_scenario_without_secrets_is_kept_as_it_is() {
    String text = SimulatedRun.shipped("commands/application-retries-its-commits").text();

    assertThat(ScenarioSecrets.removedFrom(text)).isEqualTo(text);
  }

  @Test
  void no_secret_reaches_the_run_folder_a_listener_or_an_error() throws IOException {
    List<Event> heard = new ArrayList<>();

    assertThatThrownBy(() -> start(TEXT, heard))
        .isInstanceOf(UnsupportedProject.class)
        .hasMessage("saw ********, ******** and ********");

    assertThat(heard.toString()).contains("saw ****").doesNotContain("made-up");
    assertThat(folder.resolve("logs/node1.log")).content().contains("saw ****");
    try (Stream<Path> files = Files.walk(folder)) {
      files
          .filter(Files::isRegularFile)
          .forEach(file -> assertThat(file).content().doesNotContain("made-up"));
    }
    List<String> errors = new ArrayList<>();
    assertThat(JudgedRun.of(folder, Optional.empty(), errors)).as("%s", errors).isPresent();
  }

  @Test
  void a_kept_scenario_is_not_run_with_asterisks() {
    assertThatThrownBy(() -> start(ScenarioSecrets.removedFrom(TEXT), new ArrayList<>()))
        .hasMessageContaining("run the original file");
  }

  @Test
  void a_secret_that_is_an_ordinary_word_hides_no_gap() {
    String text =
        TEXT.replace("x9z", "storage")
            .replace("made-up-query", "writes")
            .replace(
                "three-nodes",
                "{ based-on: three-nodes, postgresql: { parameters: { fsync: off } } }")
            .replace("promises:", "  - power-off: leader\npromises:");

    assertThatThrownBy(() -> start(text, new ArrayList<>())).isInstanceOf(UnsupportedProject.class);

    var evidence = new RunFolder(folder).read();
    assertThat(ModelGap.recordedIn(evidence)).hasSize(1);
    assertThat(CoverageNotes.obstacles(SafetyFact.LOST_WRITES, evidence))
        .singleElement()
        .asString()
        .contains("unsynced ****");
  }

  /** On an environment that logs the secrets, and quotes them when its start fails. */
  private void start(String text, List<Event> heard) {
    Scenario scenario = SimulatedRun.written(text);
    var environment =
        (Environment)
            Proxy.newProxyInstance(
                Environment.class.getClassLoader(),
                new Class<?>[] {Environment.class},
                (proxy, method, arguments) ->
                    switch (method.getName()) {
                      case "plan" -> scenario.plan();
                      case "secrets" -> List.of("made-up-account");
                      case "start" -> throw new UnsupportedProject(OUTPUT);
                      case "collectLogs" ->
                          Files.writeString(((Path) arguments[0]).resolve("node1.log"), OUTPUT);
                      default -> InvocationHandler.invokeDefault(proxy, method, arguments);
                    });
    new Trial(
            scenario,
            Path.of("secrets.yaml"),
            1,
            RealWorld.of(1),
            environment,
            folder,
            List.of(heard::add))
        .run(Environment::start);
  }

  @Test
  void a_password_in_a_step_is_not_kept() {
    String text =
        """
        scenario: steps
        environment: three-nodes
        workload: { writes: 10/s }
        steps:
          - sql: { on: leader, run: [select 1, "alter role app password 'made-up-one'"] }
          - exec: { on: leader, run: PGPASSWORD=made-up-two psql, undo: login -p made-up-one }
        promises: { leaders-at-once: { at-most: 1 } }
        """;
    String kept = ScenarioSecrets.removedFrom(text);
    assertThat(kept).doesNotContain("made-up").contains("select 1");
    assertThat(ScenarioSecrets.of(SimulatedRun.written(text)))
        .containsExactly("made-up-one", "made-up-two");
    assertThat(ScenarioSecrets.areMissing(SimulatedRun.written(kept))).isTrue();
  }

  @Test
  void the_library_has_no_password_that_would_keep_its_runs_from_being_repeated()
      throws IOException {
    try (Stream<Path> files =
        Files.walk(Path.of(System.getProperty("ordeal.home"), "scenarios/library"))) {
      for (Path file : files.filter(each -> each.toString().endsWith(".yaml")).toList()) {
        assertThat(ScenarioSecrets.removedFrom(Files.readString(file)))
            .as("%s", file)
            .doesNotContain(SecretMask.HIDDEN);
      }
    }
  }

  @Test
  void a_secret_that_remains_in_the_run_is_reported() {
    List<Event> heard = new ArrayList<>();

    assertThatThrownBy(() -> start(TEXT.replace("x9z", "saw"), heard))
        .isInstanceOf(UnsupportedProject.class);

    assertThat(heard.toString())
        .containsOnlyOnce("could not be masked")
        .contains("remains in logs/node1.log, the events;");
  }

  @Test
  void a_short_secret_that_nothing_prints_is_not_reported() {
    List<Event> heard = new ArrayList<>();

    assertThatThrownBy(() -> start(TEXT.replace("x9z", "aw"), heard))
        .isInstanceOf(UnsupportedProject.class);

    assertThat(heard.toString()).doesNotContain("could not be masked");
  }
}
