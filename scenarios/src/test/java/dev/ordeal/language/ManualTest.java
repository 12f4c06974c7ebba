package dev.ordeal.language;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.promises.Promises;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Problem;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Every example of the manual can be read, and no word of the languages is missing in it.
 *
 * <p>An example that is neither a whole scenario nor an environment is put into the first example
 * of {@code docs/scenarios.md}, as that page says: a list is its steps, keys replace those of the
 * same name.
 */
class ManualTest {
  private static final Path HOME = Path.of(System.getProperty("ordeal.home"));
  private static final Path SCENARIOS = HOME.resolve("docs/scenarios.md");
  private static final Path WORKLOAD = HOME.resolve("docs/workload.md");
  private static final Path STEPS = HOME.resolve("docs/steps.md");
  private static final Path FAULTS = HOME.resolve("docs/faults.md");
  private static final Path PROMISES = HOME.resolve("docs/promises.md");
  private static final Path APPLICABILITY = HOME.resolve("docs/applicability.md");
  private static final Path ENVIRONMENTS = HOME.resolve("docs/environments.md");
  private static final Path IMPORTING = HOME.resolve("docs/importing.md");
  private static final Path COPIES = HOME.resolve("docs/compose-file.md");
  private static final Path STORES = HOME.resolve("docs/stores.md");

  private static final Path PRODUCTION = HOME.resolve("docs/production.md");
  private static final Path DRILLS = HOME.resolve("docs/drills.md");
  private static final Path KUBERNETES = HOME.resolve("docs/kubernetes.md");
  private static final Path BUSY = HOME.resolve("docs/busy-database.md");
  private static final Path MAINTENANCE = HOME.resolve("docs/maintenance.md");
  private static final Path BACKUPS = HOME.resolve("docs/backups.md");
  private static final Path STREAMS = HOME.resolve("docs/change-streams.md");
  private static final Path ALERTS = HOME.resolve("docs/alerts.md");
  private static final Path APPLICATIONS = HOME.resolve("docs/applications.md");
  private static final Pattern EXAMPLE = Pattern.compile("(?ms)^```yaml\n(.*?)^```$");
  private static final Pattern CODE = Pattern.compile("(?ms)^```yaml\n.*?^```$|`[^`\n]+`");
  private static final Pattern PROMISE = Pattern.compile("(?m)^\\| `([a-z-]+)` \\| (`[^|]+`) \\|");
  private static final Pattern TOP_LEVEL_KEY = Pattern.compile("(?m)^(?=[a-z-]+:)");

  private static final String SECURED =
      "environment: { based-on: three-nodes, security: on, archive: on, storage: block,"
          + " data: { size: 15MB }, postgresql: { parameters: { wal_level: logical } },"
          + " agent: { configuration: { slots: { feed: { type: logical, database: ordeal,"
          + " plugin: pgoutput } } } } }\n";

  private static final String WITH_ADDRESS =
      "environment: { based-on: three-nodes, route: direct, virtual-address: on }\n";

  private static final String ON_KUBERNETES =
      """
      scenario: on Kubernetes
      environment: every-word-kubernetes
      workload: { writes: 50/s }
      promises: { leaders-at-once: { at-most: 1 } }
      steps:
      """;

  /** What every promise needs to see something. */
  private static final String ALL_CLIENTS =
      "workload: { writes: 100/s, reads: 50/s, registers: 20/s, long-sessions: 3, idle-clients: 9,"
          + " application: { rate: 9/s }, consumer: { slot: feed } }\n"
          + "alerts: { rules: rules.yml }\n"
          + "steps: [backup: {}, restore-point: before, kill: leader]\n"
          + SECURED;

  @TestFactory
  Stream<DynamicTest> every_example_can_be_read() throws IOException {
    List<DynamicTest> tests = new ArrayList<>();
    for (Path page :
        List.of(
            SCENARIOS,
            WORKLOAD,
            STEPS,
            FAULTS,
            PROMISES,
            APPLICABILITY,
            ENVIRONMENTS,
            IMPORTING,
            COPIES,
            STORES,
            PRODUCTION,
            BUSY,
            KUBERNETES,
            MAINTENANCE,
            BACKUPS,
            STREAMS,
            ALERTS,
            APPLICATIONS)) {
      String text = Files.readString(page);
      List<MatchResult> examples = EXAMPLE.matcher(text).results().toList();
      assertThat(examples).isNotEmpty();
      for (MatchResult example : examples) {
        long line = text.substring(0, example.start(1)).lines().count() + 1;
        String name = HOME.relativize(page) + ":" + line;
        tests.add(dynamicTest(name, () -> assertThat(problemsOf(example.group(1))).isEmpty()));
      }
    }
    return tests.stream();
  }

  @Test
  void a_misspelt_word_in_an_example_is_found() throws IOException {
    assertThat(problemsOf("- pwoer-off: leader\n"))
        .containsExactly("unknown key `pwoer-off` in a step");
    assertThat(problemsOf("workload: { writes: 100/s, raeds: 50/s }\n"))
        .containsExactly("unknown key `raeds` in `workload`");
    assertThat(problemsOf("nodes: 3\ndisc: 1GB\n"))
        .containsExactly("unknown key `disc` in an environment");
  }

  @TestFactory
  Stream<DynamicTest> every_promise_has_a_line_with_its_forms() throws IOException {
    List<MatchResult> lines =
        PROMISE
            .matcher(Files.readString(PROMISES))
            .results()
            .filter(line -> Promises.names().contains(line.group(1)))
            .toList();
    assertThat(lines)
        .extracting(line -> line.group(1))
        .containsExactlyInAnyOrderElementsOf(Promises.names());
    return lines.stream()
        .flatMap(line ->
            CODE.matcher(line.group(2))
                .results()
                .map(form -> line.group(1) + ": " + form.group().replace("`", "")))
        .map(promise ->
            dynamicTest(
                promise,
                () ->
                    assertThat(
                            problemsOf(
                                (promise.startsWith("address-") ? WITH_ADDRESS : ALL_CLIENTS)
                                    + "promises: { "
                                    + promise
                                    + " }\n"))
                        .isEmpty()));
  }

  @Test
  void no_verb_is_without_an_example() throws IOException {
    String examples =
        EXAMPLE
            .matcher(Files.readString(STEPS) + Files.readString(FAULTS))
            .results()
            .map(example -> example.group(1))
            .collect(Collectors.joining());
    assertThat(StepForm.verbNames())
        .allSatisfy(verb -> assertThat(examples).containsPattern("(?m)^(- |  )" + verb + ":"));
  }

  @Test
  void no_word_of_scenarios_is_missing() throws IOException {
    Map<?, ?> schema = ScenarioReader.schema();
    if (schema.get("properties") instanceof Map<?, ?> keys) {
      // What it may say is on the page about environments.
      keys.remove("environment");
    }
    Set<String> missing = missing(schema, SCENARIOS);
    for (Path page :
        List.of(
            WORKLOAD,
            STEPS,
            FAULTS,
            PROMISES,
            APPLICABILITY,
            APPLICATIONS,
            BUSY,
            MAINTENANCE,
            BACKUPS,
            STREAMS,
            ALERTS)) {
      missing.retainAll(missing(schema, page));
    }
    assertThat(missing).isEmpty();
  }

  @Test
  void no_word_of_environments_is_missing() throws IOException {
    Set<String> missing = missing(EnvironmentReader.schema(), ENVIRONMENTS);
    missing.retainAll(missing(EnvironmentReader.schema(), IMPORTING));
    missing.retainAll(missing(EnvironmentReader.schema(), COPIES));
    missing.retainAll(missing(EnvironmentReader.schema(), STORES));
    missing.retainAll(missing(EnvironmentReader.schema(), PRODUCTION));
    missing.retainAll(missing(EnvironmentReader.schema(), BUSY));
    missing.retainAll(missing(EnvironmentReader.schema(), MAINTENANCE));
    missing.retainAll(missing(EnvironmentReader.schema(), BACKUPS));
    missing.retainAll(missing(EnvironmentReader.schema(), DRILLS));
    missing.retainAll(missing(EnvironmentReader.schema(), KUBERNETES));
    assertThat(missing).isEmpty();
  }

  private static List<String> problemsOf(String example) throws IOException {
    var problems = new Problems();
    if (LocatedYaml.read("example", example, problems)
        .filter(EnvironmentReader::declaresOne)
        .isPresent()) {
      EnvironmentReader.read("example", inRunFolder(), example, problems);
    } else if (example.contains("- stop-operator:")) {

      ScenarioReader.read(
          "example",
          ON_KUBERNETES + example,
          EnvironmentLibrary.beside(EveryWordTest.RESOURCES),
          problems);
    } else {
      ScenarioReader.read(
          inRunFolder(), completed(example), EnvironmentLibrary.shipped(), problems);
    }
    return problems.inOrder().stream().map(Problem::message).toList();
  }

  /** There a compose file that an example names need not exist; other files do. */
  private static String inRunFolder() throws IOException {
    Path run = HOME.resolve("scenarios/target/manual");
    Path environments = Files.createDirectories(run.resolve("environments"));
    Files.writeString(run.resolve("run.json"), "{}");
    Path users = HOME.resolve("topology/model/src/test/resources/configuration/autobase");
    for (String name : List.of("patroni.yml", "haproxy.cfg")) {
      Files.copy(users.resolve(name), environments.resolve(name), REPLACE_EXISTING);
    }
    return environments.resolve("example.yaml").toString();
  }

  private static String completed(String example) throws IOException {
    if (example.lines().anyMatch(line -> line.startsWith("scenario:"))) {
      return example;
    }
    String keys = example.startsWith("- ") ? SECURED + "steps:\n" + example : example;
    Set<String> given = topLevel(keys).map(ManualTest::key).collect(Collectors.toSet());
    String first =
        EXAMPLE.matcher(Files.readString(SCENARIOS)).results().findFirst().orElseThrow().group(1);
    return topLevel(first).filter(part -> !given.contains(key(part))).collect(Collectors.joining())
        + keys;
  }

  /** Each key that is not within another, with all that it says. */
  private static Stream<String> topLevel(String file) {
    return TOP_LEVEL_KEY
        .splitAsStream(file)
        .filter(part -> !part.isBlank() && !part.startsWith("#"));
  }

  private static String key(String part) {
    return part.substring(0, part.indexOf(':'));
  }

  /** The words of {@code schema} that stand nowhere in the code of {@code page}. */
  private static Set<String> missing(Object schema, Path page) throws IOException {
    Set<String> missing = words(schema);
    CODE.matcher(Files.readString(page))
        .results()
        .flatMap(code -> Stream.of(code.group().split("[^a-z-]+")))
        .forEach(missing::remove);
    return missing;
  }

  /** Every key and every fixed word that {@code schema} knows. */
  private static Set<String> words(Object schema) {
    Set<String> found = new TreeSet<>();
    if (schema instanceof Map<?, ?> group) {
      if (group.get("properties") instanceof Map<?, ?> keys) {
        keys.keySet().forEach(key -> found.add(String.valueOf(key)));
      }
      if (group.get("enum") instanceof List<?> fixed) {
        fixed.stream()
            .filter(String.class::isInstance)
            .forEach(word -> found.add(String.valueOf(word)));
      }
      group.values().forEach(part -> found.addAll(words(part)));
    } else if (schema instanceof List<?> parts) {
      parts.forEach(part -> found.addAll(words(part)));
    }
    return found;
  }
}
