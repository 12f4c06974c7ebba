package dev.ordeal.certify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.certificate.FileKind;
import dev.ordeal.certificate.TestedFile;
import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.plan.StorePlan;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.trials.TrialSet;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

class TestedFilesTest {
  private static final Path HOME = Path.of(System.getProperty("ordeal.home"));

  private final EnvironmentPlan plan =
      EnvironmentReader.read("test", "test.yaml", "proxy: { fall: 7 }", new Problems())
          .orElseThrow();

  @Test
  void the_configuration_keeps_its_released_fields() {
    var json = JsonMapper.shared().readTree(TestedFiles.json(plan));
    assertThat(json.propertyNames())
        .contains("name", "nodes", "replication", "store", "proxy", "agent", "parameters");
    assertThat(json.at("/proxy/fall").asInt()).isEqualTo(7);
  }

  @Test
  void the_default_store_keeps_its_fields_and_another_adds_its_timers() {
    assertThat(JsonMapper.shared().readTree(TestedFiles.json(plan)).path("store").propertyNames())
        .containsExactly("members", "heartbeatInterval", "electionTimeout", "preVote", "kind");
    String consul = TestedFiles.json(plan.withStore(StorePlan.usual(StoreKind.CONSUL, 3)));
    assertThat(JsonMapper.shared().readTree(consul).at("/store/timers/sessionTtlMin").asString())
        .isEqualTo("PT1S");
  }

  @Test
  void the_names_of_images_do_not_change_the_configuration() {
    EnvironmentPlan other = plan.withImages(plan.images().with("haproxy", "another"));
    assertThat(TestedFiles.json(other)).isEqualTo(TestedFiles.json(plan));
  }

  /** With a path, the certificate would be out of date as soon as a release rewords the file. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "library/agent-freezes.yaml",
        "found/rewind-broken-off.yaml",
        "endurance/no-false-failover.yaml"
      })
  void a_shipped_scenario_is_recorded_by_its_name(String name) {
    Path file = HOME.resolve("scenarios").resolve(name);
    var tested = TestedFile.of(FileKind.SCENARIO, file.toString(), "");
    assertThat(TestedFiles.from(HOME, List.of(tested)))
        .extracting(TestedFile::path)
        .containsExactly(file.getFileName().toString());
  }

  @Test
  void the_secrets_of_an_application_are_not_published() {
    String text =
        """
        scenario: orders
        environment: three-nodes
        workload:
          application:
            { rate: 5/s, image: shop, port: 80, variables: { API_KEY: made-up-key },
              request: { path: /, headers: { Cookie: made-up-cookie } } }
        steps: [{ wait: 1s }]
        promises: { leaders-at-once: { at-most: 1 } }
        """;
    Scenario scenario =
        ScenarioReader.read("orders.yaml", text, EnvironmentLibrary.shipped(), new Problems())
            .orElseThrow();
    assertThat(published(Path.of("orders.yaml"), scenario))
        .contains("API_KEY")
        .doesNotContain("made-up");
  }

  @Test
  void the_commands_of_a_drill_are_not_published(@TempDir Path folder) throws IOException {
    Files.writeString(
        folder.resolve("shop.yaml"),
        """
        existing:
          cluster: shop
          writes: postgresql://app@db.example/shop
          members:
            db1: { postgresql: db1.example:5432, rest-api: http://db1.example:8008 }
            db2: { postgresql: db2.example:5432, rest-api: http://db2.example:8008 }
          faults:
            stop: { run: stop --password made-up, undo: start --password made-up }
        """);
    Path file =
        Files.writeString(
            folder.resolve("stop.yaml"),
            """
            scenario: the leader stops
            environment: shop.yaml
            workload: { writes: 10/s }
            steps: [{ stop: leader }]
            promises: { leaders-at-once: { at-most: 1 } }
            """);

    assertThat(published(file, ScenarioReader.read(file, new Problems()).orElseThrow()))
        .contains("undo")
        .doesNotContain("made-up");
  }

  @Test
  void the_configuration_does_not_depend_on_the_path_of_the_checkout() {
    EnvironmentPlan withData =
        EnvironmentReader.read(
                "test", "/checkout/test.yaml", "data: { file: dump.sql }", new Problems())
            .orElseThrow();
    assertThat(TestedFiles.json(withData)).contains("dump.sql").doesNotContain("checkout");
  }

  private static String published(Path file, Scenario scenario) {
    var objective =
        new Objective(Optional.empty(), "", "", List.of(), List.of(), 0.95, 0, Duration.ZERO);
    return TestedFiles.of(objective, List.of(TrialSet.of(file, scenario, Optional.empty())))
        .toString();
  }
}
