package dev.ordeal.pages.run;

import dev.ordeal.analysis.Run;
import dev.ordeal.checks.Check;
import dev.ordeal.checks.Expected;
import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Judge;
import dev.ordeal.checks.LeadersAtOnce;
import dev.ordeal.checks.WritesOut;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.evidence.Sensor;
import dev.ordeal.safety.OutageFigures;
import dev.ordeal.safety.RunSafety;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Pages of runs that were made by hand. */
final class PagesOfRuns {
  static final List<Check> PROMISES =
      List.of(new WritesOut(Duration.ofSeconds(5)), new LeadersAtOnce(1));

  private PagesOfRuns() {}

  /** Node1 loses power at 10 s, and node2 takes writes from 13.4 s on; node3 was not watched. */
  static EvidenceBuilder failover() {
    return new EvidenceBuilder()
        .sensor(0, Sensor.LEADER_KEY, "store", 0)
        .leader(1, "node1")
        .fault(10_000, 16_000, 1, "power-off", "node1")
        .leader(12_000, "")
        .leader(12_500, "node2")
        .commits("node1", 0, 10_000, CommitResult.COMMITTED, 1)
        .commits("node1", 10_000, 17_000, CommitResult.SILENT, 1)
        .commits("node1", 17_000, 25_000, CommitResult.READ_ONLY, 1)
        .commits("node2", 0, 13_000, CommitResult.READ_ONLY, 1)
        .commits("node2", 13_000, 25_000, CommitResult.COMMITTED, 2)
        .routed("node2", 0, 13_200, false)
        .routed("node2", 13_200, 25_000, true)
        .appends("node1", 10, 10_000, 20, 1)
        .failing(10_000, 13_400, 20, ClientOutcome.INDEFINITE)
        .appends("node2", 13_400, 25_000, 20, 2)
        .ended(25_000);
  }

  static String page(EvidenceBuilder run, Path folder) {
    return page(run, folder, Expected.HOLDS);
  }

  static String page(EvidenceBuilder run, Path folder, Expected expected) {
    return page(run, folder, expected, PROMISES);
  }

  static String page(EvidenceBuilder run, Path folder, Expected expected, List<Check> promises) {
    Evidence evidence = run.build();
    return RunPage.of(
        new RunFolder(folder),
        evidence,
        promises,
        Judge.judge(promises, evidence),
        expected,
        "./ordeal run made-by-hand.yaml --seed 7",
        new RunPage.Details(false, RunSafety.of(evidence, Judge.judge(promises, evidence))));
  }

  /** The run with another title, and with other names of its nodes. */
  static UnaryOperator<RunDescription> named(String title, List<String> nodes) {
    return run ->
        new RunDescription(
            run.schema(),
            title,
            run.scenarioFile(),
            run.scenarioSha256(),
            run.incident(),
            run.environment(),
            run.agent(),
            run.world(),
            run.seed(),
            run.startedAt(),
            nodes,
            run.storeMembers(),
            run.proxies(),
            run.synchronousStandbys(),
            run.balance(),
            run.agentTiming(),
            run.versions(),
            run.machine(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
  }

  static Figure writesOut(Evidence evidence) {
    return OutageFigures.length(Judge.judge(PROMISES, evidence), RunSafety.UNKNOWN);
  }

  static Optional<ShownOutage> outage(Run run) {
    return ShownOutage.of(run, PROMISES, writesOut(run.evidence()));
  }
}
