package dev.ordeal.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A file with every word of the language is valid, and no word is missing from it. */
class EveryWordTest {
  static final Path RESOURCES =
      Path.of(System.getProperty("ordeal.home"), "scenarios/src/test/resources");
  static final Path SCENARIO = RESOURCES.resolve("every-word.yaml");
  private static final Path IDLE = RESOURCES.resolve("every-word-idle.yaml");
  static final Path ENVIRONMENT = RESOURCES.resolve("every-word-environment.yaml");

  /** An environment is built by Ordeal or a copy, which takes other words. */
  static final Path COPY = RESOURCES.resolve("every-word-copy.yaml");

  private static final Path PRODUCTION = RESOURCES.resolve("every-word-production.yaml");
  private static final Path EXISTING = RESOURCES.resolve("every-word-existing.yaml");
  private static final Path KUBERNETES = RESOURCES.resolve("every-word-kubernetes.yaml");
  private static final Path PODS = RESOURCES.resolve("every-word-pods.yaml");
  private static final Path MAINTENANCE = RESOURCES.resolve("every-word-maintenance.yaml");
  private static final Path DRILL = RESOURCES.resolve("every-word-drill.yaml");
  private static final Path POOLER = RESOURCES.resolve("every-word-pooler.yaml");
  private static final Path DIRECT = RESOURCES.resolve("every-word-direct.yaml");

  /** Each kind of store has timers of its own. */
  private static final Path ZOOKEEPER = RESOURCES.resolve("every-word-zookeeper.yaml");

  private static final Path CONSUL = RESOURCES.resolve("every-word-consul.yaml");

  private static final Path ZOOKEEPER_COPY = RESOURCES.resolve("every-word-copy-zookeeper.yaml");
  private static final Path CONSUL_COPY = RESOURCES.resolve("every-word-copy-consul.yaml");

  @Test
  void every_word_of_scenarios_is_valid() {
    var problems = new Problems();
    assertThat(ScenarioReader.read(SCENARIO, problems)).isPresent();
    assertThat(ScenarioReader.read(IDLE, problems)).isPresent();
    assertThat(ScenarioReader.read(PODS, problems)).isPresent();
    assertThat(ScenarioReader.read(MAINTENANCE, problems)).isPresent();
    assertThat(ScenarioReader.read(DRILL, problems)).isPresent();
    assertThat(problems.inOrder()).isEmpty();
  }

  @Test
  void every_word_of_environments_is_valid() {
    for (Path file :
        List.of(
            ENVIRONMENT,
            COPY,
            DIRECT,
            POOLER,
            EXISTING,
            KUBERNETES,
            PRODUCTION,
            ZOOKEEPER,
            CONSUL,
            ZOOKEEPER_COPY,
            CONSUL_COPY)) {
      var problems = new Problems();
      assertThat(EnvironmentReader.read(file, problems)).isPresent();
      assertThat(problems.inOrder()).isEmpty();
    }
  }

  @Test
  void no_word_of_scenarios_is_missing() throws IOException {
    WordTables tables = tables(SCENARIO, ScenarioReader.schema());
    var besideAddress =
        tables(RESOURCES.resolve("every-word-address.yaml"), ScenarioReader.schema()).missing();
    assertThat(tables.missing())
        .filteredOn(besideAddress::contains)
        .filteredOn(tables(MAINTENANCE, ScenarioReader.schema()).missing()::contains)
        .filteredOn(tables(DRILL, ScenarioReader.schema()).missing()::contains)
        .filteredOn(tables(PODS, ScenarioReader.schema()).missing()::contains)
        .doesNotContainAnyElementsOf(tables(IDLE, ScenarioReader.schema()).missing());
    assertThat(tables.size()).isGreaterThan(40);
  }

  @Test
  void no_word_of_environments_is_missing() throws IOException {
    WordTables tables = tables(ENVIRONMENT, EnvironmentReader.schema());
    List<String> missing = new ArrayList<>(tables.missing());
    for (Path other :
        List.of(
            COPY,
            DIRECT,
            POOLER,
            EXISTING,
            KUBERNETES,
            PRODUCTION,
            ZOOKEEPER,
            CONSUL,
            ZOOKEEPER_COPY,
            CONSUL_COPY)) {
      missing.retainAll(tables(other, EnvironmentReader.schema()).missing());
    }
    assertThat(missing).isEmpty();
    assertThat(tables.size()).isGreaterThan(10);
  }

  @Test
  void a_missing_word_is_detected() {
    String text = "balance: source # round-robin\n";
    LocatedNode root = LocatedYaml.read("test.yaml", text, new Problems()).orElseThrow();
    Map<String, Object> proxy =
        Map.of(
            "properties",
            Map.of(
                "balance", Map.of("enum", List.of("round-robin", "least-connections", "source"))));
    assertThat(new WordTables(text, root, proxy).missing())
        .containsExactly("least-connections of [round-robin, least-connections, source]");
  }

  private static WordTables tables(Path file, Map<String, Object> schema) throws IOException {
    String text = Files.readString(file);
    LocatedNode root = LocatedYaml.read(file.toString(), text, new Problems()).orElseThrow();
    return new WordTables(text, root, schema);
  }
}
