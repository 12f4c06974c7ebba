package dev.ordeal.cli.commands;

import dev.ordeal.certify.CertificationPage;
import dev.ordeal.certify.CertificationState;
import dev.ordeal.cli.options.InputErrors;
import dev.ordeal.cli.results.JudgedRun;
import dev.ordeal.cli.results.JudgedTrials;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.terminal.Desktop;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.trials.TrialsOverview;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Shows a stored run, or the trials of a folder, as a page in the browser. */
@Command(
    name = "show",
    mixinStandardHelpOptions = true,
    description = {
      "Opens the page of a run in the browser, or that of all trials in a folder.",
      "Prints the path of the page, and only that where there is no desktop."
    })
public final class ShowCommand implements Callable<Integer> {
  @Parameters(
      paramLabel = "FOLDER",
      description = "Run folder, or the folder of `trials`, `compare` or `certify`.")
  private Path folder = Path.of("");

  @Spec private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() throws IOException {
    List<String> errors = new ArrayList<>();
    Optional<Path> page = page(errors);
    if (page.isEmpty()) {
      return InputErrors.report(spec.commandLine(), errors);
    }
    spec.commandLine().getOut().println(page.get());
    Desktop.open(page.get());
    return ExitCode.HELD.number();
  }

  private Optional<Path> page(List<String> errors) throws IOException {
    if (CertificationState.isIn(folder)) {
      return isReadOnly(errors) ? Optional.empty() : Optional.of(CertificationPage.write(folder));
    }
    return JudgedTrials.areIn(folder) ? pageOfTrials(errors) : pageOfRun(errors);
  }

  /** Writes the page anew, so that runs of any release have today's. */
  private Optional<Path> pageOfRun(List<String> errors) throws IOException {
    return isReadOnly(errors)
        ? Optional.empty()
        : JudgedRun.of(folder, Optional.empty(), errors).map(JudgedRun::writePage);
  }

  /** Trials of earlier releases have no pages; to judge hundreds again takes its time. */
  private Optional<Path> pageOfTrials(List<String> errors) throws IOException {
    Path page = folder.resolve(RunFolder.PAGE);
    if (Files.isRegularFile(page)) {
      return Optional.of(page);
    }
    if (isReadOnly(errors)) {
      return Optional.empty();
    }
    JudgedTrials trials =
        JudgedTrials.of(List.of(folder), Optional.empty(), errors, JudgedRun::writePage);
    return errors.isEmpty()
        ? Optional.of(TrialsOverview.write(trials.all(), folder))
        : Optional.empty();
  }

  private boolean isReadOnly(List<String> errors) {
    boolean readOnly = Files.isDirectory(folder) && !Files.isWritable(folder);
    if (readOnly) {
      errors.add(folder + ":1:1: no permission to write the page there; show a copy of the folder");
    }
    return readOnly;
  }
}
