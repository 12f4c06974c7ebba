package dev.ordeal.simulation;

import static dev.ordeal.simulation.SimulationTestSupport.SECOND;
import static dev.ordeal.simulation.SimulationTestSupport.isPrimary;
import static dev.ordeal.simulation.SimulationTestSupport.leader;
import static dev.ordeal.simulation.SimulationTestSupport.others;
import static dev.ordeal.simulation.SimulationTestSupport.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.agent.SimulatedAgent;
import dev.ordeal.world.World;
import dev.ordeal.yaml.Problems;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The takeover on stores that cannot tell the time left of a lease, with a {@code ttl} of 30 s. The
 * leader's agent is frozen, so its server accepts writes until the guardian's deadline.
 */
final class SessionStoresTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kind: consul                               | 30
          kind: zookeeper                            | 30
          kind: zookeeper, max-session-timeout: 10s  | 10
          kind: consul, session-ttl-min: 20s         | 40
          """)
  void after_an_ordinary_expiry_no_replica_waits_any_longer(String store, int granted) {
    takesOver(store, granted, _ -> {});
  }

  @ParameterizedTest
  @ValueSource(strings = {"kind: consul", "kind: zookeeper"})
  void after_a_session_is_ended_from_outside_the_replicas_wait_for_the_deadline(String store) {
    takesOver(
        store,
        30,
        environment ->
            assertThat(
                    cluster(environment)
                        .store()
                        .revokeLeaseOf(SimulatedAgent.prefix(environment.plan()) + "leader"))
                .isPresent());
  }

  @ParameterizedTest
  @ValueSource(strings = {"kind: consul", "kind: zookeeper"})
  void after_all_keys_are_deleted_the_replicas_wait_for_a_time_to_live(String store) {
    takesOver(
        store,
        30,
        environment ->
            assertThat(
                    cluster(environment)
                        .store()
                        .deleteBelow(SimulatedAgent.prefix(environment.plan())))
                .isPositive());
  }

  private static void takesOver(String store, int seconds, Consumer<Environment> afterFreeze) {
    SimulationTestSupport.run(
        plan(store),
        (world, environment) -> {
          world.sleep(SECOND.multipliedBy(17));
          NodeName former = leader(environment);
          cluster(environment).node(former).freezeAgent();
          afterFreeze.accept(environment);
          assertThat(untilPromotion(world, environment, former))
              .isBetween(SECOND.multipliedBy(seconds - 3), SECOND.multipliedBy(seconds + 3));
        });
  }

  private static Duration untilPromotion(World world, Environment environment, NodeName former) {
    return until(
        world,
        SECOND.multipliedBy(100),
        () -> {
          boolean promoted =
              others(environment, former).stream().anyMatch(node -> isPrimary(environment, node));
          assertThat(promoted && isPrimary(environment, former)).as("two primaries").isFalse();
          return promoted;
        });
  }

  private static SimulatedCluster cluster(Environment environment) {
    return ((SimulatedEnvironment) environment).running();
  }

  private static EnvironmentPlan plan(String store) {
    var problems = new Problems();
    String text =
        "agent: {ttl: 30s, loop-wait: 10s, retry-timeout: 10s}\nstore: {%s}\n".formatted(store);
    return EnvironmentReader.read("written", "written.yaml", text, problems)
        .orElseThrow(() -> new AssertionError(problems.inOrder().toString()));
  }
}
