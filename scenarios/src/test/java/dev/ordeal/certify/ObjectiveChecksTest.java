package dev.ordeal.certify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.Check;
import dev.ordeal.checks.ReadsMisrouted;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioFiles;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.trials.TrialSet;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ObjectiveChecksTest {
  private static final Path HOME = Path.of(System.getProperty("ordeal.home"));

  static List<Path> library() {
    return ScenarioFiles.in(HOME.resolve("scenarios/library"));
  }

  @ParameterizedTest
  @MethodSource("library")
  void a_plan_gives_the_checks_that_judged_its_trials(Path file) {
    Scenario scenario = read(file);
    assertThat(checksOfPlan(file))
        .isEqualTo(
            scenario.promises().stream()
                .filter(check -> !scenario.promisedByDefault().contains(check.promise()))
                .toList());
  }

  @ParameterizedTest
  @CsvSource({"pigsty, true", "percona, false"})
  void reads_from_the_primary_stay_allowed_where_they_are_meant(
      String sample, boolean meant, @TempDir Path folder) throws IOException {
    Path samples = HOME.resolve("topology/model/src/test/resources/configuration");
    Files.copy(samples.resolve(sample + "/haproxy.cfg"), folder.resolve("haproxy.cfg"));
    Files.writeString(folder.resolve("own.yaml"), "proxy: { configuration-file: haproxy.cfg }");
    Path file =
        Files.writeString(
            folder.resolve("reads.yaml"),
            """
            scenario: reads
            environment: own
            workload: { reads: 10/s }
            steps: [{ kill: leader }]
            promises: { reads-misrouted: { at-most: 0 } }
            """);

    assertThat(checksOfPlan(file)).containsExactly(new ReadsMisrouted(0, meant));
  }

  @Test
  void a_query_and_its_result_keep_their_text(@TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("restore.yaml"),
            """
            scenario: restore
            environment: { based-on: three-nodes, archive: on }
            workload: { writes: 10/s }
            steps: [backup: {}]
            promises:
              backup-restores:
                query: |
                  select 'a,  b: }' -- "text"
                  from orders # 1
                result: "a,  b: }"
            """);

    assertThat(checksOfPlan(file)).singleElement().isIn(read(file).promises());
  }

  @Test
  void the_text_of_a_query_is_no_bound() {
    assertThat(FigureBounds.first("{ query: \"select '\\\"within: 1s,'\", within: 30s }", "s"))
        .contains(30.0);
  }

  @Test
  void a_quoted_bound_is_still_a_bound() {
    assertThat(FigureBounds.of("{ at-most: \" 30s\" }", "s").most()).isEqualTo(30.0);
  }

  private static Scenario read(Path file) {
    return ScenarioReader.read(file, new Problems()).orElseThrow();
  }

  private static List<Check> checksOfPlan(Path file) {
    Scenario scenario = read(file);
    var written =
        (LocatedNode.Mapping)
            LocatedYaml.read("", scenario.text(), new Problems())
                .flatMap(root -> root.at("promises"))
                .orElseThrow();
    List<Objective.Promised> promises =
        written.entries().stream()
            .map(entry -> new PromisedShare(entry, Optional.of(0.5)))
            .map(each -> new Objective.Promised(each.name(), each.terms(), "", each.share()))
            .toList();
    var objective =
        new Objective(Optional.empty(), "", "", List.of(), promises, 0.95, 0, Duration.ZERO);
    var sets = List.of(TrialSet.of(file, scenario, Optional.empty()));
    var plan = CertificationPlan.of(objective, sets, 1, Shard.ALL, false, List.of(), Instant.EPOCH);
    return ObjectiveChecks.read(plan, plan.promises()).orElseThrow();
  }
}
