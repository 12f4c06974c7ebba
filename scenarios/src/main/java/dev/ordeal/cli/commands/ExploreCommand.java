package dev.ordeal.cli.commands;

import dev.ordeal.certify.Shard;
import dev.ordeal.cli.options.ExploredEnvironments;
import dev.ordeal.cli.options.ExploredStore;
import dev.ordeal.cli.options.InputErrors;
import dev.ordeal.cli.options.OutputFolder;
import dev.ordeal.cli.output.ExplorationPrinter;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.explore.Exploration;
import dev.ordeal.explore.ExplorationState;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.terminal.SignalHandler;
import dev.ordeal.trials.FolderLock;
import dev.ordeal.trials.StoreChoice;
import dev.ordeal.yaml.Quantity;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs random fault schedules in simulation until one breaks a promise. */
@Command(
    name = "explore",
    description = {
      "Runs random fault schedules in simulation until a promise breaks.",
      "Minimizes that schedule and writes it as a scenario file. If the folder already contains an"
          + " exploration, it is continued."
    })
public final class ExploreCommand extends Subcommand {
  private static final int SHRINKING_RUNS = 400;

  @Mixin private ExploredEnvironments environments = new ExploredEnvironments();

  @Mixin private ExploredStore store = new ExploredStore();
  @Mixin private GeneratorOption generator = new GeneratorOption();

  @Option(
      names = "--runs",
      paramLabel = "N",
      description =
          "Maximum number of schedules in this call (default: ${DEFAULT-VALUE}, or unlimited with"
              + " --time).")
  private long runs = 1000;

  @Option(names = "--time", paramLabel = "TIME", description = "Time limit, such as 10m.")
  private @Nullable String time;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "First random seed; each further schedule adds 1 (default: ${DEFAULT-VALUE}).")
  private long seed = 1;

  @Option(
      names = "--folder",
      paramLabel = "FOLDER",
      description =
          "Folder of the exploration (default: runs/exploration, or runs/exploration-STORE).")
  private @Nullable Path chosenFolder;

  @Option(
      names = "--shard",
      paramLabel = "I/N",
      description = "Runs part I of N of the schedules; `ordeal merge` combines the folders.")
  private @Nullable String shard;

  @Option(
      names = "--jobs",
      paramLabel = "N",
      description = "Schedules run in parallel (default: one per CPU).")
  private int jobs = Runtime.getRuntime().availableProcessors();

  @Option(names = "--keep-going", description = "Continues after a broken promise.")
  private boolean keepGoing;

  @Override
  ExitCode run() {
    Exploration.Settings settings = settings();
    try (var _ = FolderLock.of(settings.folder(), "--folder")) {
      return explore(settings);
    }
  }

  private ExitCode explore(Exploration.Settings settings) {
    PrintWriter out = out();
    var printer = new ExplorationPrinter(out);
    var exploration = new Exploration(settings, Set.of());
    ExplorationState before = exploration.before();
    out.println(
        (before.runs() == 0 ? "first seed: " : "continuing with seed ")
            + before.next()
            + ", folder: "
            + settings.folder());
    if (before.generatorVersion() < Exploration.LATEST_GENERATOR) {
      out.printf(
          "note: generator %d of %d; it lacks the faults and promises of later versions, such as"
              + " leader-when-possible%n",
          before.generatorVersion(), Exploration.LATEST_GENERATOR);
    }
    out.println("To run one schedule again: " + replayCommand(before));
    try (var _ = SignalHandler.install(exploration::interrupt, () -> {})) {
      return printer.print(exploration.explore(printer::line));
    }
  }

  private static String replayCommand(ExplorationState state) {
    int version = state.generatorVersion();
    boolean usesAll = state.environments().equals(Exploration.defaultEnvironments(version));
    return "ordeal replay SEED --generator "
        + version
        + state.store().map(kind -> " --store " + kind.product()).orElse("")
        + (usesAll ? "" : " --environment " + String.join(",", state.environments()));
  }

  private Exploration.Settings settings() {
    environments.check(errors);
    Optional<StoreKind> chosen = store.read(errors);
    StoreKind kind = chosen.orElse(StoreKind.DEFAULT);
    Path folder =
        chosenFolder == null
            ? Path.of("runs", Exploration.onStore("exploration", kind))
            : chosenFolder;
    chosen.ifPresent(_ -> checkSameStore(folder, kind));
    environments.chosen().ifPresent(names -> checkSameEnvironments(folder, names));
    int version = generatorFor(folder);

    Optional<Duration> limit = Optional.ofNullable(time).flatMap(Quantity::duration);
    if (time != null && limit.isEmpty()) {
      errors.add(InputErrors.invalidTime("--time", time));
    }
    OutputFolder.problem("--folder", folder).ifPresent(errors::add);
    InputErrors.checkPositive("--runs", runs, errors);
    InputErrors.checkPositive("--jobs", jobs, errors);
    Shard part = shardFor(folder);
    requireValidInput();
    return new Exploration.Settings(
        environments.names(version),
        kind,
        seed,
        limit.isPresent() && !spec.commandLine().getParseResult().hasMatchedOption("--runs")
            ? Long.MAX_VALUE
            : runs,
        limit,
        part.number(),
        part.of(),
        jobs,
        keepGoing,
        SHRINKING_RUNS,
        folder,
        version);
  }

  /** A shard continues as itself; with other seeds it would overlap the other shards. */
  private Shard shardFor(Path folder) {
    Optional<Shard> chosen =
        Optional.ofNullable(shard)
            .map(text ->
                Shard.read(text).orElseThrow(() -> invalidInput(InputErrors.invalidShard(text))));
    Optional<Shard> stored =
        ExplorationState.isIn(folder)
            ? Shard.read(ExplorationState.read(folder).shard())
            : Optional.empty();
    if (chosen.isPresent() && stored.isPresent() && !chosen.equals(stored)) {
      errors.add(
          "--shard: the exploration in %s is shard %s; omit --shard to continue it, or use another --folder"
              .formatted(folder, stored.get()));
    }
    return stored.or(() -> chosen).orElse(Shard.ALL);
  }

  /** An exploration continues with its own version. */
  private int generatorFor(Path folder) {
    Optional<Integer> chosen = generator.read(errors);
    if (!ExplorationState.isIn(folder)) {
      return chosen.orElse(Exploration.LATEST_GENERATOR);
    }
    int stored = ExplorationState.read(folder).generatorVersion();
    if (stored < Exploration.FIRST_GENERATOR || stored > Exploration.LATEST_GENERATOR) {
      errors.add(
          "the exploration in %s uses version %d of the generator, which this release lacks; use a newer release, or another --folder"
              .formatted(folder, stored));
    } else if (chosen.filter(other -> other != stored).isPresent()) {
      errors.add(
          "--generator: the exploration in %s uses version %d; omit --generator to continue it, or use another --folder"
              .formatted(folder, stored));
    }
    return stored;
  }

  private void checkSameEnvironments(Path folder, List<String> chosen) {
    List<String> stored =
        ExplorationState.isIn(folder) ? ExplorationState.read(folder).environments() : chosen;
    if (!stored.equals(chosen)) {
      errors.add(
          "--environment: the exploration in %s uses %s; omit --environment to continue it, or use another --folder"
              .formatted(folder, String.join(",", stored)));
    }
  }

  private void checkSameStore(Path folder, StoreKind chosen) {
    StoreKind stored =
        ExplorationState.isIn(folder) ? ExplorationState.read(folder).storeKind() : chosen;
    if (stored != chosen) {
      errors.add(
          "%s: the exploration in %s runs on %s; omit %1$s to continue it, or use another --folder"
              .formatted(StoreChoice.OPTION, folder, stored.title()));
    }
  }
}
