package dev.ordeal.benchmarks;

import dev.ordeal.containers.engine.PartUse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/**
 * The resource use of an idle environment with the sensors off and on, and the start times of its
 * agents.
 *
 * @param parts every container, followed by Ordeal's own process
 * @param agents the agent process of each node, which is included in its container
 * @param starts the times from start to readiness of the agents; never empty
 */
record AtRest(List<Part> parts, List<Part> agents, List<Duration> starts) {
  /** Maximum memory of an environment in bytes. */
  static final long MEMORY_LIMIT = 1536L << 20;

  /** Maximum use of the sensors as a share of one core. */
  static final double SENSORS_LIMIT = 0.15;

  /** Maximum resident memory of an agent in bytes. */
  static final long AGENT_MEMORY_LIMIT = 100L << 20;

  /** Maximum use of an agent with the sensors off, as a share of one core. */
  static final double AGENT_LIMIT = 0.02;

  /** Maximum time from the start of an agent until it is ready. */
  static final Duration START_LIMIT = Duration.ofMillis(1_200);

  /** The name of Ordeal's own process among the parts. */
  static final String ITSELF = "Ordeal itself";

  /**
   * @param memoryBytes 0 for Ordeal itself, whose memory does not count for the environment
   * @param closed the share of one core with the sensors off
   * @param open the same with the sensors on
   */
  record Part(String name, long memoryBytes, double closed, double open) {
    /** The additional use due to the sensors, as a share of one core. */
    double sensors() {
      return open - closed;
    }
  }

  AtRest {
    parts = List.copyOf(parts);
    agents = List.copyOf(agents);
    starts = List.copyOf(starts);
  }

  /** The readings at the start and the end of a period. */
  record Span(Reading from, Reading to) {
    double cores(Function<Reading, List<PartUse>> selector, int index) {
      return selector.apply(to).get(index).coresSince(selector.apply(from).get(index));
    }

    double itself() {
      double used = to.itself().minus(from.itself()).toNanos();
      return used / to.at().minus(from.at()).toNanos();
    }
  }

  /**
   * @param itself the CPU time of Ordeal's own process
   * @param at the time of the reading, relative to an arbitrary origin
   */
  record Reading(List<PartUse> uses, List<PartUse> agents, Duration itself, Duration at) {}

  static AtRest of(Span closed, Span open, List<Duration> starts) {
    List<Part> parts = new ArrayList<>(parts(closed, open, Reading::uses));
    parts.add(new Part(ITSELF, 0, closed.itself(), open.itself()));
    return new AtRest(parts, parts(closed, open, Reading::agents), starts);
  }

  private static List<Part> parts(
      Span closed, Span open, Function<Reading, List<PartUse>> selector) {
    List<Part> parts = new ArrayList<>();
    List<PartUse> last = selector.apply(closed.to());
    for (int i = 0; i < last.size(); i++) {
      parts.add(
          new Part(
              last.get(i).part(),
              last.get(i).memoryBytes(),
              closed.cores(selector, i),
              open.cores(selector, i)));
    }
    return parts;
  }

  /** The sum of all parts. */
  Part total() {
    return new Part(
        "total",
        parts.stream().mapToLong(Part::memoryBytes).sum(),
        parts.stream().mapToDouble(Part::closed).sum(),
        parts.stream().mapToDouble(Part::open).sum());
  }

  /** The largest resident memory of any agent. */
  long agentMemoryBytes() {
    return agents.stream().mapToLong(Part::memoryBytes).max().orElse(0);
  }

  /** The largest use of any agent with the sensors off, as a share of one core. */
  double agentCores() {
    return agents.stream().mapToDouble(Part::closed).max().orElse(0);
  }

  /** The longest start time. */
  Duration slowestStart() {
    return Collections.max(starts);
  }

  boolean isGood() {
    return total().memoryBytes() <= MEMORY_LIMIT
        && total().sensors() <= SENSORS_LIMIT
        && agentMemoryBytes() <= AGENT_MEMORY_LIMIT
        && agentCores() <= AGENT_LIMIT
        && slowestStart().compareTo(START_LIMIT) <= 0;
  }
}
