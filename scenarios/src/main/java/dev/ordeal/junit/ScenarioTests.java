package dev.ordeal.junit;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.ordeal.adopt.Adoption;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.containers.EngineHost;
import dev.ordeal.containers.ImageSetup;
import dev.ordeal.containers.configuration.Home;
import dev.ordeal.engine.Judgement;
import dev.ordeal.environment.Application;
import dev.ordeal.environment.WaitReporter;
import dev.ordeal.environment.plan.Drafts;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.language.Applicability;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioFiles;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.trials.AgentChoice;
import dev.ordeal.trials.ProjectSurvey;
import dev.ordeal.trials.Reuse;
import dev.ordeal.trials.ShellCommand;
import dev.ordeal.trials.StartNotes;
import dev.ordeal.trials.StoreChoice;
import dev.ordeal.trials.Trial;
import dev.ordeal.trials.TrialSeries;
import dev.ordeal.trials.TrialSet;
import dev.ordeal.world.RealWorld;
import dev.ordeal.yaml.Located;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problem;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;

/**
 * Turns each scenario file into a JUnit 5 test. A test passes if every promise has the outcome that
 * the scenario expects for its agent; a promise that holds although it is expected to be broken
 * fails the test.
 *
 * <pre>{@code
 * class ScenariosTest {
 *   @AutoClose static final ScenarioTests scenarios = new ScenarioTests(Path.of("target/runs"));
 *
 *   @TestFactory
 *   Stream<DynamicTest> scenarios() {
 *     return scenarios.inFolder(Path.of("src/test/scenarios"));
 *   }
 * }
 * }</pre>
 *
 * The containers of an environment are kept for the next scenario with the same plan, and are
 * removed by {@link #close}, which must be called after the last test.
 *
 * <p>Where this process cannot reach the engine's containers, as in a CI job that is a container
 * itself, each scenario is run in Ordeal's image beside them, and its run folder copied back.
 */
public final class ScenarioTests implements AutoCloseable {
  private final Path runs;
  private final long seed;
  private final TrialSeries series;
  private final Consumer<Trial.Result> afterwards;
  private final Optional<String> environment;
  private final Optional<String> agent;
  private final Optional<String> store;
  private final boolean inSimulation;
  private final Optional<Application.Starter> application;
  private final EngineHost engineHost;
  private final StartNotes notes;
  private final Drafts drafts;

  /** Uses seed 1 and does nothing with the results. */
  public ScenarioTests(Path runs) {
    this(runs, 1, _ -> {});
  }

  /**
   * @param runs the folder in which every run gets a new folder for its evidence; existing ones are
   *     kept
   * @param seed the seed of all random values; failures name it
   * @param afterwards called with every result, for example to write a report
   */
  public ScenarioTests(Path runs, long seed, Consumer<Trial.Result> afterwards) {
    this(runs, seed, afterwards, EngineHost.ofThisProcess());
  }

  ScenarioTests(Path runs, long seed, Consumer<Trial.Result> afterwards, EngineHost engineHost) {
    this.runs = runs;
    this.seed = seed;
    this.afterwards = afterwards;
    series = new TrialSeries(runs, seed, Reuse.CONTAINERS);
    environment = Optional.empty();
    agent = Optional.empty();
    store = Optional.empty();
    inSimulation = false;
    application = Optional.empty();
    this.engineHost = engineHost;
    drafts = new Drafts();
    notes = new StartNotes(note -> System.err.println("ordeal: " + note));
  }

  private ScenarioTests(
      ScenarioTests others,
      Optional<String> environment,
      Optional<String> agent,
      Optional<String> store,
      boolean inSimulation,
      Optional<Application.Starter> application) {
    this.application = application;
    runs = others.runs;
    seed = others.seed;
    afterwards = others.afterwards;
    series = others.series;
    engineHost = others.engineHost;
    notes = others.notes;
    drafts = others.drafts;
    this.environment = environment;
    this.agent = agent;
    this.store = store;
    this.inSimulation = inSimulation;
  }

  /**
   * The same tests on another environment than the scenarios' own, such as a Compose environment. A
   * scenario that cannot run there is skipped.
   *
   * @param file an environment file; {@code ./ordeal adopt} writes one for a Compose project. A
   *     draft is observed once, before the first test.
   */
  public ScenarioTests on(Path file) {
    return new ScenarioTests(
        this,
        Optional.of(file.toAbsolutePath().normalize().toString()),
        agent,
        store,
        inSimulation,
        application);
  }

  /**
   * The same tests under another agent than the one in the scenarios' environments.
   *
   * @param text {@code reference} or {@code patroni}, optionally with times after a colon, as on
   *     the command line
   */
  public ScenarioTests under(String text) {
    return new ScenarioTests(
        this, environment, Optional.of(text), store, inSimulation, application);
  }

  /**
   * The same tests on another store than the one in the scenarios' environments.
   *
   * @param text as for the option {@code --store} of the command line
   */
  public ScenarioTests onStore(String text) {
    return new ScenarioTests(
        this, environment, agent, Optional.of(text), inSimulation, application);
  }

  /**
   * The same tests in virtual time and without a container engine. Only the reference agent can be
   * simulated; a scenario with any other agent fails.
   */
  public ScenarioTests inSimulation() {
    return new ScenarioTests(this, environment, agent, store, true, application);
  }

  /**
   * The same tests with your code as the application of their workloads.
   *
   * @param starter called for each run, once its cluster is healthy
   */
  public ScenarioTests with(Application.Starter starter) {
    return new ScenarioTests(this, environment, agent, store, inSimulation, Optional.of(starter));
  }

  /** A test for every scenario file in {@code folder} and below, grouped by environment. */
  public Stream<DynamicTest> inFolder(Path folder) {
    return inFolder(folder, file -> true);
  }

  /** A test for every such file that {@code wanted} accepts. */
  public Stream<DynamicTest> inFolder(Path folder, Predicate<Path> wanted) {
    return of(
        folder,
        ScenarioFiles.in(folder).stream()
            .filter(wanted)
            .sorted(Comparator.comparing(ScenarioTests::plan))
            .toList());
  }

  /**
   * A test for each of {@code files}, in their order, named by its path relative to {@code folder}.
   */
  public Stream<DynamicTest> of(Path folder, List<Path> files) {
    return files.stream()
        .map(file ->
            dynamicTest(
                folder.relativize(file)
                    + environment.map(own -> " on " + nameOf(own)).orElse("")
                    + store.map(text -> " on " + text).orElse("")
                    + agent.map(text -> " under " + text).orElse("")
                    + (inSimulation ? " in simulation" : ""),
                // Reports show the name of a dynamic test only if it has its own source URI.
                file.toUri(),
                () -> run(file)));
  }

  /** Runs one scenario and compares the outcomes with the expected ones. */
  public void run(Path file) {
    try (var _ = reportWaits()) {
      runAndCompare(file);
    }
  }

  private static WaitReporter reportWaits() {
    return WaitReporter.start(WaitReporter.lines(System.err::println));
  }

  private void runAndCompare(Path file) {
    var problems = new Problems();
    // Only the run on the engine's host can tell what a draft supports.
    boolean isDraft = !inSimulation && chosenPlan().filter(Drafts::isDraft).isPresent();
    Optional<Scenario> scenario =
        isDraft
            ? ScenarioReader.read(file, problems)
            : drafts
                .observing(this::observe, () -> read(file, problems))
                .flatMap(read -> AgentChoice.under(agent, read, problems))
                .flatMap(read -> StoreChoice.on(store, read, problems));
    if (scenario.isEmpty()
        && chosenPlan().isPresent()
        && agent.stream().allMatch(text -> AgentChoice.read(text, new Problems()).isPresent())
        && store.stream().allMatch(text -> StoreChoice.read(text, new Problems()).isPresent())
        && ScenarioReader.read(file, new Problems()).isPresent()) {
      // Some scenarios need features that a Compose environment lacks.
      Assumptions.abort(problems.inOrder().getFirst().toString());
    }
    if (scenario.isEmpty()) {
      throw new AssertionError(
          problems.inOrder().stream().map(Problem::toString).collect(Collectors.joining("\n")));
    }
    var applicability = Applicability.of(scenario.get(), inSimulation);
    if (applicability.decision() == Applicability.Decision.NOT_APPLICABLE) {
      Assumptions.abort(applicability.obstacles().getFirst().toString());
    }
    boolean elsewhere = !inSimulation && engineHost.isNeeded();
    application.ifPresent(_ -> SuppliedApplication.require(scenario.get(), file, elsewhere));
    if (!inSimulation && !elsewhere) {
      ImageSetup.ifNeeded();
    }
    Path folder =
        runFolder(
            String.valueOf(file.getFileName()).replaceFirst("\\.ya?ml$", "")
                + environment.map(own -> "-on-" + nameOf(own)).orElse("")
                + store.map(text -> "-on-" + text.replace(':', '-')).orElse("")
                + agent.map(text -> "-under-" + text.replaceAll("[:/]", "-")).orElse("")
                + "-"
                + seed);
    Trial.Result result =
        elsewhere
            ? new RunOnEngineHost(
                    scenario.filter(_ -> !isDraft).filter(own -> !Drafts.isDraft(own.plan())),
                    file,
                    environment,
                    agent,
                    store,
                    seed)
                .run(engineHost, folder)
            : run(scenario.get(), file, folder);
    afterwards.accept(result);
    Judgement judgement = result.judgement();
    if (!judgement.surprises().isEmpty()) {
      throw new AssertionError(
          judgement.surprises().stream()
                  .map(verdict -> describe(verdict, judgement))
                  .collect(Collectors.joining("\n", "Not as expected:\n", "\n"))
              + LogsOfBrokenPromises.of(result)
              + "Evidence: "
              + folder
              + "\n"
              + howToRepeat(file));
    }
  }

  /** The environment of {@link #on}. If it is invalid, tests fail and are not skipped. */
  private Optional<EnvironmentPlan> chosenPlan() {
    var problems = new Problems();
    return environment.map(file ->
        drafts
            .observing(this::observe, () -> Drafts.read(Path.of(file), problems))
            .orElseThrow(() -> new AssertionError(problems.inOrder().getFirst().toString())));
  }

  /** A draft stays as it is if no copy is going to be started from this process. */
  private Optional<String> observe(Path file, String text, EnvironmentPlan draft) {
    if (inSimulation || engineHost.isNeeded()) {
      return Optional.empty();
    }
    ImageSetup.ifNeeded();
    try (var survey = new ProjectSurvey(file, text, draft, RealWorld.of(seed))) {
      Adoption observed = survey.observe();
      observed.summary().forEach(line -> System.err.println("ordeal: " + line));
      return Optional.of(observed.text());
    }
  }

  private Optional<Scenario> read(Path file, Problems problems) {
    return environment.isEmpty()
        ? ScenarioReader.read(file, problems)
        : ScenarioReader.read(
            file,
            new Located<>(new Position(environment.get(), 1, 1), environment.get()),
            problems);
  }

  private static String nameOf(String environment) {
    return EnvironmentReader.nameOf(Path.of(environment));
  }

  /** How to repeat a run; the command line is available only in a checkout. */
  private String howToRepeat(Path file) {
    if (Home.isLaidOut() || application.isPresent()) {
      return "Repeat: run this test, which uses seed " + seed;
    }
    return "Repeat: " + ShellCommand.ofRun(file, environment, agent, store, inSimulation, seed);
  }

  /**
   * Creates a new folder, so that no other run uses it: {@code name}, with a suffix if that exists.
   */
  private Path runFolder(String name) {
    try {
      Files.createDirectories(runs);
      for (int run = 1; ; run++) {
        Path folder = runs.resolve(run == 1 ? name : name + "-run-" + run);
        try {
          return Files.createDirectory(folder);
        } catch (FileAlreadyExistsException taken) {
          // It holds the evidence of an earlier run.
        }
      }
    } catch (IOException unwritable) {
      throw new UncheckedIOException("could not create a run folder in " + runs, unwritable);
    }
  }

  private Trial.Result run(Scenario scenario, Path file, Path folder) {
    var set = TrialSet.asWritten(file, scenario, inSimulation);
    if (inSimulation) {
      return series.run(set, seed, folder, List.of());
    }
    CarrierThreads.raiseForContainers();
    return series.run(
        set,
        seed,
        folder,
        List.of(notes),
        plain -> application.isEmpty() ? plain : new SuppliedApplication(plain, application.get()));
  }

  private static String describe(Verdict verdict, Judgement judgement) {
    return "%s (%s): %s instead of %s. %s"
        .formatted(
            verdict.promise(),
            verdict.bound(),
            verdict.outcome().text(),
            judgement.expected().of(verdict.promise()).stream()
                .map(Outcome::text)
                .collect(Collectors.joining(" or ")),
            verdict.words());
  }

  /** A sort key that groups files with equal environments. */
  private static String plan(Path file) {
    return ScenarioReader.read(file, new Problems())
        .map(scenario -> scenario.plan().toString())
        .orElse("");
  }

  @Override
  public void close() {
    try (var _ = reportWaits()) {
      series.close();
    }
  }
}
