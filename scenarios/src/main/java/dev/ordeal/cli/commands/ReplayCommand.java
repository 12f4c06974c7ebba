package dev.ordeal.cli.commands;

import dev.ordeal.cli.options.ExploredEnvironments;
import dev.ordeal.cli.options.ExploredStore;
import dev.ordeal.cli.options.RunsOption;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.explore.Exploration;
import dev.ordeal.terminal.ExitCode;
import java.nio.file.Path;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Writes the schedule of a seed to a scenario file and runs it. */
@Command(
    name = "replay",
    description = {
      "Runs the fault schedule that `ordeal explore` generates from a seed.",
      "Runs in simulation, and writes the schedule as a scenario file.",
      "To repeat a scenario file written by `explore`, use `run FILE --world simulated --seed N`."
    })
public final class ReplayCommand extends Subcommand {
  @Parameters(paramLabel = "SEED", description = "Seed of the schedule.")
  private long seed;

  @Mixin private ExploredEnvironments environments = new ExploredEnvironments();

  @Mixin private ExploredStore store = new ExploredStore();
  @Mixin private GeneratorOption generator = new GeneratorOption();

  @Mixin private RunsOption runs = new RunsOption();

  @Override
  ExitCode run() {
    environments.check(errors);
    StoreKind kind = store.read(errors).orElse(StoreKind.DEFAULT);
    int version = generator.read(errors).orElse(Exploration.LATEST_GENERATOR);

    runs.check(errors);
    requireValidInput();
    Path file =
        Exploration.writeScenario(environments.names(version), kind, version, seed, runs.path());
    CommandLine ordeal = spec.commandLine().getParent();
    return ExitCode.of(
        ordeal.execute(
            "run",
            file.toString(),
            "--world",
            "simulated",
            "--seed",
            Long.toString(seed),
            "--runs",
            runs.path().toString()));
  }
}
