package dev.ordeal.cli.options;

import dev.ordeal.cli.results.RunResult;
import dev.ordeal.cli.results.TrialResults;
import dev.ordeal.trials.FinishedTrial;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** The same options for several runs, with their results as JSON. */
public final class TrialResultFiles extends ResultFiles {
  @Option(
      names = "--json",
      description = "Prints the results as JSON; the tables go to standard error.")
  private boolean json;

  /** Where text for users goes. */
  public PrintWriter textOut(CommandLine command) {
    return json ? command.getErr() : command.getOut();
  }

  /**
   * Prints the results and writes the files that were asked for.
   *
   * @param planned the number of trials that were to be played
   */
  public void write(List<FinishedTrial> all, int planned, CommandLine command) {
    List<RunResult> results = all.stream().map(RunResult::of).toList();
    if (json) {
      command.getOut().println(TrialResults.json(results, planned));
    }
    write(results);
  }
}
