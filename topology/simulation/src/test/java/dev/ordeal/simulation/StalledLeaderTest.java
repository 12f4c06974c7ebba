package dev.ordeal.simulation;

import static dev.ordeal.simulation.SimulationTestSupport.SECOND;
import static dev.ordeal.simulation.SimulationTestSupport.isPrimary;
import static dev.ordeal.simulation.SimulationTestSupport.leader;
import static dev.ordeal.simulation.SimulationTestSupport.others;
import static dev.ordeal.simulation.SimulationTestSupport.until;
import static dev.ordeal.simulation.SimulationTestSupport.writes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.environment.fault.Kill;
import dev.ordeal.environment.fault.Pause;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.Operation;
import dev.ordeal.names.NodeName;
import dev.ordeal.names.Role;
import dev.ordeal.world.World;
import dev.ordeal.yaml.Problems;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader that cannot finish its work does not leave the cluster without a server. */
final class StalledLeaderTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  @ParameterizedTest
  @ValueSource(strings = {"three-nodes", "three-nodes-synchronous", "three-nodes-quorum"})
  void another_node_takes_over_from_a_server_that_freezes_at_its_promotion(String plan) {
    SimulationTestSupport.run(
        plan,
        (world, environment) -> {
          assertThat(writes(environment, 1)).isTrue();
          world.sleep(Duration.ofSeconds(5));
          NodeName first = leader(environment);
          switchOver(world, environment, Optional.empty());
          Optional<NodeName> next = Optional.empty();
          while (next.isEmpty()) {
            world.sleep(Duration.ofMillis(1));
            next = environment.probes().cluster(SECOND).leader().filter(it -> !it.equals(first));
          }
          assertThat(isPrimary(environment, next.get())).isFalse();
          environment.faults().apply(new Pause(new Component.Server(next.get())));
          Duration outage = until(world, MINUTE, () -> writes(environment, 2));
          Duration lease = environment.plan().agent().timeToLive();
          assertThat(outage).isBetween(lease, lease.plusSeconds(10));
          assertHasFirstWrite(environment);
        });
  }

  @Test
  void a_switchover_to_a_standby_that_does_not_get_the_last_wal_is_canceled() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) -> {
          NodeName first = leader(environment);
          NodeName candidate = others(environment, first).getFirst();
          var replication =
              environment.links().stream()
                  .filter(link -> link.source().equals(candidate.value()))
                  .filter(link -> link.port() == ServicePorts.POSTGRESQL)
                  .map(link -> new Cut.Flow(link, true, true))
                  .toList();
          environment.faults().apply(new Cut(replication, Cut.Manner.SILENCE));
          assertThat(writes(environment, 1)).isTrue();
          switchOver(world, environment, Optional.of(candidate));
          until(world, MINUTE, () -> !isPrimary(environment, first));
          Duration outage = until(world, MINUTE, () -> writes(environment, 2));
          assertHasFirstWrite(environment);
          assertThat(leader(environment)).isEqualTo(first);
          assertThat(outage).isLessThan(Duration.ofSeconds(10));
        });
  }

  @Test
  void a_primary_that_fails_the_failsafe_check_soon_serves_reads() {
    var problems = new Problems();
    String plan =
        """
        store: { members: 1 }
        agent:
          ttl: 20s
          loop-wait: 2s
          retry-timeout: 3s
          configuration: { failsafe_mode: true }
        """;
    SimulationTestSupport.run(
        EnvironmentReader.read("failsafe", "failsafe.yaml", plan, problems).orElseThrow(),
        (world, environment) -> {
          world.sleep(Duration.ofSeconds(5));
          NodeName first = leader(environment);
          NodeName store = environment.plan().store().members().getFirst();
          environment.faults().apply(new Pause(new Component.StoreMember(store)));
          environment
              .faults()
              .apply(new Kill(new Component.Node(others(environment, first).getFirst())));
          Duration readOnly = until(world, MINUTE, () -> isReplica(environment, first));
          assertThat(readOnly).isBetween(Duration.ofSeconds(2), Duration.ofSeconds(7));
          for (int second = 0; second < 30; second++) {
            world.sleep(SECOND);
            assertThat(isReplica(environment, first)).as("after %d s", second).isTrue();
          }
        });
  }

  private static void switchOver(World world, Environment environment, Optional<NodeName> to) {
    var switchover = new Operation.Switchover(leader(environment), to);
    world
        .group("operator")
        .spawn("switchover", () -> environment.operations().perform(switchover, MINUTE));
  }

  private static boolean isReplica(Environment environment, NodeName node) {
    return environment.probes().server(node, SECOND).role().equals(Optional.of(Role.REPLICA));
  }

  private static void assertHasFirstWrite(Environment environment) {
    var rows = environment.probes().rows(leader(environment), "writer", SECOND).orElseThrow();
    assertThat(rows.present().getFirst().from()).isEqualTo(1);
  }
}
