package dev.ordeal.cli.results;

import dev.ordeal.engine.Judgement;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.Phase;
import dev.ordeal.evidence.Range;
import dev.ordeal.evidence.Sensor;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.safety.RunSafety;
import dev.ordeal.trials.FinishedTrial;
import dev.ordeal.trials.TrialSet;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** A judged failover whose course, gaps in the evidence and promises are drawn at random. */
record DrawnRun(
    Path file, Scenario scenario, Evidence evidence, Judgement judgement, RunSafety safety) {
  static DrawnRun of(long seed, Path folder) throws IOException {
    var random = new SplittableRandom(seed);
    Path file =
        Files.writeString(
            Files.createDirectories(folder).resolve("made-by-hand.yaml"), scenario(random));
    Scenario scenario = ScenarioReader.read(file, new Problems()).orElseThrow();
    Evidence evidence = evidence(random);
    Judgement judgement = Judgement.of(scenario, evidence);
    return new DrawnRun(
        file, scenario, evidence, judgement, RunSafety.of(evidence, judgement.verdicts()));
  }

  private static String scenario(SplittableRandom random) {
    return """
    scenario: made by hand
    environment: %s
    workload: { writes: 50/s }
    steps:
      - power-off: leader
    promises:
      leader-changes: { at-most: 1 }
    """
            .formatted(random.nextInt(4) == 0 ? "three-nodes-synchronous" : "three-nodes")
        + List.of("", "  writes-out: { at-most: 4s }\n", "  writes-out: { at-most: 30s }\n")
            .get(random.nextInt(3))
        + (random.nextInt(4) == 0 ? "  acknowledged-writes-lost: { at-most: 20 }\n" : "");
  }

  /** No time ends in a zero, so that all views write it with the same digits. */
  private static Evidence evidence(SplittableRandom random) {
    boolean resumes = random.nextInt(5) > 0;
    long backMs = resumes ? 13_101 + 20L * random.nextInt(150) : 19_901;
    var run =
        new EvidenceBuilder()
            .phase(0, Phase.WARM_UP)
            .phase(5_000, Phase.FAULTS)
            .phase(12_600, Phase.HEAL)
            .phase(12_600, Phase.SETTLE)
            .phase(19_980, Phase.COLLECT)
            .sensor(0, Sensor.LEADER_KEY, "store", 0)
            .leader(1, "node1")
            .fault(10_000, 12_550, 1, "power-off", "node1")
            .leader(12_000, "")
            .leader(12_500, "node2")
            .commits("node1", 0, 10_000, CommitResult.COMMITTED, 1)
            .commits("node1", 10_000, 20_000, CommitResult.REFUSED, 1)
            .commits("node2", 0, 13_000, CommitResult.READ_ONLY, 1)
            .commits("node2", 13_000, 20_000, CommitResult.COMMITTED, 2)
            .routed("node2", 0, 13_050, false)
            .routed("node2", 13_050, 20_000, true)
            .appends("node1", 20, 10_000, 20, 1)
            .failing(10_001, backMs, random.nextInt(8) == 0 ? 10_000 : 20, ClientOutcome.INDEFINITE)
            .appends("node2", backMs, 19_901, 20, 2);
    int third = random.nextInt(10);
    if (third > 0) {
      run.commits("node3", 0, 15_000, CommitResult.READ_ONLY, 1)
          .commits(
              "node3",
              15_000,
              20_000,
              third == 1 ? CommitResult.COMMITTED : CommitResult.READ_ONLY,
              3);
    }
    if (random.nextInt(6) > 0) {
      long lastKept = 9_980 - (random.nextBoolean() ? 0 : 20L * random.nextInt(2, 40));
      run.rows(
          19_990,
          "node2",
          "w1",
          resumes
              ? new Range[] {new Range(0, lastKept), new Range(backMs, 19_900)}
              : new Range[] {new Range(0, lastKept)});
    }
    if (random.nextInt(8) > 0) {
      run.ended(20_000);
    }
    if (random.nextInt(4) == 0) {
      run.refused(12_560, 2, "switchover", "node2", "node1");
    }
    return run.build();
  }

  Path folder() {
    return file.resolveSibling("");
  }

  RunResult result() {
    return RunResult.of(folder(), evidence, judgement, safety);
  }

  FinishedTrial trial() {
    return new FinishedTrial(
        TrialSet.of(file, scenario, Optional.empty()),
        7,
        folder(),
        Optional.of(judgement),
        "",
        safety);
  }
}
