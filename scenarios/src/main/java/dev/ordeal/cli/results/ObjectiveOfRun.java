package dev.ordeal.cli.results;

import dev.ordeal.certify.CertificationPlan;
import dev.ordeal.certify.CertificationState;
import dev.ordeal.certify.KeptRuns;
import dev.ordeal.certify.ObjectiveChecks;
import dev.ordeal.checks.Check;
import dev.ordeal.checks.Expected;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.engine.Judgement;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.language.NotJudged;
import dev.ordeal.language.Scenario;
import dev.ordeal.safety.RunSafety;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.trials.RepeatCommand;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The promises of the objective, for a run that was a trial of a certification. The scenario file
 * in its folder has the scenario's own promises, which the objective replaced unless they are about
 * safety.
 *
 * @param scenario the run scenario with the promises of the objective
 * @param note explains this below the verdicts
 */
record ObjectiveOfRun(Scenario scenario, Judgement judgement, String note) {
  /**
   * Empty if the run was judged by the promises of its scenario.
   *
   * @param original the scenario in the run folder
   */
  static Optional<ObjectiveOfRun> of(Path run, Scenario original, Evidence evidence) {
    Optional<Path> keptBy = KeptRuns.certificationOf(run);
    if (keptBy.isPresent()) {
      Path certification = keptBy.get();
      CertificationPlan plan = CertificationState.readPlan(certification);
      Scenario certified =
          ObjectiveChecks.of(
              plan,
              evidence.run().scenarioFile().replaceFirst("\\.ya?ml$", ""),
              certification.resolve(RepeatCommand.CERTIFICATION));
      Scenario scenario =
          original.withPromises(certified.promises(), certified.promisedByDefault());
      return Optional.of(
          new ObjectiveOfRun(
              scenario,
              Judgement.of(scenario, evidence),
              "Judged by the promises of the objective \"%s\"."
                  .formatted(TerminalText.line(plan.title()))));
    }
    // The run was copied out of its certification; only its verdicts record what was promised.
    List<Verdict> recorded = KeptRuns.recordedVerdicts(new RunFolder(run));
    List<String> judged =
        recorded.stream()
            .filter(verdict -> !verdict.promise().equals("story"))
            .map(verdict -> verdict.promise() + " " + Verdict.normalBound(verdict.bound()))
            .toList();
    // Runs of earlier releases have no verdicts on the defaults, or on promises that were left out.
    List<String> own =
        original.promises().stream()
            .filter(check ->
                judged.contains(text(check))
                    || !(check instanceof NotJudged
                        || original.promisedByDefault().contains(check.promise())))
            .map(ObjectiveOfRun::text)
            .toList();
    if (judged.isEmpty() || judged.equals(own)) {
      return Optional.empty();
    }
    return Optional.of(
        new ObjectiveOfRun(
            original.withPromises(
                original.promises().stream()
                    .filter(check -> judged.contains(text(check)))
                    .toList()),
            new Judgement(recorded, Expected.HOLDS),
            "Not judged again: the objective that this run was judged by is not available, so its"
                + " recorded verdicts are shown."));
  }

  /** The safety facts of the run, whatever the objective promises. */
  RunSafety safety(Path run) {
    return RunSafety.ofTrial(
        KeptRuns.safety(run),
        true,
        judgement.verdicts().stream()
            .filter(verdict -> verdict.outcome() != Outcome.PASS)
            .map(Verdict::promise)
            .toList());
  }

  private static String text(Check check) {
    return check.promise() + " " + check.bound();
  }
}
