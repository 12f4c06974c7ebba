package dev.ordeal.cli.options;

import dev.ordeal.certify.CertificationPlan;
import dev.ordeal.certify.CertificationState;
import dev.ordeal.certify.KeptRuns;
import dev.ordeal.certify.ObjectiveReader;
import dev.ordeal.containers.compose.CopyRequirements;
import dev.ordeal.language.Scenario;
import dev.ordeal.promises.Capability;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.trials.AgentChoice;
import dev.ordeal.trials.AgentDescription;
import dev.ordeal.trials.Simulation;
import dev.ordeal.trials.SimulationDelays;
import dev.ordeal.trials.SkippedScenario;
import dev.ordeal.trials.StoreChoice;
import dev.ordeal.trials.TrialSet;
import dev.ordeal.yaml.Problem;
import dev.ordeal.yaml.Problems;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options of the commands that run scenarios many times. */
public final class TrialOptions {
  /** The help on the timing of an agent. */
  static final String AGENT_TIMING =
      "To set its timing, append a colon and `minimum`, `default`, or ttl/loop_wait/retry_timeout"
          + " in seconds, as in patroni:30/10/10. Otherwise an agent that replaces the"
          + " environment's uses 20/1/3 (patroni) or 5/1/2 (reference).";

  static final String CONTAINERS = "containers";

  @Parameters(
      arity = "1..*",
      paramLabel = "FILE",
      description = "Scenario files, or names from `ordeal list`.")
  private List<Path> files = List.of();

  @Option(
      names = "--count",
      paramLabel = "N",
      description = "Number of trials per scenario, agent and store (default: ${DEFAULT-VALUE}).")
  private int count = 10;

  @Option(
      names = ChosenEnvironment.OPTION,
      split = ",",
      paramLabel = "ENVIRONMENT,...",
      hideParamSyntax = true,
      description = {ChosenEnvironment.ABOUT, "To compare several, separate them with commas."})
  private List<String> environments = List.of();

  @Option(
      names = AgentChoice.OPTION,
      split = ",",
      paramLabel = "AGENT,...",
      hideParamSyntax = true,
      description = {"HA agent: reference, patroni, or both separated by a comma.", AGENT_TIMING})
  private List<String> agents = List.of();

  @Option(
      names = StoreChoice.OPTION,
      split = ",",
      paramLabel = "STORE,...",
      hideParamSyntax = true,
      description = {StoreOption.ABOUT, "To compare several, separate them with commas."})
  private List<String> stores = List.of();

  @Option(
      names = "--world",
      split = ",",
      paramLabel = "WORLD,...",
      hideParamSyntax = true,
      description = {
        "Where to run: containers (default), simulated, or both separated by a comma to compare"
            + " them. Simulation supports only the reference agent."
      })
  private List<String> worlds = List.of(CONTAINERS);

  @Option(
      names = SimulationDelays.OPTION,
      paramLabel = "FILE",
      description = "File with delays for the simulation, as written by `ordeal calibrate`.")
  private @Nullable Path delays;

  @Mixin private ClusterOption cluster = new ClusterOption();

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "First random seed; each further run adds 1 (default: random).")
  private @Nullable Long seed;

  @Mixin private RunsOption runs = new RunsOption();

  private final SequencedSet<String> notes = new LinkedHashSet<>();

  private final Map<Problem, String> skipped = new LinkedHashMap<>();

  /** A store and an agent; each is empty for the environment's own. */
  private record Variant(Optional<StoreChoice> store, Optional<AgentChoice> agent) {
    /** The agent comes first, so that the store is checked against the times that will run. */
    Optional<Scenario> of(Scenario scenario, Problems problems) {
      return (agent.isEmpty() ? Optional.of(scenario) : agent.get().of(scenario, problems))
          .flatMap(changed ->
              store.isEmpty() ? Optional.of(changed) : store.get().of(changed, problems));
    }
  }

  /** The options of {@code run} for several files: one trial of each. */
  public static TrialOptions oneOfEach(
      List<Path> files, EnvironmentOptions chosen, long seed, RunsOption runs) {
    var options = new TrialOptions();
    options.files = files;
    options.count = 1;
    options.environments = chosen.environment().stream().toList();
    options.agents = chosen.agent().stream().toList();
    options.stores = chosen.store().stream().toList();
    options.worlds = List.of(chosen.world());
    options.seed = seed;
    options.runs = runs;
    return options;
  }

  /**
   * The scenarios on each store under each agent, grouped so that successive sets can share an
   * environment. Without an agent or a store the scenarios' environments choose it.
   *
   * @param defaultAgents the agents if the user gives none
   * @param errors receives a line for every error
   */
  public List<TrialSet> sets(List<String> defaultAgents, List<String> errors) {
    List<TrialSet> sets = new ArrayList<>();
    var problems = new Problems();
    List<Optional<AgentChoice>> choices = new ArrayList<>();
    List<String> chosenAgents = agents.isEmpty() ? defaultAgents : agents;
    if (chosenAgents.isEmpty()) {
      choices.add(Optional.empty());
    }
    chosenAgents.forEach(text ->
        AgentChoice.read(text, problems).ifPresent(choice -> choices.add(Optional.of(choice))));
    SimulationDelays delaysOfSet = readDelays(SimulationDelays.OPTION, delays, errors);
    Optional<SimulationDelays> none = Optional.empty();
    List<Optional<ChosenEnvironment>> chosenEnvironments = readEnvironments(problems);
    List<Optional<StoreChoice>> chosenStores = readStores(problems);
    for (String world : worlds) {
      boolean simulated = isSimulated(world, errors);
      for (Optional<ChosenEnvironment> environment : chosenEnvironments) {
        for (Variant variant : variantsOn(environment, chosenStores, choices)) {
          for (Path file : files) {
            readSet(
                    LibraryNames.file(file),
                    environment,
                    variant,
                    simulated ? Optional.of(delaysOfSet) : none,
                    problems)
                .ifPresent(set -> addOnce(set, sets));
          }
        }
      }
    }
    for (Problem reason : skipped.keySet()) {
      notes.add("skipped: " + reason);
      if (sets.isEmpty()) {
        problems.add(reason.position(), reason.message(), reason.hint());
      }
    }
    checkCopies(sets, errors, problems);
    cluster.check(sets, errors);
    InputErrors.addAll(problems, errors);
    problems.notes().stream().map(TerminalText::note).forEach(notes::add);
    runs.check(errors);
    InputErrors.checkPositive("--count", count, errors);
    return sets;
  }

  /** The same seeds would be counted twice. */
  private void addOnce(TrialSet set, List<TrialSet> sets) {
    Path file = set.file().toAbsolutePath().normalize();
    if (sets.stream()
        .anyMatch(each ->
            each.label().equals(set.label())
                && each.file().toAbsolutePath().normalize().equals(file))) {
      notes.add(
          "%s under %s is named more than once, and runs once with each seed"
              .formatted(set.name(), set.label()));
    } else {
      sets.add(set);
    }
  }

  /** Checks with the container engine what Compose environments need, if nothing else is wrong. */
  public static void checkCopies(List<TrialSet> sets, List<String> errors, Problems problems) {
    if (errors.isEmpty() && problems.isEmpty()) {
      CopyRequirements.check(
          sets.stream()
              .filter(set -> set.delays().isEmpty())
              .map(set -> set.scenario().plan())
              .toList(),
          problems);
    }
  }

  /** A single empty element, meaning the scenarios' own environments, if none was chosen. */
  private List<Optional<ChosenEnvironment>> readEnvironments(Problems problems) {
    return environments.isEmpty()
        ? List.of(Optional.empty())
        : environments.stream()
            .map(given -> ChosenEnvironment.read(given, problems))
            .filter(Optional::isPresent)
            .toList();
  }

  /** A single empty element, meaning the environments' own stores, if none was chosen. */
  private List<Optional<StoreChoice>> readStores(Problems problems) {
    return stores.isEmpty()
        ? List.of(Optional.empty())
        : stores.stream()
            .distinct()
            .map(text -> StoreChoice.read(text, problems))
            .filter(Optional::isPresent)
            .toList();
  }

  /**
   * The copy of a Compose file keeps its store and agents, so that it can be compared with others.
   */
  private List<Variant> variantsOn(
      Optional<ChosenEnvironment> environment,
      List<Optional<StoreChoice>> chosenStores,
      List<Optional<AgentChoice>> chosenAgents) {
    if (environment.filter(TrialOptions::hasFixedSettings).isPresent()
        && ((agents.isEmpty() && stores.isEmpty()) || environments.size() > 1)) {
      return List.of(new Variant(Optional.empty(), Optional.empty()));
    }
    return chosenStores.stream()
        .flatMap(store -> chosenAgents.stream().map(agent -> new Variant(store, agent)))
        .toList();
  }

  private static boolean hasFixedSettings(ChosenEnvironment environment) {
    return !environment.plan().offers(Capability.MANAGED_SETTINGS);
  }

  private Optional<TrialSet> readSet(
      Path file,
      Optional<ChosenEnvironment> environment,
      Variant variant,
      Optional<SimulationDelays> delaysOfSet,
      Problems problems) {
    var obstacles = new Problems();
    Optional<Scenario> read = readScenario(file, environment, obstacles);
    Optional<Scenario> effective =
        read.flatMap(scenario -> variant.of(scenario, problems))
            .filter(
                scenario -> Simulation.suitsWorld(scenario, delaysOfSet.isPresent(), obstacles));
    if (effective.isEmpty()) {
      boolean isValid =
          read.isPresent()
              || (environment.isPresent() && LibraryNames.read(file, new Problems()).isPresent());
      if (isValid && !obstacles.isEmpty()) {
        skipped.put(obstacles.inOrder().getFirst(), LibraryNames.baseName(file));
      } else {
        problems.addAll(obstacles);
      }
      return Optional.empty();
    }
    obstacles.notes().forEach(problems::note);
    TrialSet set =
        TrialSet.of(file, effective.get(), delaysOfSet)
            .on(
                environment.map(ChosenEnvironment::given),
                variant.store().map(StoreChoice::toString));
    AgentDescription.replacedTimes(read.get(), effective.get())
        .ifPresent(text -> notes.add("%s under %s: %s".formatted(set.name(), set.agent(), text)));
    return Optional.of(set);
  }

  /** The scenario file in a kept run lacks what the objective of its certification replaced. */
  private Optional<Scenario> readScenario(
      Path file, Optional<ChosenEnvironment> environment, Problems problems) {
    Optional<CertificationPlan> plan =
        KeptRuns.certificationOf(file.toAbsolutePath().resolveSibling(""))
            .map(CertificationState::readPlan)
            .filter(found -> found.scenarios().contains(LibraryNames.baseName(file)));
    if (plan.isEmpty()) {
      return LibraryNames.read(file, environment, problems);
    }
    notes.add(
        "judged by the promises of the objective \"%s\""
            .formatted(TerminalText.line(plan.get().title())));
    return new ObjectiveReader(
            LibraryNames.library(), environment.map(ChosenEnvironment::reference))
        .readKept(plan.get(), file, problems);
  }

  /** Notes to print before the sets are run. */
  public List<String> notes() {
    return notes.stream().map(text -> "note: " + text).toList();
  }

  /** Whether {@code world} is the simulation; adds an error if there is no such world. */
  static boolean isSimulated(String world, List<String> errors) {
    boolean simulated = world.equals(Simulation.WORLD);
    if (!simulated && !world.equals(CONTAINERS)) {
      errors.add("--world: invalid value `" + world + "`; use containers or simulated");
    }
    return simulated;
  }

  /** The delays in {@code delays}, or those that Ordeal ships. */
  public static SimulationDelays readDelays(
      String option, @Nullable Path delays, List<String> errors) {
    if (delays == null) {
      return SimulationDelays.shipped();
    }
    try {
      return SimulationDelays.of(delays);
    } catch (IllegalArgumentException e) {
      errors.add(option + ": " + delays + ": " + e.getMessage());
      return SimulationDelays.shipped();
    }
  }

  public List<SkippedScenario> skipped() {
    return skipped.entrySet().stream()
        .map(each -> new SkippedScenario(each.getValue(), each.getKey().toString()))
        .toList();
  }

  public boolean usesContainers() {
    return worlds.contains(CONTAINERS);
  }

  /** Whether a trial reuses the previous trial's cluster. */
  public boolean isSameCluster() {
    return cluster.isSame();
  }

  public int count() {
    return count;
  }

  public long firstSeed() {
    return Seeds.orRandom(seed);
  }

  /** A new folder for all runs of one call. */
  public Path folder(String command, long first) {
    return runs.newFolder(command, first);
  }
}
