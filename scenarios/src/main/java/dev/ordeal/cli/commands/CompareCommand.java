package dev.ordeal.cli.commands;

import dev.ordeal.cli.options.InputErrors;
import dev.ordeal.cli.options.ResultFiles;
import dev.ordeal.cli.options.TrialOptions;
import dev.ordeal.cli.output.ComparisonPrinter;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.trials.FinishedTrial;
import dev.ordeal.trials.TrialSet;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs the same scenarios under several agents in alternating blocks, and compares the results. */
@Command(
    name = "compare",
    description = {
      "Runs scenarios with several agents or stores and compares the measured times.",
      "The agents take turns and get the same seeds. The default agents are reference:minimum and"
          + " patroni:minimum."
    })
public final class CompareCommand extends Subcommand {
  private static final List<String> DEFAULT_AGENTS =
      List.of("reference:minimum", "patroni:minimum");

  @Mixin private TrialOptions options = new TrialOptions();

  @Option(
      names = "--block",
      paramLabel = "N",
      description = {
        "Consecutive trials per agent (default: ${DEFAULT-VALUE}). Small blocks even out changes"
            + " in the machine's load; large blocks save time."
      })
  private int block = 5;

  @Mixin private ResultFiles resultFiles = new ResultFiles();

  @Override
  boolean startsContainers() {
    return options.usesContainers();
  }

  @Override
  ExitCode run() {
    List<TrialSet> sets = options.sets(DEFAULT_AGENTS, errors);
    InputErrors.checkPositive("--block", block, errors);
    errors.addAll(resultFiles.problems());
    requireValidInput();
    long first = options.firstSeed();
    PrintWriter out = resultFiles.textOut(spec.commandLine());
    var order = TrialOrder.interleaved(sets, first, options.count(), block);
    Path folder = options.folder("compare", first);
    List<FinishedTrial> all = order.run(first, folder, options, Optional.empty(), out);
    new ComparisonPrinter(out).print(all, folder);
    resultFiles.write(all, options.skipped(), order.trials().size(), spec.commandLine());
    return order.exitCode(all, options.skipped(), Optional.empty());
  }
}
