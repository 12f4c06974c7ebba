package dev.ordeal.cli.commands;

import dev.ordeal.certify.CertificationPage;
import dev.ordeal.certify.CertificationState;
import dev.ordeal.cli.results.JudgedRun;
import dev.ordeal.cli.results.JudgedTrials;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.terminal.Desktop;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.trials.TrialsOverview;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows a stored run, or the trials of a folder, as a page in the browser. */
@Command(
    name = "show",
    description = {
      "Opens the HTML page of a run, or of a folder of trials, in the browser.",
      "Without a desktop, only prints the path of the page."
    })
public final class ShowCommand extends Subcommand {
  @Parameters(
      paramLabel = "FOLDER",
      description = "Run folder, or the folder of `trials`, `compare` or `certify`.")
  private Path folder = Path.of("");

  @Override
  ExitCode run() throws IOException {
    Path page = page();
    out().println(page);
    Desktop.open(page);
    return ExitCode.HELD;
  }

  /** Writes the page of a run or certification again, so that old ones get the current layout. */
  private Path page() throws IOException {
    if (CertificationState.isIn(folder)) {
      requireWritable();
      return CertificationPage.write(folder);
    }
    if (JudgedTrials.areIn(folder)) {
      return pageOfTrials();
    }
    requireWritable();
    return JudgedRun.of(folder, Optional.empty(), errors)
        .orElseThrow(this::invalidInput)
        .writePage();
  }

  /** Writes the page only if it is missing, since judging hundreds of trials again is slow. */
  private Path pageOfTrials() throws IOException {
    Path page = folder.resolve(RunFolder.PAGE);
    if (Files.isRegularFile(page)) {
      return page;
    }
    requireWritable();
    JudgedTrials trials =
        JudgedTrials.of(List.of(folder), Optional.empty(), errors, JudgedRun::writePage);
    requireValidInput();
    return TrialsOverview.write(trials.all(), trials.skipped(), folder);
  }

  private void requireWritable() {
    if (Files.isDirectory(folder) && !Files.isWritable(folder)) {
      throw invalidInput(
          folder
              + ":1:1: cannot write the page: permission denied; copy the folder to a writable"
              + " location");
    }
  }
}
