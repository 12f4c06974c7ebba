package dev.ordeal.trials;

import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.WritesOut;
import dev.ordeal.engine.Judgement;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.pages.PageFrame;
import dev.ordeal.pages.trials.ShownTrial;
import dev.ordeal.pages.trials.TrialGroup;
import dev.ordeal.pages.trials.TrialsPage;
import dev.ordeal.safety.OutageFigures;
import dev.ordeal.safety.SafetyFinding;
import dev.ordeal.world.DurationText;
import dev.ordeal.world.TextFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code page.html} beside the run folders of several trials: an overview of all of them. */
public final class TrialsOverview {
  private TrialsOverview() {}

  /**
   * Writes the page.
   *
   * @param folder the folder of the run folders
   * @return the file
   */
  public static Path write(List<FinishedTrial> all, List<SkippedScenario> skipped, Path folder) {
    List<SafetyFinding> safety = new ArrayList<>(FinishedTrial.safetyOf(all));
    for (SkippedScenario each : skipped) {
      safety.add(
          new SafetyFinding(
              "skipped", Outcome.INCONCLUSIVE, each.scenario() + ": " + each.reason(), ""));
    }
    Path page = folder.resolve(RunFolder.PAGE);
    TextFiles.save(
        page,
        TrialsPage.of(
            TrialSetSummary.bySet(all).map(set -> group(set, set.size() < all.size())).toList(),
            safety));
    return page;
  }

  private static TrialGroup group(List<FinishedTrial> finished, boolean hasOthers) {
    TrialSetSummary summary = TrialSetSummary.of(finished);
    return new TrialGroup(
        summary.set().name(),
        summary.set().label(),
        WritesOut.limit(summary.set().scenario().promises())
            .map(most ->
                new TrialGroup.Limit(most.toNanos() / 1e9, "at most " + DurationText.of(most))),
        summary.figures().stream()
            .filter(figure -> figure.figure().equals(OutageFigures.LENGTH))
            .map(figure -> spread(figure, finished.size()))
            .findFirst()
            .orElse(""),
        finished.stream().flatMap(TrialsOverview::shown).toList(),
        summary.notRun(),
        Optional.empty(),
        FinishedTrial.safetyOf(finished).stream()
            .filter(each -> hasOthers && SafetyFinding.FACTS.contains(each.name()))
            .toList());
  }

  private static String spread(FigureSummary figure, int trials) {
    return "median %s, minimum %s, maximum %s%s"
        .formatted(
            figure.median().text(),
            figure.min().text(),
            figure.max().text(),
            figure.trials() == trials
                ? ""
                : ", measured in %d of %d trials".formatted(figure.trials(), trials));
  }

  private static Stream<ShownTrial> shown(FinishedTrial finished) {
    return finished.judgement().stream().map(judgement -> shown(finished, judgement));
  }

  private static ShownTrial shown(FinishedTrial finished, Judgement judgement) {
    return new ShownTrial(
        finished.seed(),
        Optional.of(PageFrame.link(finished.folder().getFileName() + "/" + RunFolder.PAGE)),
        judgement.outcome(),
        finished.outage(),
        finished.safety().findings());
  }
}
