package dev.ordeal.cli.commands;

import dev.ordeal.cli.options.InputErrors;
import dev.ordeal.cli.options.OutputFolder;
import dev.ordeal.cli.options.ShippedEnvironments;
import dev.ordeal.cli.output.ExplorationPrinter;
import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.explore.Exploration;
import dev.ordeal.terminal.SignalHandler;
import dev.ordeal.yaml.Quantity;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Plays random fault schedules in simulation until one breaks a promise. */
@Command(
    name = "explore",
    mixinStandardHelpOptions = true,
    description = {
      "Runs random fault schedules in simulation until a promise breaks.",
      "Shortens that schedule and writes it as a scenario file. An exploration that the folder"
          + " already has is continued."
    })
public final class ExploreCommand implements Callable<Integer> {
  private static final Pattern SHARD = Pattern.compile("(\\d{1,4})/(\\d{1,4})");
  private static final int SHRINKING_PLAYS = 400;

  @Option(
      names = "--environment",
      split = ",",
      paramLabel = "ENVIRONMENT,...",
      hideParamSyntax = true,
      description = "Environments of the schedules (default: all shipped).")
  private List<String> environments = EnvironmentLibrary.shippedNames();

  @Option(
      names = "--runs",
      paramLabel = "N",
      description =
          "Maximum number of schedules (default: ${DEFAULT-VALUE}, or unlimited with --time).")
  private long runs = 1000;

  @Option(names = "--time", paramLabel = "TIME", description = "Time limit, such as 10m.")
  private @Nullable String time;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "First seed, then counted up (default: ${DEFAULT-VALUE}).")
  private long seed = 1;

  @Option(
      names = "--folder",
      paramLabel = "FOLDER",
      description = "Folder of the exploration (default: ${DEFAULT-VALUE}).")
  private Path folder = Path.of("runs", "exploration");

  @Option(
      names = "--shard",
      paramLabel = "I/N",
      description = "Runs part I of N of the schedules; `ordeal merge` combines the folders.")
  private String shard = "1/1";

  @Option(
      names = "--jobs",
      paramLabel = "N",
      description = "Schedules run in parallel (default: one per processor).")
  private int jobs = Runtime.getRuntime().availableProcessors();

  @Option(names = "--keep-going", description = "Continues after a broken promise.")
  private boolean keepGoing;

  @Spec private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() {
    List<String> errors = new ArrayList<>();
    Optional<Exploration.Settings> settings = settings(errors);
    if (settings.isEmpty() || !errors.isEmpty()) {
      return InputErrors.report(spec.commandLine(), errors);
    }
    PrintWriter out = spec.commandLine().getOut();
    var printer = new ExplorationPrinter(out);
    var exploration = new Exploration(settings.get(), Set.of());
    out.println("first seed: " + seed + ", folder: " + folder);
    try (var _ = SignalHandler.install(exploration::interrupt, () -> {})) {
      return printer.print(exploration.explore(printer::line)).number();
    }
  }

  private Optional<Exploration.Settings> settings(List<String> errors) {
    errors.addAll(ShippedEnvironments.problems(environments));
    Optional<Duration> limit = Optional.ofNullable(time).flatMap(Quantity::duration);
    if (time != null && limit.isEmpty()) {
      errors.add("--time: `" + time + "` is not a duration; such as 90s or 10m");
    }
    OutputFolder.problem("--folder", folder).ifPresent(errors::add);
    if (runs < 1 || jobs < 1) {
      errors.add("--runs, --jobs: expected positive numbers");
    }
    Matcher parts = SHARD.matcher(shard);
    if (!parts.matches()
        || Integer.parseInt(parts.group(1)) < 1
        || Integer.parseInt(parts.group(1)) > Integer.parseInt(parts.group(2))) {
      errors.add("--shard: `" + shard + "` is not a shard; such as 1/4, 2/4, 3/4 and 4/4");
      return Optional.empty();
    }
    return Optional.of(
        new Exploration.Settings(
            environments,
            seed,
            limit.isPresent() && !spec.commandLine().getParseResult().hasMatchedOption("--runs")
                ? Long.MAX_VALUE
                : runs,
            limit,
            Integer.parseInt(parts.group(1)),
            Integer.parseInt(parts.group(2)),
            jobs,
            keepGoing,
            SHRINKING_PLAYS,
            folder));
  }
}
