package dev.ordeal.trials;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.engine.Judgement;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.yaml.Problems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class TrialTest {
  private static final Path FILE =
      Path.of(System.getProperty("ordeal.home")).resolve("scenarios/library/server-crashes.yaml");

  @TempDir Path folder;

  @Test
  void a_run_starts_at_time_zero_of_its_events_and_has_versions() {
    Scenario scenario = ScenarioReader.read(FILE, new Problems()).orElseThrow();
    Evidence evidence = simulate(scenario, FILE, folder.resolve("run")).evidence();
    // The origin of virtual time; the start of the environment already takes some of it.
    assertThat(evidence.run().startedAt()).isEqualTo("2026-01-01T00:00:00Z");
    assertThat(evidence.run().versions()).containsKeys("agent", "ordeal");
    assertThat(evidence.events().getFirst().atNs()).isZero();
  }

  /** Who changes a verdict, the scenario or an event has to change the checksums too. */
  @Test
  void the_verdict_stands_beside_the_hashes_of_what_was_run() throws Exception {
    Scenario scenario = ScenarioReader.read(FILE, new Problems()).orElseThrow();
    Path run = folder.resolve("run");
    Trial.Result result = simulate(scenario, FILE, run);
    JsonNode verdict = JsonMapper.shared().readTree(Files.readString(run.resolve("verdict.json")));
    assertThat(verdict.path("outcome").asString())
        .isEqualTo(result.judgement().outcome().toString());
    assertThat(verdict.path("ordeal").asString()).isEqualTo(OrdealVersion.text());
    assertThat(verdict.path("scenarioSha256").asString())
        .isEqualTo(result.evidence().run().scenarioSha256());
    assertThat(verdict.path("overloaded").booleanValue()).isFalse();
    assertThat(verdict.path("not_tested")).hasSameSizeAs(result.safety().notTested());
    assertThat(verdict.path("verdicts").size()).isEqualTo(result.judgement().verdicts().size());
    assertThat(Files.readString(run.resolve("SHA256SUMS")))
        .contains(
            "  verdict.json\n", "  events.jsonl\n", "  run.json\n", "  server-crashes.yaml\n");
    assertThat(new RunFolder(run).changesOfAllFiles()).isEmpty();
  }

  @Test
  void a_broken_verdict_names_the_failed_part_also_when_it_is_judged_again() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("store.yaml"),
            """
            scenario: both nodes lose the store
            environment: { based-on: three-nodes, nodes: 2, store: { members: 1 } }
            workload: { writes: 20/s }
            steps:
              - cut: { between: node1, and: every-dcs-member, by: refusal }
              - cut: { between: node2, and: every-dcs-member, by: refusal }
              - wait: 20s
            promises: { writes-out: { at-most: 1s } }
            """);
    Scenario scenario = ScenarioReader.read(file, new Problems()).orElseThrow();
    Path run = folder.resolve("run");

    String words = simulate(scenario, file, run).judgement().verdicts().get(1).words();

    assertThat(words)
        .containsPattern(
            "Failed part: the agent.*under `cut`.* logged .*could not renew the lease");
    assertThat(Judgement.of(scenario, new RunFolder(run).read()).verdicts().get(1).words())
        .isEqualTo(words);
    assertThat(Files.readString(run.resolve("verdict.json"))).contains("Failed part: the agent");
    assertThat(Files.readString(run.resolve("page.html"))).contains("Failed part: the agent");
  }

  private static Trial.Result simulate(Scenario scenario, Path file, Path run) {
    return Simulation.record(TrialSet.asWritten(file, scenario, true), 1, run, List.of()).judge();
  }
}
