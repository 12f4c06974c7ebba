package dev.ordeal.explore;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.Replication;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.random.RandomGenerator;

/**
 * Generates random parts of steps; the same random stream gives the same ones.
 *
 * @param members the members of the store that faults may target
 * @param target the node that faults target; empty for any
 */
record RandomSteps(
    RandomGenerator random,
    EnvironmentPlan plan,
    List<FaultKind> faultKinds,
    List<NodeName> members,
    Optional<NodeName> target) {
  private static final double SHORTEST_MILLIS = 150;
  private static final double LONGEST_MILLIS = 20_000;
  private static final double SOONEST_NANOS = 1e5;
  private static final double SOON_NANOS = 2e9;
  private static final int LONGEST_WAIT_MILLIS = 4_000;
  private static final int SHORT_WAIT_MILLIS = 300;

  static RandomSteps of(RandomGenerator random, EnvironmentPlan plan, int version) {
    return new RandomSteps(
        random, plan, FaultKind.of(version, plan), plan.store().members(), Optional.empty());
  }

  /** A copy that always chooses the same member of the store. */
  RandomSteps withOneMember() {
    return new RandomSteps(random, plan, faultKinds, List.of(pick(members)), target);
  }

  /** A copy that always chooses this node. */
  RandomSteps targeting(NodeName node) {
    return new RandomSteps(random, plan, faultKinds, members, Optional.of(node));
  }

  /**
   * A random target: the leader in half of all cases, otherwise a node by name or, with synchronous
   * replication, by its replication role.
   */
  String node() {
    if (target.isPresent()) {
      return target.get().value();
    }
    if (random.nextBoolean()) {
      return "leader";
    }
    boolean synchronous = plan.replication().mode() == Replication.Mode.SYNCHRONOUS;
    return synchronous && random.nextBoolean()
        ? pick("synchronous-standby", "asynchronous-standby")
        : pick(plan.nodes()).value();
  }

  String member() {
    boolean any = members.size() > 1;
    return any && random.nextInt(3) == 0 ? "dcs-leader" : pick(members).value();
  }

  String manner() {
    return pick("silence", "refusal", "stall");
  }

  /** A random duration of a fault, log-uniform from 150 ms to 20 s. */
  Duration duration() {
    return Duration.ofMillis(Math.round(between(SHORTEST_MILLIS, LONGEST_MILLIS)));
  }

  /** A random delay during a running operation, log-uniform from 0.1 ms to 2 s. */
  Duration soon() {
    return Duration.ofNanos(Math.round(between(SOONEST_NANOS, SOON_NANOS)));
  }

  /** A log-uniform random number. */
  private double between(double least, double most) {
    return least * Math.exp(Math.log(most / least) * random.nextDouble());
  }

  /**
   * A random delay before the next step: short, up to 4 s, or about as long as a lease, when
   * another node may be promoted.
   */
  Duration after() {
    return switch (random.nextInt(5)) {
      case 0, 1 -> Duration.ofMillis(random.nextInt(SHORT_WAIT_MILLIS));
      case 2, 3 -> Duration.ofMillis(random.nextInt(LONGEST_WAIT_MILLIS));
      default -> {
        int timeToLive = Math.toIntExact(plan.agent().timeToLive().toMillis());
        yield Duration.ofMillis(between(timeToLive * 3 / 4, timeToLive * 3 / 2));
      }
    };
  }

  /** A final pause of 5 to 15 s, in which the last fault takes effect before it is healed. */
  DraftStep finalWait() {
    return DraftStep.waiting(between(5, 15));
  }

  /** A uniform random number, both ends included. */
  int between(int least, int most) {
    return least + random.nextInt(most - least + 1);
  }

  String pick(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  <T> T pick(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  /** A map as in a scenario file, from alternating keys and values. */
  static SequencedMap<String, Object> group(Object... keysAndValues) {
    SequencedMap<String, Object> group = new LinkedHashMap<>();
    for (int i = 0; i < keysAndValues.length; i += 2) {
      group.put(String.valueOf(keysAndValues[i]), keysAndValues[i + 1]);
    }
    return group;
  }
}
