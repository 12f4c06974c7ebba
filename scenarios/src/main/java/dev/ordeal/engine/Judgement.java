package dev.ordeal.engine;

import dev.ordeal.checks.Check;
import dev.ordeal.checks.Expected;
import dev.ordeal.checks.Judge;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.language.Scenario;
import java.util.ArrayList;
import java.util.List;

/**
 * The verdicts on the steps and promises of a scenario, with the outcomes expected of the agent.
 */
public record Judgement(List<Verdict> verdicts, Expected expected) {
  public Judgement {
    verdicts = List.copyOf(verdicts);
  }

  /** Judges evidence by the promises of the scenario; a check that throws is inconclusive. */
  public static Judgement of(Scenario scenario, Evidence evidence) {
    List<Check> checks = new ArrayList<>(List.of(new StepsCompleted()));
    checks.addAll(scenario.promises());
    var unsimulated = new UnsimulatedPromises(scenario.plan(), evidence);
    return new Judgement(
        Judge.judge(checks, evidence).stream().map(unsimulated::limit).toList(),
        scenario.expectedOf(evidence.run().agent()));
  }

  /** The worst of all verdicts. */
  public Outcome outcome() {
    return Judge.overall(verdicts);
  }

  /** The verdicts that differ from the expected ones. */
  public List<Verdict> surprises() {
    return verdicts.stream().filter(expected::isSurprise).toList();
  }
}
