package dev.ordeal.cli.commands;

import dev.ordeal.cli.options.ChosenEnvironment;
import dev.ordeal.cli.options.DrillOptions;
import dev.ordeal.cli.options.EnvironmentOptions;
import dev.ordeal.cli.options.InputErrors;
import dev.ordeal.cli.options.LibraryNames;
import dev.ordeal.cli.options.ResultFiles;
import dev.ordeal.cli.options.RunsOption;
import dev.ordeal.cli.options.Seeds;
import dev.ordeal.cli.options.TrialOptions;
import dev.ordeal.cli.output.ProgressLines;
import dev.ordeal.cli.output.RunText;
import dev.ordeal.cli.output.RunsPrinter;
import dev.ordeal.cli.output.VerdictPrinter;
import dev.ordeal.cli.results.RunResult;
import dev.ordeal.cli.results.VerdictJson;
import dev.ordeal.containers.compose.CopyRequirements;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.host.EnvironmentHost;
import dev.ordeal.host.EnvironmentIntroduction;
import dev.ordeal.host.control.ControlServer;
import dev.ordeal.host.control.ControlSocketFolder;
import dev.ordeal.language.Scenario;
import dev.ordeal.promises.Capability;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.terminal.SignalHandler;
import dev.ordeal.terminal.Terminal;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.trials.FinishedTrial;
import dev.ordeal.trials.JavaErrors;
import dev.ordeal.trials.Reuse;
import dev.ordeal.trials.ShellCommand;
import dev.ordeal.trials.Simulation;
import dev.ordeal.trials.Trial;
import dev.ordeal.trials.TrialSeries;
import dev.ordeal.trials.TrialSet;
import dev.ordeal.world.World;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs scenarios, in containers or in simulation, and judges them. */
@Command(
    name = "run",
    description = {
      "Runs a scenario and prints a verdict on each of its promises.",
      "With several scenarios, those that the environment does not support are skipped with a note."
    })
public final class RunCommand extends Subcommand {
  @Parameters(
      index = "0",
      paramLabel = "FILE",
      description = "Scenario file, or a name from `ordeal list`.")
  private Path file = Path.of("");

  @Parameters(
      index = "1..*",
      paramLabel = "FILE",
      description = "Further scenarios, run one after another.")
  private List<Path> more = List.of();

  @Mixin private EnvironmentOptions environmentOptions = new EnvironmentOptions();

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Seed for all random choices (default: random).")
  private @Nullable Long seed;

  @Mixin private RunsOption runs = new RunsOption();

  @Option(
      names = "--keep",
      description = "Keeps the environment up after the verdict, until Ctrl-C or `ordeal down`.")
  private boolean keep;

  @Mixin private DrillOptions.Recorded drill = new DrillOptions.Recorded();
  @Mixin private ResultFiles resultFiles = new ResultFiles();

  @Override
  boolean startsContainers() {
    return environmentOptions.usesContainers();
  }

  @Override
  ExitCode run() throws IOException {
    return more.isEmpty() ? runOne() : runAll();
  }

  /** One run of each scenario, on one environment where they need the same. */
  private ExitCode runAll() throws IOException {
    List<Path> files = new ArrayList<>(List.of(file));
    files.addAll(more);
    long chosenSeed = Seeds.orRandom(seed);
    TrialOptions options = TrialOptions.oneOfEach(files, environmentOptions, chosenSeed, runs);
    List<TrialSet> sets = options.sets(List.of(), errors);
    if (keep) {
      errors.add(
          "--keep cannot be used with several scenarios; omit it, or run only one in containers");
    }
    errors.addAll(resultFiles.problems());
    requireValidInput();
    PrintWriter textOut = resultFiles.textOut(spec.commandLine());
    var order = TrialOrder.interleaved(sets, chosenSeed, 1, 1);
    Path folder = options.folder("run", chosenSeed);
    try (var session =
        new DrillSession(drill, environmentOptions.environment(), sets, 1, folder, textOut)) {
      List<FinishedTrial> all = order.run(chosenSeed, folder, options, session.drill(), textOut);
      new RunsPrinter(textOut).print(all, options.skipped().size(), folder);
      resultFiles.write(all, options.skipped(), sets.size(), spec.commandLine());
      return order.exitCode(all, options.skipped(), session.drill());
    }
  }

  private ExitCode runOne() throws IOException {
    file = LibraryNames.file(file);
    boolean simulated = environmentOptions.isSimulated(errors);
    var problems = new Problems();
    Optional<ChosenEnvironment> chosen = environmentOptions.chosenEnvironment(problems);
    Optional<Scenario> read =
        problems.isEmpty() ? LibraryNames.read(file, chosen, problems) : Optional.empty();
    Optional<Scenario> scenario =
        read.flatMap(found -> environmentOptions.appliedTo(found, problems))
            .filter(found -> Simulation.suitsWorld(found, simulated, problems));
    if (simulated && keep) {
      errors.add("--keep is not supported in simulation; omit it, or use --world containers");
    }
    runs.check(errors);
    errors.addAll(resultFiles.problems());
    if (scenario.isPresent() && !simulated && errors.isEmpty() && problems.isEmpty()) {
      CopyRequirements.check(List.of(scenario.get().plan()), problems);
    }
    InputErrors.addAll(problems, errors);
    if (scenario.isEmpty() || !errors.isEmpty()) {
      throw invalidInput();
    }
    if (scenario.get().plan().offers(Capability.RUNNING_CLUSTER) || drill.confirmed().isPresent()) {
      return runAll();
    }
    long chosenSeed = Seeds.orRandom(seed);
    Path folder = runs.newFolder(LibraryNames.baseName(file), chosenSeed);
    PrintWriter textOut = resultFiles.textOut(spec.commandLine());
    var runText = new RunText(read.orElseThrow(), scenario.get(), environmentOptions.world());
    runText.beginning(chosenSeed, folder).forEach(textOut::println);
    TerminalText.notes(problems).forEach(textOut::println);
    textOut.flush();
    var set = TrialSet.asWritten(file, scenario.get(), simulated);
    var series = new TrialSeries(folder, chosenSeed, Reuse.NOTHING);
    var progress =
        new ProgressLines(textOut, !simulated && Terminal.canClearLines(), scenario.get().steps());
    Supplier<ExitCode> trial =
        () -> {
          Trial.Result result = series.run(set, chosenSeed, folder, List.of(progress));
          progress.end();
          return print(result, runText, chosenSeed, textOut);
        };
    return simulated ? trial.get() : runInContainers(series, trial, chosenSeed, textOut);
  }

  private ExitCode print(
      Trial.Result result, RunText runText, long chosenSeed, PrintWriter textOut) {
    if (resultFiles.isJson()) {
      out()
          .println(
              VerdictJson.of(RunResult.of(result), result.judgement(), result.evidence().run()));
    } else {
      new VerdictPrinter(textOut, Terminal.ansi())
          .print(result.judgement(), result.evidence(), result.safety());
    }
    String repeatCommand =
        ShellCommand.ofRun(
            file,
            environmentOptions.environment(),
            environmentOptions.agent(),
            environmentOptions.store(),
            environmentOptions.world().equals(Simulation.WORLD),
            chosenSeed);
    runText
        .end(result.judgement(), result.safety(), result.folder(), repeatCommand)
        .forEach(textOut::println);
    textOut.flush();
    resultFiles.write(List.of(RunResult.of(result)), List.of());
    return ExitCode.of(result.judgement().outcome());
  }

  private ExitCode runInContainers(
      TrialSeries series, Supplier<ExitCode> trial, long chosenSeed, PrintWriter textOut) {
    World world = JavaErrors.ofThisProcess().world(chosenSeed);
    var host =
        new EnvironmentHost(
            world, textOut, Optional.empty(), name -> ContainerEngine.connect().labelled(name));
    Runnable interrupt =
        () -> {
          series.interrupt();
          host.requestEnd();
        };
    try (var _ = SignalHandler.install(interrupt, series::close);
        series) {
      ExitCode code = trial.get();
      if (keep && !host.isEndRequested()) {
        series.environment().ifPresent(environment -> keepRunning(host, environment));
      }
      return code;
    }
  }

  private static void keepRunning(EnvironmentHost host, Environment environment) {
    try (var controlServer =
        ControlServer.open(ControlSocketFolder.userDefault(), environment.plan().name(), host)) {
      String beginning =
          "\n"
              + controlServer.name()
              + " stays up, with all faults healed and the workload stopped.";
      host.hold(
          environment, EnvironmentIntroduction.of(beginning, controlServer.name(), environment));
    } finally {
      host.markEnded();
    }
  }
}
