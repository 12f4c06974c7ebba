package dev.ordeal.trials;

import dev.ordeal.engine.ScenarioEngine;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.language.Applicability;
import dev.ordeal.language.ModelGap;
import dev.ordeal.language.Scenario;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.SimulatedEnvironment;
import dev.ordeal.simulation.delays.DelaysFile;
import dev.ordeal.simulation.ports.Decorator;
import dev.ordeal.simulation.ports.TurningPoint;
import dev.ordeal.workload.MemoryRecorder;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.yaml.Problems;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs scenarios in virtual time with the same engine, workload and checks, on the reference agent
 * and simulated servers. The same seed gives the same evidence byte for byte.
 */
public final class Simulation {
  /** The name of the simulated world in the description of a run. */
  public static final String WORLD = "simulated";

  private Simulation() {}

  /** Whether {@code scenario} can be simulated; reports the reason if not. */
  public static boolean takes(Scenario scenario, Problems problems) {
    return suitsWorld(scenario, true, problems);
  }

  /** Whether {@code scenario} can run in the chosen world; reports the reason if not. */
  public static boolean suitsWorld(Scenario scenario, boolean simulated, Problems problems) {
    if (simulated) {
      ModelGap.harmless(scenario.plan()).ifPresent(problems::note);
    }
    return Applicability.of(scenario, simulated).permits(problems)
        && (!simulated || new SimulationBudget(scenario).fits(problems));
  }

  /**
   * Runs the scenario with the delays of {@code set}, and returns the trial to be judged. That
   * happens outside the simulated world, where a long computation would count as a blocked task.
   *
   * @throws IllegalArgumentException if a node has another agent than the reference agent, or is to
   *     get one, since only that one is simulated
   */
  static Trial record(TrialSet set, long seed, Path folder, List<Consumer<Event>> listeners) {
    Scenario scenario = set.scenario();
    DelaysFile delays = set.delays().orElseThrow().delays();
    var problems = new Problems();
    if (!takes(scenario, problems)) {
      throw new IllegalArgumentException(problems.inOrder().getFirst().toString());
    }
    return SimulatedWorld.compute(
        seed,
        new SimulationBudget(scenario).limits(),
        world -> {
          try (var environment =
              new SimulatedEnvironment(scenario.plan(), world, Set.of(), delays)) {
            var trial =
                new Trial(scenario, set.file(), seed, world, environment, folder, listeners);
            trial.record(Environment::start);
            return trial;
          }
        });
  }

  /**
   * Runs the scenario in memory, always under the reference agent.
   *
   * @param decorators none, except in tests
   */
  public static Seen watch(Scenario scenario, long seed, Set<? extends Decorator> decorators) {
    return watch(scenario, seed, decorators, seen -> seen);
  }

  /** The same, and calls {@code atTheEnd} before the environment is closed. */
  public static <T> T watch(
      Scenario scenario,
      long seed,
      Set<? extends Decorator> decorators,
      Function<Seen, T> atTheEnd) {
    return SimulatedWorld.compute(
        seed,
        new SimulationBudget(scenario).limits(),
        world -> {
          var description =
              RunDescriptions.of(scenario, Path.of(scenario.position().file()), seed, world);
          var recorder = new MemoryRecorder(world);
          try (var environment = new SimulatedEnvironment(scenario.plan(), world, decorators)) {
            new ScenarioEngine(world, environment, scenario, recorder, List.of(), Optional.empty())
                .run(Environment::start);
            return atTheEnd.apply(
                new Seen(
                    new Evidence(description, recorder.events()),
                    environment.agentLogs(),
                    environment.turningPoints()));
          }
        });
  }

  /** The names of the agent's decision rules, which end the lines of its log. */
  public static List<String> rules() {
    return SimulatedEnvironment.rules();
  }

  /**
   * The observations of a simulated run.
   *
   * @param agentLogs the last log lines of each node's agent
   * @param turningPoints the instants at which agents changed something, in order, on the same
   *     clock as the evidence
   */
  public record Seen(
      Evidence evidence,
      SortedMap<NodeName, List<String>> agentLogs,
      List<TurningPoint> turningPoints) {}
}
