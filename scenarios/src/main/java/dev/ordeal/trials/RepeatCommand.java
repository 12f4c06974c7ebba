package dev.ordeal.trials;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.environment.plan.RunningCluster;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.promises.Capability;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.TextFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The command that repeats a stored run, made from its description. */
public final class RepeatCommand {
  /** The file that {@code trials} and {@code compare} leave beside their run folders. */
  public static final String RESULTS = "results.json";

  /** The file that {@code certify} leaves beside the folder of its run folders. */
  public static final String CERTIFICATION = "certification.json";

  private RepeatCommand() {}

  /** The command for the run in {@code folder}, by the copy of the scenario there. */
  public static String of(RunDescription run, Path folder) {
    Path scenario = folder.resolve(run.scenarioFile());
    Optional<List<String>> observed =
        Optional.of(run)
            .filter(_ -> run.world().equals(RunningCluster.WORLD))
            .flatMap(_ -> EnvironmentReader.read(kept(run, scenario), new Problems()))
            .flatMap(plan -> plan.kind().observeArguments());
    if (observed.isPresent()) {
      List<String> arguments = new ArrayList<>(List.of("observe"));
      arguments.addAll(observed.get());
      rto(scenario).ifPresent(limit -> arguments.add("--rto=" + limit));
      return ShellCommand.of(arguments);
    }
    // Trials wait for a random time before the first step, which `run` does not.
    return Files.exists(folder.resolveSibling(RESULTS)) || isCertified(folder)
        ? ofTrial(run, scenario)
        : ofRun(run, scenario);
  }

  /** The promised limit of an outage, as it was written. */
  private static Optional<String> rto(Path scenario) {
    var ignored = new Problems();
    return TextFile.read(scenario, ignored)
        .flatMap(text -> LocatedYaml.read(scenario.toString(), text, ignored))
        .flatMap(root -> root.at("promises.writes-out.at-most"))
        .map(node -> node instanceof LocatedNode.Scalar limit ? limit.text() : null);
  }

  /** Whether the run is evidence of a certification, whose state lies beside the run folders. */
  private static boolean isCertified(Path folder) {
    Path runs = folder.toAbsolutePath().getParent();
    return runs != null && Files.exists(runs.resolveSibling(CERTIFICATION));
  }

  /**
   * The command for a run that was not one of several trials.
   *
   * @param scenario the scenario file or a copy of it
   */
  public static String ofRun(RunDescription run, Path scenario) {
    return ShellCommand.ofRun(
        scenario,
        environment(run, scenario),
        agent(run, scenario),
        store(run, scenario),
        isSimulated(run),
        run.seed());
  }

  private static String ofTrial(RunDescription run, Path scenario) {
    var arguments =
        ShellCommand.arguments(
            "trials",
            scenario,
            environment(run, scenario),
            agent(run, scenario),
            store(run, scenario),
            isSimulated(run));
    return ShellCommand.of(arguments, "--count", "1", "--seed", Long.toString(run.seed()));
  }

  private static boolean isSimulated(RunDescription run) {
    return run.world().equals(Simulation.WORLD);
  }

  /** The value of {@code --environment}; empty if it is the scenario's own. */
  public static Optional<String> environment(RunDescription run, Path scenario) {
    if (run.environmentFile().isPresent() || hasFixedAgents(run, scenario)) {
      // A compose file or haproxy.cfg is found from the user's environment file, not from the copy.
      return run.environmentFile()
          .map(Path::of)
          .filter(Files::exists)
          .map(RepeatCommand::fromHere)
          .or(() -> Optional.of(run.environment() + ".yaml"));
    }
    Path kept = kept(run, scenario);
    return !Files.exists(kept)
            || KeptEnvironment.isFoundBy(ScenarioReader.read(scenario, new Problems()), run)
        ? Optional.empty()
        : Optional.of(kept.toString());
  }

  /** Relative if the file is below the working directory. */
  private static String fromHere(Path file) {
    Path here = Path.of("").toAbsolutePath();
    return (file.startsWith(here) ? here.relativize(file) : file).toString();
  }

  private static Path kept(RunDescription run, Path scenario) {
    return KeptEnvironment.file(scenario.resolveSibling(""), run);
  }

  /** Empty for an environment that mixes agents or brings its own: no option selects them. */
  private static Optional<String> agent(RunDescription run, Path scenario) {
    return run.agent().equals("mixed") || hasFixedAgents(run, scenario)
        ? Optional.empty()
        : Optional.of(agentWithTimes(run));
  }

  /** Empty if it is that of the environment which the command names. */
  private static Optional<String> store(RunDescription run, Path scenario) {
    Path kept = kept(run, scenario);
    Optional<EnvironmentPlan> own =
        environment(run, scenario).isPresent()
            ? EnvironmentReader.read(kept, new Problems())
            : ScenarioReader.read(scenario, new Problems()).map(Scenario::plan);
    return own.isEmpty()
        ? run.store()
        : StoreChoice.chosenFor(run, own.get()).map(StoreChoice::toString);
  }

  /** Whether it ran on a Compose environment, whose agents no option selects. */
  private static boolean hasFixedAgents(RunDescription run, Path scenario) {
    Path kept = kept(run, scenario);
    return Files.exists(kept)
        && EnvironmentReader.read(kept, new Problems())
            .filter(plan -> !plan.offers(Capability.MANAGED_SETTINGS))
            .isPresent();
  }

  /** {@code patroni:20/1/3}; the name alone if the run has no times. */
  public static String agentWithTimes(RunDescription run) {
    return run.agentTiming().isEmpty()
        ? run.agent()
        : "%s:%s"
            .formatted(
                run.agent(),
                new AgentTiming(
                    time(run, "ttl"), time(run, "loop_wait"), time(run, "retry_timeout")));
  }

  private static Duration time(RunDescription run, String name) {
    return Duration.ofMillis(Math.round(run.agentTiming().getOrDefault(name, 0.0) * 1000));
  }
}
