package dev.ordeal.benchmarks;

import dev.ordeal.containers.ContainerEnvironment;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.plan.FastFailoverSetting;
import dev.ordeal.environment.running.Operation;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What {@code fast_failover} costs: the CPU time of idle agents, and writes per second with the
 * setting on and off, in turn in one cluster.
 *
 * @param agentCores the largest use of any idle agent with the setting on, as a share of one core
 */
record FastFailoverCost(double agentCores, List<Round> rounds) {
  static final String ENVIRONMENT = "three-nodes-fast-failover";
  static final int ROUNDS = 21;
  static final double AGENT_LIMIT = 0.03;
  static final double LEAST_RATIO = 0.97;

  private static final Duration WARM_UP = Duration.ofSeconds(10);
  private static final Duration RECONFIGURE_LIMIT = Duration.ofSeconds(10);

  /** The agents watch the configuration; this is ample for their probes to start or end. */
  private static final Duration TAKES_EFFECT = Duration.ofMillis(500);

  /** Writes per second. */
  record Round(double on, double off) {
    double ratio() {
      return on / off;
    }
  }

  FastFailoverCost {
    rounds = List.copyOf(rounds);
  }

  /**
   * @param environment running and steady, with the setting on
   */
  static FastFailoverCost of(ContainerEnvironment environment, World world) {
    double agentCores = AtRestRun.agentCores(environment, world);
    try (var clients =
        new ClosedLoopClients(world, environment.sessions(), "cost", Throughput.CLIENTS)) {
      clients.writesPerSecond(WARM_UP);
      List<Round> rounds = new ArrayList<>();
      for (int i = 0; i < ROUNDS; i++) {
        // The order alternates, since the table grows.
        boolean onFirst = i % 2 == 0;
        double first = writesPerSecond(environment, world, clients, onFirst);
        double second = writesPerSecond(environment, world, clients, !onFirst);
        rounds.add(onFirst ? new Round(first, second) : new Round(second, first));
      }
      return new FastFailoverCost(agentCores, rounds);
    }
  }

  private static double writesPerSecond(
      ContainerEnvironment environment, World world, ClosedLoopClients clients, boolean on) {
    var change =
        new Operation.Reconfigure(
            new TreeMap<>(Map.of(FastFailoverSetting.NAME, String.valueOf(on))));
    var answer = environment.operations().perform(change, RECONFIGURE_LIMIT);
    if (!answer.accepted()) {
      throw new EnvironmentFailed(
          "could not set " + FastFailoverSetting.NAME + ": " + answer.text());
    }
    world.sleep(TAKES_EFFECT);
    return clients.writesPerSecond(Throughput.TIME);
  }

  /** The round with the median ratio. */
  Round median() {
    return rounds.stream()
        .sorted(Comparator.comparing(Round::ratio))
        .toList()
        .get(rounds.size() / 2);
  }

  boolean isGood() {
    return agentCores <= AGENT_LIMIT && median().ratio() >= LEAST_RATIO;
  }
}
