package dev.ordeal.trials;

import dev.ordeal.engine.Judgement;
import dev.ordeal.engine.RunCaveats;
import dev.ordeal.environment.plan.Replication;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.language.Scenario;
import dev.ordeal.pages.Html;
import dev.ordeal.pages.PageFrame;
import dev.ordeal.pages.run.RunPage;
import dev.ordeal.safety.RunSafety;
import dev.ordeal.world.TextFiles;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/**
 * {@code page.html} in a run folder. It is derived from the evidence, so it has no checksum and can
 * be rewritten at any time.
 */
public final class StoredPage {
  private StoredPage() {}

  /**
   * Writes the page of a judged run.
   *
   * @param scenario the scenario with the judged promises
   * @return the file
   * @throws UncheckedIOException when the folder cannot be read or written
   */
  public static Path write(
      RunFolder folder, Scenario scenario, Evidence evidence, Judgement judgement) {
    return write(
        folder,
        scenario,
        evidence,
        judgement,
        details(
            scenario, RunSafety.of(RunCaveats.addedTo(evidence, scenario), judgement.verdicts())));
  }

  /** The details of a run of {@code scenario}, in its environment. */
  public static RunPage.Details details(Scenario scenario, RunSafety safety) {
    return new RunPage.Details(
        scenario.plan().replication().mode() == Replication.Mode.QUORUM, safety);
  }

  /** Writes the page of a judged run with {@code details}, and returns the file. */
  public static Path write(
      RunFolder folder,
      Scenario scenario,
      Evidence evidence,
      Judgement judgement,
      RunPage.Details details) {
    Path page = folder.path().resolve(RunFolder.PAGE);
    TextFiles.save(page, html(folder, scenario, evidence, judgement, details));
    return page;
  }

  /** A failure gives an error page instead of an exception, which would lose the verdict. */
  public static String html(
      RunFolder folder,
      Scenario scenario,
      Evidence evidence,
      Judgement judgement,
      RunPage.Details details) {
    RunDescription run = evidence.run();
    try {
      return RunPage.of(
          folder,
          evidence,
          scenario.promises(),
          judgement.verdicts(),
          judgement.expected(),
          RepeatCommand.of(run, folder.path()),
          details);
    } catch (RuntimeException failure) {
      return PageFrame.of(
          run.scenario(),
          "",
          Html.paragraph("Could not generate this page: " + failure)
              + Html.paragraph("Run ./ordeal judge on this folder to print the verdict."));
    }
  }
}
