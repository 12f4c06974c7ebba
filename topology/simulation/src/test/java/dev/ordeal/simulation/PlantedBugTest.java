package dev.ordeal.simulation;

import static dev.ordeal.simulation.SimulationTestSupport.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.environment.fault.Pause;
import dev.ordeal.environment.fault.PowerOff;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions.Entry;
import dev.ordeal.evidence.CommitResult;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.mistakes.PlantedBug;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A mistake has a visible effect only where it is planted. */
final class PlantedBugTest {
  @Test
  void a_primary_without_its_lease_goes_on_writing_only_where_that_is_planted() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) ->
            assertThat(bothCommit(world, environment)).as("two writers").isTrue(),
        PlantedBug.KEEPS_WRITING_WITHOUT_LEASE);
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) ->
            assertThat(bothCommit(world, environment)).as("two writers").isFalse());
  }

  private static boolean bothCommit(World world, Environment environment) throws Exception {
    NodeName old = SimulationTestSupport.leader(environment);
    List<Cut.Flow> fromStore =
        environment.links().stream()
            .filter(link -> link.source().equals(old.value()))
            .filter(link -> link.destination().startsWith(storeName(environment)))
            .map(link -> new Cut.Flow(link, true, true))
            .toList();
    environment.faults().apply(new Cut(fromStore, Cut.Manner.SILENCE));
    SimulationTestSupport.until(
        world,
        Duration.ofSeconds(40),
        () ->
            environment.probes().cluster(SECOND).leader().filter(n -> !n.equals(old)).isPresent());
    world.sleep(Duration.ofSeconds(3));
    return commits(environment, old)
        && commits(environment, SimulationTestSupport.leader(environment));
  }

  private static String storeName(Environment environment) {
    return environment.plan().store().members().getFirst().value().replaceAll("[0-9]+$", "");
  }

  private static boolean commits(Environment environment, NodeName node) {
    return environment.probes().commit(node, SECOND).result() == CommitResult.COMMITTED;
  }

  @Test
  void acknowledged_writes_are_lost_under_synchronous_load_only_where_that_is_planted() {
    SimulationTestSupport.run(
        "three-nodes-synchronous",
        (world, environment) -> assertThat(missing(world, environment)).isPositive(),
        PlantedBug.LOSES_ACKNOWLEDGED_WRITES);
    SimulationTestSupport.run(
        "three-nodes-synchronous",
        (world, environment) -> assertThat(missing(world, environment)).isZero());
  }

  /** The number of acknowledged writes lost when the primary fails during a replication outage. */
  private static long missing(World world, Environment environment) throws Exception {
    NodeName old = SimulationTestSupport.leader(environment);
    List<Cut.Flow> replication =
        environment.links().stream()
            .filter(link -> link.destination().equals(old.value()))
            .filter(link -> link.port() == ServicePorts.POSTGRESQL)
            .filter(link -> link.source().startsWith("node"))
            .map(link -> new Cut.Flow(link, true, true))
            .toList();
    assertThat(SimulationTestSupport.writes(environment, 1)).isTrue();
    var cut = environment.faults().apply(new Cut(replication, Cut.Manner.SILENCE));
    long acknowledged = 1;
    for (int number = 2; number <= 4; number++) {
      acknowledged += SimulationTestSupport.writes(environment, number) ? 1 : 0;
    }
    environment.faults().apply(new PowerOff(old));
    cut.heal();
    SimulationTestSupport.until(
        world, Duration.ofSeconds(60), () -> SimulationTestSupport.writes(environment, 101));
    var rows =
        environment
            .probes()
            .rows(SimulationTestSupport.leader(environment), "writer", SECOND)
            .orElseThrow();
    long kept =
        LongStream.rangeClosed(1, 4)
            .filter(number ->
                rows.present().stream()
                    .anyMatch(range -> range.from() <= number && number <= range.to()))
            .count();
    return Math.max(0, acknowledged - kept);
  }

  @Test
  void writes_reach_any_server_only_where_that_is_planted() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) -> assertThat(refusedAsReadOnly(environment)).isPositive(),
        PlantedBug.ROUTES_TO_ANY_SERVER);
    SimulationTestSupport.run(
        "three-nodes", (world, environment) -> assertThat(refusedAsReadOnly(environment)).isZero());
  }

  private static int refusedAsReadOnly(Environment environment) {
    int refused = 0;
    for (int number = 1; number <= 6; number++) {
      refused += SimulationTestSupport.writes(environment, number) ? 0 : 1;
    }
    return refused;
  }

  @Test
  void sessions_to_a_frozen_primary_stay_open_only_where_that_is_planted() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) ->
            assertThat(errorOfOldSession(world, environment)).isEqualTo("timeout"),
        PlantedBug.LEAVES_OLD_SESSIONS_OPEN);
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) ->
            assertThat(errorOfOldSession(world, environment)).isEqualTo("08006"));
  }

  /** The error of a session whose node froze after its login. */
  private static String errorOfOldSession(World world, Environment environment) throws Exception {
    NodeName old = SimulationTestSupport.leader(environment);
    try (Session session = environment.sessions().open(new Entry.Primary(), SECOND)) {
      session.append("writer", 1, SECOND);
      environment.faults().apply(new Pause(new Component.Node(old)));
      world.sleep(Duration.ofSeconds(5));
      session.append("writer", 2, SECOND);
      return "";
    } catch (SessionFailure failure) {
      return failure.error();
    }
  }
}
