package dev.ordeal.cli.commands;

import dev.ordeal.cli.options.ChosenEnvironment;
import dev.ordeal.cli.options.InputErrors;
import dev.ordeal.cli.options.RunsOption;
import dev.ordeal.cli.options.Seeds;
import dev.ordeal.cli.output.SoakPrinter;
import dev.ordeal.explore.BusySchedules;
import dev.ordeal.explore.Exploration;
import dev.ordeal.language.Scenario;
import dev.ordeal.promises.Capability;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.terminal.SignalHandler;
import dev.ordeal.trials.AgentChoice;
import dev.ordeal.trials.Reuse;
import dev.ordeal.trials.Soak;
import dev.ordeal.trials.TrialSeries;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Quantity;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs random schedules one after another in one environment that is never reset. */
@Command(
    name = "soak",
    description = {
      "Runs random fault schedules in one environment, without a reset.",
      "Runs in containers and stops at the first broken promise. After each round all replicas"
          + " must stream again. At the end, reports whether the agents leak resources."
    })
public final class SoakCommand extends Subcommand {
  @Option(
      names = ChosenEnvironment.OPTION,
      paramLabel = "ENVIRONMENT",
      description =
          "Environment file, or a name from topology/environments (default: ${DEFAULT-VALUE}).")
  private String environment = "three-nodes";

  @Option(
      names = "--time",
      paramLabel = "TIME",
      description = "Time limit; no new round starts after it (default: ${DEFAULT-VALUE}).")
  private String time = "2h";

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description = "Maximum number of rounds (default: unlimited).")
  private int rounds = Integer.MAX_VALUE;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "First random seed; each further run adds 1 (default: random).")
  private @Nullable Long seed;

  @Mixin private RunsOption runs = new RunsOption();

  @Option(names = "--keep-going", description = "Continues after a broken promise.")
  private boolean keepGoing;

  @Option(
      names = "--busy",
      description = "Adds block storage, data, background work and integrity checks.")
  private boolean busy;

  @Option(
      names = AgentChoice.OPTION,
      paramLabel = "AGENT",
      description = "With --busy: reference or patroni, optionally with times, as for `run`.")
  private @Nullable String agent;

  @Override
  ExitCode run() {
    var problems = new Problems();
    Optional<ChosenEnvironment> chosen = ChosenEnvironment.read(environment, problems);
    InputErrors.addAll(problems, errors);
    if (chosen.filter(found -> !found.plan().offers(Capability.RECYCLING)).isPresent()) {
      errors.add(
          ChosenEnvironment.OPTION
              + ": `soak` does not support Compose environments; use `ordeal trials` instead");
    }
    Optional<Duration> limit = Quantity.duration(time);
    if (limit.isEmpty()) {
      errors.add(InputErrors.invalidTime("--time", time));
    }
    runs.check(errors);
    InputErrors.checkPositive("--rounds", rounds, errors);
    if (agent != null && !busy) {
      errors.add(AgentChoice.OPTION + ": `soak` takes an agent only with --busy; add that option");
    }
    if (busy && chosen.filter(found -> !found.plan().offers(Capability.REPLICA)).isPresent()) {
      errors.add("--busy: the environment has no replica; use one with several nodes");
    }
    requireValidInput();
    String name = chosen.orElseThrow().reference().value();
    LongFunction<Scenario> scenarios =
        busy
            ? busySchedules(name)::scenario
            : each -> Exploration.randomScenario(List.of(name), each);
    long first = Seeds.orRandom(seed);
    Path folder = runs.newFolder("soak", first);
    PrintWriter out = out();
    out.println("environment: " + environment + ", first seed: " + first + ", folder: " + folder);
    out.flush();
    var printer = new SoakPrinter(out);
    var soak = new Soak(scenarios, first, limit.orElseThrow(), rounds, keepGoing, folder);
    var series = new TrialSeries(folder, first, Reuse.EVERYTHING);
    try (var _ = SignalHandler.install(series::interrupt, series::close);
        series) {
      return printer.print(soak.run(series, printer::line, out::println));
    }
  }

  private BusySchedules busySchedules(String name) {
    var own = new BusySchedules(name, Optional.empty());
    if (agent == null) {
      return own;
    }
    var problems = new Problems();
    Optional<Scenario> sample = AgentChoice.under(Optional.of(agent), own.scenario(0), problems);
    InputErrors.addAll(problems, errors);
    requireValidInput();
    return new BusySchedules(name, sample.map(scenario -> scenario.plan().agent()));
  }
}
