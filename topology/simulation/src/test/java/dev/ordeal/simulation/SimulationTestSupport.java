package dev.ordeal.simulation;

import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.Probes.ServerView;
import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions.Entry;
import dev.ordeal.names.NodeName;
import dev.ordeal.names.Role;
import dev.ordeal.simulation.mistakes.PlantedBug;
import dev.ordeal.world.Moment;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.World;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Runs test steps on simulated environments. */
final class SimulationTestSupport {
  static final Duration SECOND = Duration.ofSeconds(1);

  private SimulationTestSupport() {}

  interface Steps {
    void run(World world, Environment environment) throws Exception;
  }

  static void run(String plan, Steps steps, PlantedBug... planted) {
    run(plan(plan), steps, planted);
  }

  static void run(EnvironmentPlan plan, Steps steps, PlantedBug... planted) {
    Set<PlantedBug> set = Arrays.stream(planted).collect(Collectors.toUnmodifiableSet());
    SimulatedWorld.run(
        7,
        SimulationLimits.USUAL,
        world -> {
          try (var environment = new SimulatedEnvironment(plan, world, set)) {
            environment.start();
            steps.run(world, environment);
          }
        });
  }

  static EnvironmentPlan plan(String name) {
    Problems problems = new Problems();
    return EnvironmentLibrary.shipped()
        .find(name, new Position("test", 1, 1), problems)
        .orElseThrow();
  }

  static NodeName leader(Environment environment) {
    return environment.probes().cluster(SECOND).leader().orElseThrow();
  }

  static List<NodeName> others(Environment environment, NodeName leader) {
    return environment.plan().nodes().stream().filter(node -> !node.equals(leader)).toList();
  }

  static boolean isPrimary(Environment environment, NodeName node) {
    ServerView view = environment.probes().server(node, Duration.ofMillis(100));
    return view.role().equals(Optional.of(Role.PRIMARY));
  }

  /** Writes {@code number} over a new session; returns whether it was acknowledged. */
  static boolean writes(Environment environment, long number) {
    try (Session session = environment.sessions().open(new Entry.Primary(), SECOND)) {
      session.append("writer", number, SECOND);
      return true;
    } catch (SessionFailure failure) {
      return false;
    }
  }

  /** Waits until {@code condition} holds and returns the elapsed time. */
  static Duration until(World world, Duration limit, BooleanSupplier condition) {
    Moment start = world.monotonic();
    while (!condition.getAsBoolean()) {
      if (world.monotonic().since(start).compareTo(limit) > 0) {
        throw new AssertionError("not within " + limit);
      }
      world.sleep(Duration.ofMillis(50));
    }
    return world.monotonic().since(start);
  }
}
