package dev.ordeal.cli.options;

import dev.ordeal.language.Scenario;
import dev.ordeal.trials.AgentChoice;
import dev.ordeal.trials.StoreChoice;
import dev.ordeal.yaml.Problems;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that choose one environment, its agent, its store and the world that it runs in. */
public final class EnvironmentOptions {
  @Option(
      names = ChosenEnvironment.OPTION,
      paramLabel = "ENVIRONMENT",
      description = ChosenEnvironment.ABOUT)
  private @Nullable String environment;

  @Option(
      names = AgentChoice.OPTION,
      paramLabel = "AGENT",
      description = {
        "HA agent: reference or patroni (default: the environment's agent).",
        TrialOptions.AGENT_TIMING
      })
  private @Nullable String agent;

  @Mixin private StoreOption store = new StoreOption();

  @Option(
      names = "--world",
      paramLabel = "WORLD",
      description = {
        "Where to run: containers (default) or simulated. Simulation needs no container engine,"
            + " but supports only the reference agent."
      })
  private String world = TrialOptions.CONTAINERS;

  /** As on the command line; empty for the scenarios' own. */
  public Optional<String> environment() {
    return Optional.ofNullable(environment);
  }

  /** The environment that was chosen; empty for the scenarios' own, or after a problem. */
  public Optional<ChosenEnvironment> chosenEnvironment(Problems problems) {
    return environment().flatMap(given -> ChosenEnvironment.read(given, problems));
  }

  /** As on the command line; empty for the environment's own. */
  public Optional<String> agent() {
    return Optional.ofNullable(agent);
  }

  /** As on the command line; empty for the environment's own. */
  public Optional<String> store() {
    return store.text();
  }

  /** {@code scenario} under the chosen agent and on the chosen store; empty after a problem. */
  public Optional<Scenario> appliedTo(Scenario scenario, Problems problems) {
    return AgentChoice.under(agent(), scenario, problems)
        .flatMap(changed -> StoreChoice.on(store(), changed, problems));
  }

  public String world() {
    return world;
  }

  public boolean usesContainers() {
    return world.equals(TrialOptions.CONTAINERS);
  }

  /** Whether the world is the simulation; adds an error if there is no such world. */
  public boolean isSimulated(List<String> errors) {
    return TrialOptions.isSimulated(world, errors);
  }
}
