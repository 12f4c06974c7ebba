package dev.ordeal.cli.commands;

import dev.ordeal.cli.options.InputErrors;
import dev.ordeal.cli.options.TrialOptions;
import dev.ordeal.cli.options.TrialResultFiles;
import dev.ordeal.cli.output.ComparisonPrinter;
import dev.ordeal.trials.FinishedTrial;
import dev.ordeal.trials.TrialSet;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Plays the same scenarios under several agents in alternating blocks, and compares the results.
 */
@Command(
    name = "compare",
    mixinStandardHelpOptions = true,
    description = {
      "Runs scenarios under several agents and compares their times.",
      "The agents take turns and get the same seeds. Without --agent they are reference:minimum and"
          + " patroni:minimum."
    })
public final class CompareCommand implements Callable<Integer> {
  private static final List<String> DEFAULT_AGENTS =
      List.of("reference:minimum", "patroni:minimum");

  @Mixin private TrialOptions options = new TrialOptions();

  @Option(
      names = "--block",
      paramLabel = "N",
      description = {
        "Trials in a row under one agent (default: ${DEFAULT-VALUE}). Small blocks even out the"
            + " machine's changing load, large ones save time."
      })
  private int block = 5;

  @Mixin private TrialResultFiles resultFiles = new TrialResultFiles();

  @Spec private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() {
    List<String> errors = new ArrayList<>();
    List<TrialSet> sets = options.sets(DEFAULT_AGENTS, errors);
    if (block < 1) {
      errors.add("--block: expected a positive number, not `" + block + "`");
    }
    errors.addAll(resultFiles.problems());
    if (!errors.isEmpty()) {
      return InputErrors.report(spec.commandLine(), errors);
    }
    long first = options.firstSeed();
    PrintWriter out = resultFiles.textOut(spec.commandLine());
    options.notes().forEach(out::println);
    var order = TrialOrder.interleaved(sets, first, options.count(), block);
    List<FinishedTrial> all =
        order.play(first, options.folder("compare", first), options.isSameCluster(), out);
    new ComparisonPrinter(out).print(all);
    resultFiles.write(all, order.stops().size(), spec.commandLine());
    return order.exitCode(all).number();
  }
}
