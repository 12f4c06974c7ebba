package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.Plans;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.Sessions.Entry;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.RealWorld;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A spare beside an environment in which a trial has left rows: when it is taken it is empty, has
 * the same leader as before, and is ready in less time than a lease lasts, whether or not its own
 * lease expired while it was frozen. {@code scenarios/benchmarks/measure --turnover} measures that
 * time.
 */
@Tag("container")
@Tag("full")
class SpareIT {
  private static final Duration SECOND = Duration.ofSeconds(1);

  /** The lease is long, so that a busy machine has taken the spare before it would end. */
  private static final EnvironmentPlan PLAN =
      Plans.read(
          "spare", "nodes: 2\nstore: { members: 1 }\nagent: { kind: reference, ttl: 20s }\n");

  private static Started trial;

  @BeforeAll
  static void start() throws Exception {
    trial = new Started(PLAN);
    append(trial.environment, 7);
  }

  @AfterAll
  static void end() {
    trial.close();
  }

  private static void append(Environment environment, long number) throws Exception {
    try (Session session = environment.sessions().open(new Entry.Primary(), Started.LIMIT)) {
      session.append("w", number, Started.LIMIT);
      session.writeRegister("r", number, Started.LIMIT);
    }
  }

  /**
   * Takes a spare that was frozen for {@code time}, and checks that it is a separate, empty
   * environment.
   */
  private static Duration take(Duration time) throws Exception {
    try (SpareEnvironment spare = new SpareEnvironment(PLAN, RealWorld.of(1))) {
      spare.prepare();
      Thread.sleep(time);
      long begin = System.nanoTime();
      try (Environment taken = spare.take()) {
        Duration passed = Duration.ofNanos(System.nanoTime() - begin);
        System.out.printf("a spare frozen for %s is taken in %s%n", time, passed);
        assertNoTrace(taken);
        append(taken, 1);
        assertThat(latest(taken)).isEqualTo(1);
        assertThat(latest(trial.environment)).isEqualTo(7);
        return passed;
      }
    }
  }

  /** No row, and no failover: the timeline is that of every environment after its start. */
  private static void assertNoTrace(Environment environment) throws Exception {
    for (NodeName node : PLAN.nodes()) {
      assertThat(timeline(environment, node)).isEqualTo(timeline(trial.environment, node));
      try (Session session = environment.sessions().open(new Entry.Beside(node), Started.LIMIT)) {
        assertThat(session.readLatest("w", Started.LIMIT).value()).isZero();
        assertThat(session.readRegister("r", Started.LIMIT).value()).isZero();
      }
    }
  }

  private static int timeline(Environment environment, NodeName node) {
    return environment.probes().server(node, Started.LIMIT).timeline().orElseThrow();
  }

  private static long latest(Environment environment) throws Exception {
    try (Session session = environment.sessions().open(new Entry.Primary(), Started.LIMIT)) {
      return session.readLatest("w", Started.LIMIT).value();
    }
  }

  @Test
  void a_spare_with_a_valid_lease_is_ready_within_the_ttl() throws Exception {
    assertThat(take(SECOND)).isLessThan(PLAN.agent().timeToLive());
  }

  @Test
  void a_spare_with_an_expired_lease_is_ready_within_the_ttl() throws Exception {
    Duration lease = PLAN.agent().timeToLive();
    assertThat(take(lease.plus(SECOND))).isLessThan(lease);
  }
}
