package dev.ordeal.simulation;

import static dev.ordeal.simulation.SimulationTestSupport.SECOND;
import static dev.ordeal.simulation.SimulationTestSupport.isPrimary;
import static dev.ordeal.simulation.SimulationTestSupport.leader;
import static dev.ordeal.simulation.SimulationTestSupport.others;
import static dev.ordeal.simulation.SimulationTestSupport.until;
import static dev.ordeal.simulation.SimulationTestSupport.writes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.Operation;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.World;
import dev.ordeal.yaml.Problems;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The store is restored from a snapshot that was taken before a switchover. */
final class RestoredStoreTest {
  private record Story(NodeName former, NodeName present, Runnable restore) {}

  @ParameterizedTest
  @CsvSource({"asynchronous, etcd", "quorum, etcd", "quorum, consul", "quorum, zookeeper"})
  void the_running_primary_stays_the_leader(String replication, String store) {
    SimulationTestSupport.run(
        plan(replication, store),
        (world, environment) -> {
          Story story = snapshotAndSwitchover(world, environment);
          story.restore().run();
          for (int i = 0; i < 300; i++) {
            assertThat(isPrimary(environment, story.former())).as("the former leader").isFalse();
            assertThat(isPrimary(environment, story.present())).as("the present leader").isTrue();
            world.sleep(Duration.ofMillis(50));
          }
          assertThat(leader(environment)).isEqualTo(story.present());
          assertThat(writes(environment, 2)).isTrue();
          assertThat(switchOver(world, environment, story.former()))
              .isLessThan(SECOND.multipliedBy(3));
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"etcd", "consul", "zookeeper"})
  void without_a_primary_the_member_with_the_most_wal_is_elected(String store) {
    SimulationTestSupport.run(
        plan("asynchronous", store),
        (world, environment) -> {
          Story story = snapshotAndSwitchover(world, environment);
          SimulatedNode former = cluster(environment).node(story.former());
          former.server().kill();
          former.freezeAgent();
          for (int i = 2; i < 20; i++) {
            assertThat(writes(environment, i)).isTrue();
          }
          environment.plan().store().members().forEach(cluster(environment).store()::kill);
          until(world, SECOND.multipliedBy(60), () -> !isPrimary(environment, story.present()));
          former.thawAgent();
          world.sleep(SECOND.multipliedBy(30));
          story.restore().run();
          until(world, SECOND.multipliedBy(60), () -> writes(environment, 20));
          assertThat(leader(environment)).isNotEqualTo(story.former());
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"etcd", "consul", "zookeeper"})
  void the_former_leader_is_not_promoted_while_an_unreachable_primary_takes_writes(String store) {
    SimulationTestSupport.run(
        plan("asynchronous", store),
        (world, environment) -> {
          Story story = snapshotAndSwitchover(world, environment);
          cluster(environment).node(story.present()).freezeAgent();
          story.restore().run();
          until(
              world,
              SECOND.multipliedBy(90),
              () -> {
                List<NodeName> primaries =
                    environment.plan().nodes().stream()
                        .filter(node -> isPrimary(environment, node))
                        .toList();
                assertThat(primaries).hasSizeLessThan(2);
                return !primaries.isEmpty() && !primaries.contains(story.present());
              });
        });
  }

  private static Story snapshotAndSwitchover(World world, Environment environment) {
    NodeName former = leader(environment);
    NodeName present = others(environment, former).getFirst();
    world.sleep(SECOND.multipliedBy(3));
    Runnable restore = cluster(environment).store().snapshot();
    switchOver(world, environment, present);
    world.sleep(SECOND.multipliedBy(15));
    assertThat(writes(environment, 1)).isTrue();
    return new Story(former, present, restore);
  }

  private static Duration switchOver(World world, Environment environment, NodeName to) {
    var request = new Operation.Switchover(leader(environment), Optional.of(to));
    var start = world.monotonic();
    var answer = environment.operations().perform(request, SECOND.multipliedBy(30));
    assertThat(answer.describe()).startsWith("200 ");
    return world.monotonic().since(start);
  }

  private static SimulatedCluster cluster(Environment environment) {
    return ((SimulatedEnvironment) environment).running();
  }

  private static EnvironmentPlan plan(String replication, String store) {
    var problems = new Problems();
    String text =
        "agent: {ttl: 30s, loop-wait: 10s, retry-timeout: 10s}\nreplication: {mode: %s}\n"
                .formatted(replication)
            + "store: {kind: %s}\n".formatted(store);
    return EnvironmentReader.read("written", "written.yaml", text, problems)
        .orElseThrow(() -> new AssertionError(problems.inOrder().toString()));
  }
}
