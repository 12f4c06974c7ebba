package dev.ordeal.explore;

import dev.ordeal.checks.Verdict;
import dev.ordeal.environment.plan.Capabilities;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.language.Applicability;
import dev.ordeal.language.ModelGap;
import dev.ordeal.language.Need;
import dev.ordeal.language.Scenario;
import dev.ordeal.promises.Capability;
import dev.ordeal.simulation.ports.Decorator;
import dev.ordeal.trials.ShellCommand;
import dev.ordeal.world.Moment;
import dev.ordeal.world.RealWorld;
import dev.ordeal.world.Task;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.TextFiles;
import dev.ordeal.world.World;
import dev.ordeal.yaml.Located;
import dev.ordeal.yaml.Problems;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs random schedules on all cores until one breaks a promise, a limit is reached, or the user
 * interrupts. One in a hundred is run twice: the same seed must give the same evidence.
 */
public final class Exploration {
  /** The version of the schedule generator that leaves the built-in environments as they are. */
  public static final int FIRST_GENERATOR = 1;

  /** The version that new explorations use. */
  public static final int LATEST_GENERATOR = 4;

  /** A seed selects by position, so a version of the generator keeps its list. */
  private static final List<String> FIRST_ENVIRONMENTS =
      List.of(
          "three-nodes",
          "three-nodes-synchronous",
          "three-nodes-quorum",
          "three-nodes-least-times",
          "three-nodes-failsafe",
          "three-nodes-check-timeline",
          "five-stores");

  private static final List<String> LATER_ENVIRONMENTS =
      Stream.concat(FIRST_ENVIRONMENTS.stream(), Stream.of("three-nodes-fast-failover")).toList();

  private static final int REPEAT_EVERY = 100;

  /** The promise that is reported as broken if the second run gave other evidence. */
  static final String SAME_AGAIN = "same-evidence-again";

  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);

  private final World clock = RealWorld.of(0);
  private final Settings settings;
  private final Set<? extends Decorator> decorators;
  private final ScheduleGenerator generator;
  private final ExplorationState previous;
  private final ExplorationTally tally;
  private volatile boolean hasFinding;
  private volatile boolean interrupted;

  /**
   * The settings of an exploration.
   *
   * @param environments names of environments that Ordeal ships; ignored like {@code first}
   * @param store the store of the environments; ignored like {@code first}
   * @param first the first seed; ignored if the folder already has an exploration, which is then
   *     continued
   * @param runs the maximum number of schedules in this call
   * @param time the time limit of this call; empty for none
   * @param shard the number of this shard, from 1 to {@code shards}
   * @param jobs the number of schedules run in parallel
   * @param keepsGoing whether it continues after a broken promise
   * @param shrinkingLimit the maximum number of simulations for shrinking one schedule
   * @param folder the folder for the state and the results
   * @param generator the version of the schedule generator, unless an exploration is continued
   */
  public record Settings(
      List<String> environments,
      StoreKind store,
      long first,
      long runs,
      Optional<Duration> time,
      int shard,
      int shards,
      int jobs,
      boolean keepsGoing,
      int shrinkingLimit,
      Path folder,
      int generator) {
    public Settings {
      environments = List.copyOf(environments);
    }
  }

  /**
   * The progress of an exploration.
   *
   * @param simulations the number of simulations, including those with added faults
   * @param states the number of distinct states of the cluster
   */
  public record Progress(
      long runs, long simulations, double seconds, int states, int rules, int found, long next) {}

  /**
   * @param decorators for tests of the explorer itself
   */
  public Exploration(Settings settings, Set<? extends Decorator> decorators) {
    this.settings = settings;
    this.decorators = Collections.unmodifiableSortedSet(new TreeSet<>(decorators));
    this.previous =
        ExplorationState.isIn(settings.folder())
            ? ExplorationState.read(settings.folder())
            : ExplorationState.started(
                settings.environments(),
                settings.store(),
                settings.generator(),
                settings.first(),
                settings.shard() + "/" + settings.shards());
    this.generator =
        new ScheduleGenerator(
            previous.environments(), previous.storeKind(), previous.generatorVersion());
    this.tally = new ExplorationTally(previous, settings.shard(), settings.shards());
  }

  /**
   * Writes the final schedule of {@code seed} into {@code folder} and returns the file. The
   * schedule is simulated, since the times of added faults depend on the run.
   */
  public static Path writeScenario(
      List<String> environments, StoreKind store, int generator, long seed, Path folder) {
    Path file = folder.resolve(fileName(store, generator, seed));
    TextFiles.save(
        file,
        SeedRun.of(
                new ScheduleGenerator(environments, store, generator).generate(seed),
                seed,
                Set.of())
            .draft()
            .text());
    return file;
  }

  private static String fileName(StoreKind store, int generator, long seed) {
    return onStore("drawn-" + seed + (generator == FIRST_GENERATOR ? "" : "-v" + generator), store)
        + ".yaml";
  }

  /** The state from which this call starts. */
  public ExplorationState before() {
    return previous;
  }

  /** Whether schedules for a user's environment can be simulated; reports the reason if not. */
  public static boolean accepts(Located<String> name, EnvironmentPlan plan, Problems problems) {
    var needs =
        Stream.of(Capability.REPLICA, Capability.REPLICATED_STORE)
            .map(capability -> new Need(name.position(), "explore", capability, ""))
            .toList();
    EnvironmentPlan explored =
        plan.offers(Capability.MANAGED_SETTINGS)
            ? DraftEnvironment.simulated(name.value(), Optional.empty()).plan()
            : plan;
    if (!Applicability.decide(name.position(), needs, explored, Capabilities.SIMULATED, List.of())
        .permits(problems)) {
      return false;
    }
    List<String> settings = ModelGap.hidingViolations(explored);
    if (!settings.isEmpty()) {
      problems.add(
          name.position(),
          "the simulation does not model "
              + String.join(", ", settings)
              + ", so broken promises would go unreported",
          "explore a copy of this environment without that");
    }
    return settings.isEmpty();
  }

  /** The environments that a version of the generator uses unless it is given others. */
  public static List<String> defaultEnvironments(int generator) {
    return generator == FIRST_GENERATOR ? FIRST_ENVIRONMENTS : LATER_ENVIRONMENTS;
  }

  /** The name of a file or folder, with the store appended unless it is the default one. */
  public static String onStore(String name, StoreKind store) {
    return store == StoreKind.DEFAULT ? name : name + "-" + store.product();
  }

  /** The schedule that {@code seed} generates, without added faults. */
  public static Scenario randomScenario(List<String> environments, long seed) {
    return new ScheduleGenerator(environments).generate(seed).draft().scenario();
  }

  /** Stops after the schedules that are running, and shrinks them no further. Thread-safe. */
  public void interrupt() {
    interrupted = true;
  }

  /**
   * Explores.
   *
   * @param progress called every few seconds
   * @return the state after this call, including earlier calls
   */
  public ExplorationState explore(Consumer<Progress> progress) {
    Moment startTime = clock.monotonic();
    TaskGroup workers = clock.group("exploration");
    List<Task> all = new ArrayList<>();
    for (int i = 0; i < settings.jobs(); i++) {
      all.add(workers.spawn("job " + i, () -> work(startTime)));
    }
    try {
      for (Task each : all) {
        while (!each.join(PROGRESS_INTERVAL)) {
          progress.accept(progress(startTime));
          state(startTime).write(settings.folder());
        }
      }
    } finally {
      // After a failure, no other job may go on writing to the folder.
      interrupt();
      workers.kill();
    }
    progress.accept(progress(startTime));
    ExplorationState state = state(startTime);
    state.write(settings.folder());
    return state;
  }

  private void work(Moment startTime) {
    try {
      Optional<Long> seed = takeSeed(startTime);
      while (seed.isPresent()) {
        run(seed.get());
        seed = takeSeed(startTime);
      }
    } catch (RuntimeException failure) {
      interrupt();
      throw failure;
    }
  }

  private synchronized Optional<Long> takeSeed(Moment startTime) {
    boolean timeIsUp =
        settings
            .time()
            .filter(limit -> clock.monotonic().since(startTime).compareTo(limit) > 0)
            .isPresent();
    boolean stops =
        interrupted
            || (hasFinding && !settings.keepsGoing())
            || timeIsUp
            || tally.begun() >= settings.runs();
    return stops ? Optional.empty() : Optional.of(tally.begin());
  }

  private void run(long seed) {
    SeedRun result = SeedRun.of(generator.generate(seed), seed, decorators);
    DraftScenario draft = result.draft();
    ScheduleRun run = result.run();
    boolean repeats = Math.floorMod(seed, REPEAT_EVERY) == 0;
    boolean same = !repeats || ScheduleRun.of(draft, seed, decorators).isSameAs(run);
    Optional<Verdict> broken = run.worst();
    Optional<ExplorationState.Found> shrunk = Optional.empty();
    if (!same) {
      shrunk =
          Optional.of(
              keep(
                  draft,
                  seed,
                  SAME_AGAIN,
                  "Two runs with the same seed gave different evidence.",
                  seed));
    } else if (broken.isPresent()) {
      TextFiles.save(
          settings
              .folder()
              .resolve(fileName(previous.storeKind(), previous.generatorVersion(), seed)),
          draft.text());
      shrunk = Optional.of(shrink(draft, seed, broken.get()));
    }
    complete(seed, result, repeats && same, shrunk);
  }

  private ExplorationState.Found shrink(DraftScenario draft, long seed, Verdict broken) {
    ScheduleShrinker.Shrunk smallest =
        ScheduleShrinker.shrink(
            draft,
            seed,
            broken.promise(),
            decorators,
            simulations -> simulations < settings.shrinkingLimit() && !interrupted);
    String detail =
        ScheduleRun.of(smallest.draft(), smallest.seed(), decorators).broken().stream()
            .filter(verdict -> verdict.promise().equals(broken.promise()))
            .map(Verdict::words)
            .findFirst()
            .orElse(broken.words());
    return keep(smallest.draft(), smallest.seed(), broken.promise(), detail, seed);
  }

  private ExplorationState.Found keep(
      DraftScenario draft, long seed, String promise, String detail, long originalSeed) {
    DraftScenario described =
        draft.withTitle(
            "found by seed " + originalSeed + ": " + promise + " broken",
            "Generated and shortened by `ordeal explore`; with seed "
                + seed
                + " in simulation: "
                + detail);
    Path file = settings.folder().resolve("found-%s-%d.yaml".formatted(promise, originalSeed));
    TextFiles.save(file, described.text());
    return new ExplorationState.Found(
        originalSeed,
        promise,
        detail,
        file.toString(),
        ShellCommand.ofRun(file, Optional.empty(), true, seed),
        draft.steps().size());
  }

  private synchronized void complete(
      long seed, SeedRun result, boolean wasRepeated, Optional<ExplorationState.Found> found) {
    ScheduleRun run = result.run();
    tally.end(
        seed,
        new ExplorationTally.Result(
            result.simulations(), run.conclusive(), wasRepeated, run.paths(), found));
    if (found.isPresent()) {
      hasFinding = true;
    }
  }

  private synchronized Progress progress(Moment startTime) {
    return tally.progress(seconds(startTime));
  }

  private double seconds(Moment startTime) {
    return clock.monotonic().since(startTime).toMillis() / 1e3;
  }

  private synchronized ExplorationState state(Moment startTime) {
    return tally.state(seconds(startTime));
  }
}
