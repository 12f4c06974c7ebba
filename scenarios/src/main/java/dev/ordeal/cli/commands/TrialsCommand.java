package dev.ordeal.cli.commands;

import dev.ordeal.cli.options.DrillOptions;
import dev.ordeal.cli.options.ResultFiles;
import dev.ordeal.cli.options.TrialOptions;
import dev.ordeal.cli.output.TrialsPrinter;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.trials.FinishedTrial;
import dev.ordeal.trials.TrialSet;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Runs scenarios many times and prints the spread of the measured times. */
@Command(
    name = "trials",
    description = {
      "Runs scenarios many times and prints the minimum, median and maximum of each measured time.",
      "Before its first step, each trial waits a random time, to hit any part of a lease."
    })
public final class TrialsCommand extends Subcommand {
  @Mixin private TrialOptions options = new TrialOptions();

  @Mixin private DrillOptions.Recorded drill = new DrillOptions.Recorded();
  @Mixin private ResultFiles resultFiles = new ResultFiles();

  @Override
  boolean startsContainers() {
    return options.usesContainers();
  }

  @Override
  ExitCode run() throws IOException {
    List<TrialSet> sets = options.sets(List.of(), errors);
    errors.addAll(resultFiles.problems());
    requireValidInput();
    long first = options.firstSeed();
    PrintWriter out = resultFiles.textOut(spec.commandLine());
    var order = TrialOrder.interleaved(sets, first, options.count(), options.count());
    Path folder = options.folder("trials", first);
    try (var session =
        new DrillSession(
            drill, sets.getFirst().environment(), sets, options.count(), folder, out)) {
      List<FinishedTrial> all = order.run(first, folder, options, session.drill(), out);
      new TrialsPrinter(out).print(all, folder);
      resultFiles.write(all, options.skipped(), order.trials().size(), spec.commandLine());
      return order.exitCode(all, options.skipped(), session.drill());
    }
  }
}
