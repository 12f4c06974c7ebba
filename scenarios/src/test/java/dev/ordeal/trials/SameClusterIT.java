package dev.ordeal.trials;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A new leader begins a new timeline, so the timeline tells how long a cluster has lived. The lease
 * is long, and no step waits for it: one of two seconds expires when other tests keep the CPUs
 * busy, and that failover adds a timeline.
 */
@Tag("container")
@Tag("full")
class SameClusterIT {
  private static final String SCENARIO =
      """
      scenario: a switchover
      environment:
        based-on: three-nodes
        agent: { kind: reference, ttl: 30s, retry-timeout: 10s }
      workload: { writes: 50/s }
      steps:
        - switchover: {}
        %s
      promises:
        leaders-at-once: { at-most: 1 }
      """;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  @Test
  void a_cluster_goes_on_until_a_trial_changes_its_settings() throws IOException {
    TrialSet plain = set("plain", "");
    TrialSet changing = set("changing", "- reconfigure: { maximum_lag_on_failover: 1000000 }");
    try (var series = new TrialSeries(folder, 1, Reuse.CLUSTER)) {
      List<Integer> first = timelines(series.attempt(plain, 1, List.of()));
      List<Integer> second = timelines(series.attempt(changing, 2, List.of()));
      List<Integer> third = timelines(series.attempt(plain, 3, List.of()));
      assertThat(second.getFirst()).isEqualTo(first.getLast()).isGreaterThan(first.getFirst());
      assertThat(third).isEqualTo(first);
    }
  }

  private TrialSet set(String name, String furtherStep) throws IOException {
    Path file = folder.resolve(name + ".yaml");
    Files.writeString(file, SCENARIO.formatted(furtherStep));
    var problems = new Problems();
    Optional<Scenario> scenario = ScenarioReader.read(file, problems);
    assertThat(problems.inOrder()).isEmpty();
    return TrialSet.of(file, scenario.orElseThrow(), Optional.empty());
  }

  /** Those of all acknowledged test writes, without repetition. */
  private static List<Integer> timelines(FinishedTrial trial) {
    assertThat(trial.failure()).isEmpty();
    return new RunFolder(trial.folder())
        .read().events().stream()
            .flatMap(event ->
                event instanceof Event.CommitProbe probe
                    ? probe.timeline().stream()
                    : Optional.<Integer>empty().stream())
            .distinct()
            .toList();
  }
}
