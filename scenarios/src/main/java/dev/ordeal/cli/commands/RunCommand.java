package dev.ordeal.cli.commands;

import dev.ordeal.cli.options.ChosenEnvironment;
import dev.ordeal.cli.options.EnvironmentOptions;
import dev.ordeal.cli.options.InputErrors;
import dev.ordeal.cli.options.LibraryNames;
import dev.ordeal.cli.options.OutputFolder;
import dev.ordeal.cli.options.ResultFiles;
import dev.ordeal.cli.options.Seeds;
import dev.ordeal.cli.options.TrialOptions;
import dev.ordeal.cli.output.ProgressLines;
import dev.ordeal.cli.output.RunText;
import dev.ordeal.cli.output.RunsPrinter;
import dev.ordeal.cli.output.VerdictPrinter;
import dev.ordeal.cli.results.RunResult;
import dev.ordeal.cli.results.TrialResults;
import dev.ordeal.cli.results.VerdictJson;
import dev.ordeal.containers.compose.CopyRequirements;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.environment.Environment;
import dev.ordeal.host.EnvironmentHost;
import dev.ordeal.host.EnvironmentIntroduction;
import dev.ordeal.host.control.ControlServer;
import dev.ordeal.host.control.ControlSocketFolder;
import dev.ordeal.language.Scenario;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.terminal.SignalHandler;
import dev.ordeal.terminal.Terminal;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.trials.AgentChoice;
import dev.ordeal.trials.EnvironmentPool;
import dev.ordeal.trials.FinishedTrial;
import dev.ordeal.trials.FolderName;
import dev.ordeal.trials.JavaErrors;
import dev.ordeal.trials.ShellCommand;
import dev.ordeal.trials.Simulation;
import dev.ordeal.trials.Trial;
import dev.ordeal.trials.TrialSet;
import dev.ordeal.world.World;
import dev.ordeal.yaml.Problems;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Plays scenarios, in containers or in simulation, and judges them. */
@Command(
    name = "run",
    mixinStandardHelpOptions = true,
    description = {
      "Runs a scenario and prints a verdict on each of its promises.",
      "Of several, it skips those that the environment cannot play, and says why."
    })
public final class RunCommand implements Callable<Integer> {
  @Parameters(
      index = "0",
      paramLabel = "FILE",
      description = "Scenario file, or a name from `ordeal list`.")
  private Path file = Path.of("");

  @Parameters(
      index = "1..*",
      paramLabel = "FILE",
      description = "More of them, played one after the other.")
  private List<Path> more = List.of();

  @Mixin private EnvironmentOptions environmentOptions = new EnvironmentOptions();

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Seed of all random choices (default: random).")
  private @Nullable Long seed;

  @Option(
      names = "--runs",
      paramLabel = "FOLDER",
      description = "Folder for the evidence (default: ${DEFAULT-VALUE}).")
  private Path runs = Path.of("runs");

  @Option(
      names = "--keep",
      description = "Keeps the environment up after the verdict, until Ctrl-C or `ordeal down`.")
  private boolean keep;

  @Option(names = "--json", description = "Prints the verdicts as JSON instead of a table.")
  private boolean json;

  @Mixin private ResultFiles resultFiles = new ResultFiles();

  @Spec private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() {
    return more.isEmpty() ? playOne() : playAll();
  }

  /** One run of each scenario, on one environment where they need the same. */
  private int playAll() {
    List<Path> files = new ArrayList<>(List.of(file));
    files.addAll(more);
    long chosenSeed = seed == null ? Seeds.random() : seed;
    TrialOptions options =
        TrialOptions.oneOfEach(
            files,
            environmentOptions.environment(),
            environmentOptions.agent(),
            environmentOptions.world(),
            chosenSeed,
            runs);
    List<String> errors = new ArrayList<>();
    List<TrialSet> sets = options.sets(List.of(), errors);
    if (keep) {
      errors.add("--keep: it keeps the environment of one scenario, not of " + files.size());
    }
    errors.addAll(resultFiles.problems());
    if (!errors.isEmpty()) {
      return InputErrors.report(spec.commandLine(), errors);
    }
    PrintWriter textOut = json ? spec.commandLine().getErr() : spec.commandLine().getOut();
    options.notes().forEach(textOut::println);
    var order = TrialOrder.interleaved(sets, chosenSeed, 1, 1);
    Path folder = options.folder("run", chosenSeed);
    List<FinishedTrial> all = order.play(chosenSeed, folder, false, textOut);
    new RunsPrinter(textOut).print(all, options.skipped(), folder);
    List<RunResult> results = all.stream().map(RunResult::of).toList();
    if (json) {
      spec.commandLine().getOut().println(TrialResults.json(results, sets.size()));
    }
    resultFiles.write(results);
    return order.exitCode(all).number();
  }

  private int playOne() {
    file = LibraryNames.file(file);
    List<String> errors = new ArrayList<>();
    boolean simulated = environmentOptions.isSimulated(errors);
    var problems = new Problems();
    Optional<ChosenEnvironment> chosen = environmentOptions.chosenEnvironment(problems);
    Optional<Scenario> read =
        problems.isEmpty() ? LibraryNames.read(file, chosen, problems) : Optional.empty();
    Optional<Scenario> scenario =
        read.flatMap(found -> AgentChoice.under(environmentOptions.agent(), found, problems))
            .filter(found -> !simulated || Simulation.takes(found, problems));
    if (simulated && keep) {
      errors.add("--keep: a simulated environment cannot be kept; --world containers");
    }
    OutputFolder.problem("--runs", runs).ifPresent(errors::add);
    errors.addAll(resultFiles.problems());
    if (scenario.isPresent() && !simulated && errors.isEmpty() && problems.isEmpty()) {
      CopyRequirements.check(List.of(scenario.get().plan()), problems);
    }
    problems.inOrder().stream().map(TrialOptions::line).forEach(errors::add);
    if (scenario.isEmpty() || !errors.isEmpty()) {
      return InputErrors.report(spec.commandLine(), errors);
    }
    long chosenSeed = seed == null ? Seeds.random() : seed;
    World real = JavaErrors.ofThisProcess().world(chosenSeed);
    Path folder = runs.resolve(FolderName.of(real.wallClock(), name() + "-" + chosenSeed));
    PrintWriter textOut = json ? spec.commandLine().getErr() : spec.commandLine().getOut();
    var runText = new RunText(read.orElseThrow(), scenario.get(), environmentOptions.world());
    runText.beginning(chosenSeed, folder).forEach(textOut::println);
    TerminalText.notes(problems).forEach(textOut::println);
    textOut.flush();
    Function<Trial.Result, Integer> printResult =
        result -> print(result, runText, chosenSeed, textOut);
    return simulated
        ? simulate(scenario.get(), chosenSeed, folder, textOut, printResult)
        : play(scenario.get(), chosenSeed, real, folder, textOut, printResult);
  }

  private int simulate(
      Scenario scenario,
      long chosenSeed,
      Path folder,
      PrintWriter textOut,
      Function<Trial.Result, Integer> printResult) {
    var progress = new ProgressLines(textOut, false, scenario.steps());
    return printResult.apply(Simulation.run(scenario, file, chosenSeed, folder, List.of(progress)));
  }

  private int print(Trial.Result result, RunText runText, long chosenSeed, PrintWriter textOut) {
    if (json) {
      spec.commandLine()
          .getOut()
          .println(
              VerdictJson.of(RunResult.of(result), result.judgement(), result.evidence().run()));
    } else {
      new VerdictPrinter(textOut, Terminal.ansi()).print(result.judgement(), result.evidence());
    }
    String again =
        ShellCommand.ofRun(
            file,
            environmentOptions.environment(),
            environmentOptions.agent(),
            environmentOptions.world().equals(Simulation.WORLD),
            chosenSeed);
    runText.end(result.judgement(), result.folder(), again).forEach(textOut::println);
    textOut.flush();
    resultFiles.write(List.of(RunResult.of(result)));
    return ExitCode.of(result.judgement().outcome()).number();
  }

  private int play(
      Scenario scenario,
      long chosenSeed,
      World world,
      Path folder,
      PrintWriter textOut,
      Function<Trial.Result, Integer> printResult) {
    var progress = new ProgressLines(textOut, Terminal.canClearLines(), scenario.steps());
    var pool = new EnvironmentPool(world);
    EnvironmentPool.Lease lease = pool.lease(scenario.plan());
    var trial =
        new Trial(
            scenario, file, chosenSeed, world, lease.environment(), folder, List.of(progress));
    var host =
        new EnvironmentHost(
            world, textOut, Optional.empty(), name -> ContainerEngine.connect().labelled(name));
    Runnable interrupt =
        () -> {
          trial.interrupt("interrupted");
          host.requestEnd();
        };
    try (var _ = SignalHandler.install(interrupt, pool::close);
        pool) {
      Trial.Result result = trial.run(lease.preparation());
      progress.end();
      int code = printResult.apply(result);
      if (keep && !host.isEndRequested()) {
        keepRunning(host, lease.environment());
      }
      return code;
    }
  }

  private static void keepRunning(EnvironmentHost host, Environment environment) {
    try (var controlServer =
        ControlServer.open(ControlSocketFolder.userDefault(), environment.plan().name(), host)) {
      String beginning = "\n" + controlServer.name() + " stays up, without faults and load.";
      host.hold(
          environment, EnvironmentIntroduction.of(beginning, controlServer.name(), environment));
    } finally {
      host.markEnded();
    }
  }

  private String name() {
    return String.valueOf(file.getFileName()).replaceFirst("\\.ya?ml$", "");
  }
}
