package dev.ordeal.benchmarks;

import dev.ordeal.calibration.OpenSensors;
import dev.ordeal.containers.ContainerEnvironment;
import dev.ordeal.containers.engine.AgentUse;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Measures an idle environment with the sensors off and on, and then restarts its agents. */
final class AtRestRun {
  /** The length of each measurement. */
  static final Duration SPAN = Duration.ofSeconds(20);

  /**
   * The JVM of an agent compiles the code of its loop for about this long after the start, which
   * must not count as idle use.
   */
  private static final Duration AGENT_WARM_UP = Duration.ofSeconds(100);

  /** Excludes the cost of starting the sensors. */
  private static final Duration SENSOR_WARM_UP = Duration.ofSeconds(20);

  /** How often every agent is restarted. */
  static final int STARTS = 3;

  private static final Duration STEADY_LIMIT = Duration.ofSeconds(60);

  private AtRestRun() {}

  /**
   * @param environment a running and steady environment
   */
  static AtRest of(ContainerEnvironment environment, World world) {
    Moment origin = world.monotonic();
    AtRest.Span closed = span(environment, world, origin, AGENT_WARM_UP);
    AtRest.Span open;
    try (var _ = new OpenSensors(environment, world)) {
      open = span(environment, world, origin, SENSOR_WARM_UP);
    }
    return AtRest.of(closed, open, starts(environment));
  }

  /** Only the largest use of any agent with the sensors off, as a share of one core. */
  static double agentCores(ContainerEnvironment environment, World world) {
    AtRest.Span closed = span(environment, world, world.monotonic(), AGENT_WARM_UP);
    return IntStream.range(0, closed.to().agents().size())
        .mapToDouble(agent -> closed.cores(AtRest.Reading::agents, agent))
        .max()
        .orElseThrow();
  }

  private static List<Duration> starts(ContainerEnvironment environment) {
    List<Duration> starts = new ArrayList<>();
    for (int i = 0; i < STARTS; i++) {
      environment.nodes().forEach(node -> starts.add(AgentStart.on(node)));
      environment.awaitSteady(STEADY_LIMIT);
    }
    return starts;
  }

  private static AtRest.Span span(
      ContainerEnvironment environment, World world, Moment origin, Duration warmUp) {
    world.sleep(warmUp);
    AtRest.Reading from = reading(environment, world, origin);
    world.sleep(SPAN);
    return new AtRest.Span(from, reading(environment, world, origin));
  }

  private static AtRest.Reading reading(
      ContainerEnvironment environment, World world, Moment origin) {
    var uses = PartUses.now(ContainerEngine.connect(), environment.allContainers());
    var agents = environment.agentUses().stream().map(AgentUse::use).toList();
    return new AtRest.Reading(uses, agents, CpuTime.used(), world.monotonic().since(origin));
  }
}
