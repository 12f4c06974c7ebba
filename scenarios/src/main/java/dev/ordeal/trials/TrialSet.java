package dev.ordeal.trials;

import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.language.Scenario;
import dev.ordeal.promises.Capability;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Trials of one scenario under one agent with its times in one world, each with its own seed.
 *
 * @param file the scenario file
 * @param scenario the scenario under that agent, with a random delay before the first step, since
 *     the failover time depends on the remaining lease at the time of the fault
 * @param delays the delays of the simulation; empty for containers
 * @param environment the environment that was chosen instead of the scenario's own, as on the
 *     command line
 * @param store the store that was chosen instead of the environment's own, likewise
 */
public record TrialSet(
    Path file,
    Scenario scenario,
    Optional<SimulationDelays> delays,
    Optional<String> environment,
    Optional<String> store) {
  /** A scenario without a random offset in its file gets none here. */
  public static TrialSet of(Path file, Scenario scenario, Optional<SimulationDelays> delays) {
    EnvironmentPlan plan = scenario.plan();
    Duration bound = delays.isPresent() ? plan.agent().timeToLive() : longestCycle(plan);
    Duration offset = scenario.offset().isZero() ? Duration.ZERO : bound;
    return new TrialSet(
        file, scenario.with(scenario.plan(), offset), delays, Optional.empty(), Optional.empty());
  }

  /**
   * The time in which the lease is renewed and every health check is made at least once; a longer
   * delay would add only waiting. Agents renew at least once in each cycle. Some stores have timers
   * of their own, and the settings of a user's cluster may differ from its plan.
   */
  private static Duration longestCycle(EnvironmentPlan plan) {
    Duration timeToLive = plan.agent().timeToLive();
    if (!plan.offers(Capability.MANAGED_SETTINGS) || plan.store().kind().hasOwnTimers()) {
      return timeToLive;
    }
    Duration loop = plan.agent().loopWait();
    long checkMillis =
        plan.route().proxies().stream()
            .mapToLong(proxy -> proxy.checkInterval().toMillis())
            .max()
            .orElse(0);
    // Whole cycles of the agent, so that all their parts are equally likely.
    Duration cycles = loop.multipliedBy(Math.max(1, Math.ceilDiv(checkMillis, loop.toMillis())));
    Duration renewal =
        plan.agent().kind() == AgentPlan.Kind.REFERENCE ? renewalOfReference(plan.agent()) : loop;
    Duration renewals =
        renewal.multipliedBy(Math.ceilDiv(cycles.minusMillis(1).toNanos(), renewal.toNanos()));
    return Collections.min(List.of(renewals, timeToLive));
  }

  /**
   * The reference agent renews by a timer of its own, and every age of the lease must be equally
   * likely.
   */
  private static Duration renewalOfReference(AgentPlan agent) {
    return Collections.min(
        List.of(agent.timeToLive().dividedBy(6), agent.loopWait(), Duration.ofSeconds(3)));
  }

  /** The scenario with the offset of its file, in containers or with the shipped delays. */
  public static TrialSet asWritten(Path file, Scenario scenario, boolean simulated) {
    Optional<SimulationDelays> delays =
        simulated ? Optional.of(SimulationDelays.shipped()) : Optional.empty();
    return new TrialSet(file, scenario, delays, Optional.empty(), Optional.empty());
  }

  /** The same set, whose scenario was read on this environment and store. */
  public TrialSet on(Optional<String> chosenEnvironment, Optional<String> chosenStore) {
    return new TrialSet(file, scenario, delays, chosenEnvironment, chosenStore);
  }

  /** The file name without extension. */
  public String name() {
    return String.valueOf(file.getFileName()).replaceFirst("\\.ya?ml$", "");
  }

  /** The agent with its times. */
  public AgentChoice agent() {
    return AgentChoice.of(scenario.plan());
  }

  /** {@link #labelWithoutStore}, and the store if it was chosen. */
  public String label() {
    return labelWithoutStore() + store.map(name -> ", " + name).orElse("");
  }

  /** The environment if it was chosen, the agent with its times, and the world if simulated. */
  public String labelWithoutStore() {
    return environment.map(name -> environmentLabel(name) + ", ").orElse("")
        + AgentDescription.of(scenario.plan())
        + (delays.isPresent() ? ", simulated" : "");
  }

  /** Each run folder has its own copy of an environment, so the path of a copy is left out. */
  private String environmentLabel(String chosen) {
    Path folder = file.resolveSibling("");
    return Path.of(chosen).startsWith(folder) && Files.exists(new RunFolder(folder).description())
        ? EnvironmentReader.nameOf(Path.of(chosen))
        : chosen.replaceFirst("\\.ya?ml$", "");
  }

  /** The name of the run folder for {@code seed}. */
  public String folder(long seed) {
    return "%s-%s-%d".formatted(name(), label().replaceAll("[:/ ,]+", "-"), seed);
  }

  /** The command that repeats {@code count} trials, starting with {@code seed}. */
  public String again(int count, long seed) {
    var agent =
        Optional.of(agent().toString())
            .filter(_ -> scenario.plan().offers(Capability.MANAGED_SETTINGS));
    var arguments =
        ShellCommand.arguments("trials", file, environment, agent, store, delays.isPresent());
    delays
        .flatMap(SimulationDelays::file)
        .ifPresent(own -> arguments.addAll(List.of(SimulationDelays.OPTION, own.toString())));
    return ShellCommand.of(arguments, "--count", "" + count, "--seed", "" + seed);
  }

  /** As results name it. */
  public String world() {
    return delays.isPresent() ? Simulation.WORLD : scenario.plan().kind().world();
  }
}
