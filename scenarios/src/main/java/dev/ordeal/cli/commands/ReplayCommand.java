package dev.ordeal.cli.commands;

import dev.ordeal.cli.options.InputErrors;
import dev.ordeal.cli.options.OutputFolder;
import dev.ordeal.cli.options.ShippedEnvironments;
import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.explore.Exploration;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Writes the schedule of a seed to a scenario file and plays it. */
@Command(
    name = "replay",
    mixinStandardHelpOptions = true,
    description = {
      "Runs the fault schedule that `ordeal explore` makes from a seed.",
      "Runs in simulation, and writes the schedule as a scenario file.",
      "To repeat a file of `explore`: `run FILE --world simulated --seed N`."
    })
public final class ReplayCommand implements Callable<Integer> {
  @Parameters(paramLabel = "SEED", description = "Seed of the schedule.")
  private long seed;

  @Option(
      names = "--environment",
      split = ",",
      paramLabel = "ENVIRONMENT,...",
      hideParamSyntax = true,
      description = "As given to `ordeal explore` (default: all shipped).")
  private List<String> environments = EnvironmentLibrary.shippedNames();

  @Option(
      names = "--runs",
      paramLabel = "FOLDER",
      description = "Folder for the evidence (default: ${DEFAULT-VALUE}).")
  private Path runs = Path.of("runs");

  @Spec private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() {
    List<String> errors = new ArrayList<>(ShippedEnvironments.problems(environments));
    OutputFolder.problem("--runs", runs).ifPresent(errors::add);
    if (!errors.isEmpty()) {
      return InputErrors.report(spec.commandLine(), errors);
    }
    Path file = Exploration.writeScenario(environments, seed, runs);
    CommandLine ordeal = spec.commandLine().getParent();
    return ordeal.execute(
        "run",
        file.toString(),
        "--world",
        "simulated",
        "--seed",
        Long.toString(seed),
        "--runs",
        runs.toString());
  }
}
