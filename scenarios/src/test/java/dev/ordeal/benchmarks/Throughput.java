package dev.ordeal.benchmarks;

import dev.ordeal.containers.ContainerEnvironment;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Compares the writes per second through the proxy with and without the fault-injecting links, by
 * the same number of clients to the same server in turn.
 */
record Throughput(List<Round> rounds) {
  /** The number of clients, each writing as fast as it is answered. */
  static final int CLIENTS = 8;

  /** The duration of each measurement in a round. */
  static final Duration TIME = Duration.ofSeconds(3);

  /** The number of rounds. */
  static final int ROUNDS = 5;

  private static final Duration WARM_UP = Duration.ofSeconds(2);

  /** Writes per second with and without links, measured one after the other. */
  record Round(double throughLinks, double withoutLinks) {
    double ratio() {
      return throughLinks / withoutLinks;
    }
  }

  Throughput {
    rounds = List.copyOf(rounds);
  }

  /**
   * @param environment a running and steady environment
   */
  static Throughput of(ContainerEnvironment environment, World world) {
    try (var links = new ClosedLoopClients(world, environment.sessions(), "links", CLIENTS);
        var direct =
            new ClosedLoopClients(world, DirectProxy.start(environment), "direct", CLIENTS)) {
      links.writesPerSecond(WARM_UP);
      direct.writesPerSecond(WARM_UP);
      List<Round> rounds = new ArrayList<>();
      for (int i = 0; i < ROUNDS; i++) {
        rounds.add(new Round(links.writesPerSecond(TIME), direct.writesPerSecond(TIME)));
      }
      return new Throughput(rounds);
    }
  }

  /** The round with the median ratio. */
  Round median() {
    return rounds.stream()
        .sorted(Comparator.comparing(Round::ratio))
        .toList()
        .get(rounds.size() / 2);
  }
}
