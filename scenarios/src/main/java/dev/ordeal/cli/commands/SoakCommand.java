package dev.ordeal.cli.commands;

import dev.ordeal.cli.options.ChosenEnvironment;
import dev.ordeal.cli.options.InputErrors;
import dev.ordeal.cli.options.OutputFolder;
import dev.ordeal.cli.options.Seeds;
import dev.ordeal.cli.options.TrialOptions;
import dev.ordeal.cli.output.SoakPrinter;
import dev.ordeal.explore.Exploration;
import dev.ordeal.terminal.SignalHandler;
import dev.ordeal.trials.FolderName;
import dev.ordeal.trials.Soak;
import dev.ordeal.trials.SoakRound;
import dev.ordeal.world.RealWorld;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Quantity;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Plays random schedules one after another in one environment that is never reset. */
@Command(
    name = "soak",
    mixinStandardHelpOptions = true,
    description = {
      "Runs random fault schedules in one environment, without a reset.",
      "Runs in containers and stops at the first broken promise. After each round all replicas must"
          + " stream again. The end shows whether agents leak resources."
    })
public final class SoakCommand implements Callable<Integer> {
  @Option(
      names = ChosenEnvironment.OPTION,
      paramLabel = "ENVIRONMENT",
      description =
          "Environment file, or a name from topology/environments (default: ${DEFAULT-VALUE}).")
  private String environment = "three-nodes";

  @Option(
      names = "--time",
      paramLabel = "TIME",
      description = "No round begins after this time (default: ${DEFAULT-VALUE}).")
  private String time = "2h";

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description = "Maximum number of rounds (default: unlimited).")
  private int rounds = Integer.MAX_VALUE;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "First seed, then counted up (default: random).")
  private @Nullable Long seed;

  @Option(
      names = "--runs",
      paramLabel = "FOLDER",
      description = "Folder for the evidence (default: ${DEFAULT-VALUE}).")
  private Path runs = Path.of("runs");

  @Option(names = "--keep-going", description = "Continues after a broken promise.")
  private boolean keepGoing;

  @Spec private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() {
    List<String> errors = new ArrayList<>();
    var problems = new Problems();
    Optional<ChosenEnvironment> chosen = ChosenEnvironment.read(environment, problems);
    problems.inOrder().stream().map(TrialOptions::line).forEach(errors::add);
    if (chosen.filter(found -> found.plan().compose().isPresent()).isPresent()) {
      errors.add(
          ChosenEnvironment.OPTION
              + ": drawn schedules have faults that the copy of a compose file lacks; `trials`"
              + " plays scenarios on it");
    }
    Optional<Duration> limit = Quantity.duration(time);
    if (limit.isEmpty()) {
      errors.add("--time: `" + time + "` is not a duration; such as 90s or 10m");
    }
    OutputFolder.problem("--runs", runs).ifPresent(errors::add);
    if (rounds < 1) {
      errors.add("--rounds: expected a positive number, not `" + rounds + "`");
    }
    if (!errors.isEmpty()) {
      return InputErrors.report(spec.commandLine(), errors);
    }
    long first = seed == null ? Seeds.random() : seed;
    Path folder = runs.resolve(FolderName.of(RealWorld.of(first).wallClock(), "soak-" + first));
    PrintWriter out = spec.commandLine().getOut();
    out.println("environment: " + environment + ", first seed: " + first + ", folder: " + folder);
    out.flush();
    var printer = new SoakPrinter(out);
    List<String> environments = List.of(chosen.orElseThrow().reference().value());
    var soak =
        new Soak(
            new Soak.Settings(
                each -> Exploration.randomScenario(environments, each),
                first,
                limit.orElseThrow(),
                rounds,
                keepGoing,
                folder));
    try (var _ = SignalHandler.install(soak::interrupt, soak::close);
        soak) {
      List<SoakRound> rounds = soak.run(printer::line);
      return printer.print(rounds).number();
    }
  }
}
