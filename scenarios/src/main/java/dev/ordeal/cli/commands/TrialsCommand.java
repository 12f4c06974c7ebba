package dev.ordeal.cli.commands;

import dev.ordeal.cli.options.InputErrors;
import dev.ordeal.cli.options.TrialOptions;
import dev.ordeal.cli.options.TrialResultFiles;
import dev.ordeal.cli.output.TrialsPrinter;
import dev.ordeal.trials.FinishedTrial;
import dev.ordeal.trials.TrialSet;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Spec;

/** Plays scenarios many times and prints the spread of the measured times. */
@Command(
    name = "trials",
    mixinStandardHelpOptions = true,
    description = {
      "Runs scenarios many times and prints the spread of each time.",
      "Before its first step, each trial waits a random time of up to one ttl."
    })
public final class TrialsCommand implements Callable<Integer> {
  @Mixin private TrialOptions options = new TrialOptions();

  @Mixin private TrialResultFiles resultFiles = new TrialResultFiles();

  @Spec private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() {
    List<String> errors = new ArrayList<>();
    List<TrialSet> sets = options.sets(List.of(), errors);
    errors.addAll(resultFiles.problems());
    if (!errors.isEmpty()) {
      return InputErrors.report(spec.commandLine(), errors);
    }
    long first = options.firstSeed();
    PrintWriter out = resultFiles.textOut(spec.commandLine());
    options.notes().forEach(out::println);
    var order = TrialOrder.interleaved(sets, first, options.count(), options.count());
    List<FinishedTrial> all =
        order.play(first, options.folder("trials", first), options.isSameCluster(), out);
    new TrialsPrinter(out).print(all);
    resultFiles.write(all, order.stops().size(), spec.commandLine());
    return order.exitCode(all).number();
  }
}
