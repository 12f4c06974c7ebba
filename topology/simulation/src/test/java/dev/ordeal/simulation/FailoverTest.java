package dev.ordeal.simulation;

import static dev.ordeal.simulation.SimulationTestSupport.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.fault.Kill;
import dev.ordeal.environment.fault.Pause;
import dev.ordeal.environment.fault.PowerOff;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.Operation;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Failover, switchover and maintenance in a simulated environment without mistakes. */
final class FailoverTest {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(1);

  @ParameterizedTest
  @ValueSource(
      strings = {"three-nodes", "three-nodes-synchronous", "three-nodes-quorum", "five-stores"})
  void it_becomes_steady_and_takes_writes(String plan) {
    SimulationTestSupport.run(
        plan,
        (world, environment) -> {
          NodeName leader = SimulationTestSupport.leader(environment);
          assertThat(environment.probes().cluster(SECOND).streaming())
              .containsExactlyElementsOf(SimulationTestSupport.others(environment, leader));
          assertThat(SimulationTestSupport.writes(environment, 1)).isTrue();
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"three-nodes", "three-nodes-synchronous", "three-nodes-quorum"})
  void after_a_power_off_another_node_leads_when_the_lease_has_run_out(String plan) {
    SimulationTestSupport.run(
        plan,
        (world, environment) -> {
          assertThat(SimulationTestSupport.writes(environment, 1)).isTrue();
          world.sleep(SECOND);
          NodeName leader = SimulationTestSupport.leader(environment);
          var fault = environment.faults().apply(new PowerOff(leader));
          assertThat(fault.observeEffect(SECOND)).isPresent();
          Duration outage =
              SimulationTestSupport.until(
                  world,
                  Duration.ofSeconds(40),
                  () -> SimulationTestSupport.writes(environment, 2));
          Duration lease = environment.plan().agent().timeToLive();
          assertThat(outage).isBetween(lease.minusSeconds(2), lease.plusSeconds(3));
          NodeName next = SimulationTestSupport.leader(environment);
          assertThat(next).isNotEqualTo(leader);
          fault.heal();
          SimulationTestSupport.until(
              world,
              Duration.ofSeconds(20),
              () -> environment.probes().cluster(SECOND).streaming().contains(leader));
          var rows = environment.probes().rows(leader, "writer", SECOND).orElseThrow();
          assertThat(rows.present().getFirst().from()).isEqualTo(1);
          assertThat(rows.present().getLast().to()).isEqualTo(2);
        });
  }

  @Test
  void a_switchover_changes_the_leader_without_a_lease_running_out() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) -> {
          NodeName leader = SimulationTestSupport.leader(environment);
          NodeName next = SimulationTestSupport.others(environment, leader).getLast();
          var answer =
              environment
                  .operations()
                  .perform(
                      new Operation.Switchover(leader, Optional.of(next)), Duration.ofSeconds(30));
          assertThat(answer.describe()).startsWith("200 ");
          Duration outage =
              SimulationTestSupport.until(
                  world,
                  Duration.ofSeconds(10),
                  () -> SimulationTestSupport.writes(environment, 1));
          assertThat(outage).isLessThan(Duration.ofSeconds(3));
          assertThat(SimulationTestSupport.leader(environment)).isEqualTo(next);
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"three-nodes", "three-nodes-synchronous", "three-nodes-quorum"})
  void a_switchover_starts_no_race_for_the_leader_key(String plan) {
    SimulationTestSupport.run(
        plan,
        (world, environment) -> {
          assertThat(SimulationTestSupport.writes(environment, 1)).isTrue();
          NodeName leader = SimulationTestSupport.leader(environment);
          long racesBefore = races(environment);
          AtomicReference<Duration> free = new AtomicReference<>(Duration.ZERO);
          TaskGroup observer = world.group("eyes");
          observer.spawn(
              "look",
              () -> {
                while (true) {
                  if (environment.probes().cluster(SECOND).leader().isEmpty()) {
                    free.updateAndGet(sum -> sum.plus(POLL_INTERVAL));
                  }
                  world.sleep(POLL_INTERVAL);
                }
              });
          var answer =
              environment
                  .operations()
                  .perform(
                      new Operation.Switchover(leader, Optional.empty()), Duration.ofSeconds(30));
          assertThat(answer.describe()).startsWith("200 ");
          observer.kill();
          assertThat(SimulationTestSupport.leader(environment)).isNotEqualTo(leader);
          assertThat(races(environment)).isEqualTo(racesBefore);
          // Between its two requests the leader's agent needs one processing step.
          long step = Delays.shipped().agentStep().microseconds().getLast();
          assertThat(free.get()).isLessThan(Duration.ofMillis(10).plusNanos(step * 1000));
        });
  }

  /** PostgreSQL sends its last record to every standby before it ends, even to a frozen one. */
  @Test
  void the_old_leader_follows_soon_though_its_server_waits_for_a_frozen_standby() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) -> {
          NodeName leader = SimulationTestSupport.leader(environment);
          List<NodeName> others = SimulationTestSupport.others(environment, leader);
          environment.faults().apply(new Pause(new Component.Node(others.getLast())));
          var switchover = new Operation.Switchover(leader, Optional.of(others.getFirst()));
          var answer = environment.operations().perform(switchover, Duration.ofSeconds(30));
          assertThat(answer.describe()).startsWith("200 ");
          Duration back =
              SimulationTestSupport.until(
                  world,
                  Duration.ofSeconds(60),
                  () -> environment.probes().cluster(SECOND).streaming().contains(leader));
          assertThat(back).isLessThan(Duration.ofSeconds(5));
        });
  }

  /** The number of agents' decisions by the rule for a free leader key. */
  private static long races(Environment environment) {
    return ((SimulatedEnvironment) environment)
        .agentLogs().values().stream()
            .flatMap(List::stream)
            .filter(line -> line.endsWith("[leader-race]"))
            .count();
  }

  @Test
  void in_maintenance_writes_continue_without_the_store() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) -> {
          environment.operations().perform(new Operation.Maintenance(true), SECOND);
          world.sleep(Duration.ofSeconds(3));
          List<AppliedFault> kills = new ArrayList<>();
          for (NodeName member : environment.plan().store().members()) {
            kills.add(environment.faults().apply(new Kill(new Component.StoreMember(member))));
          }
          for (int number = 1; number <= 400; number++) {
            if (number == 200) {
              kills.forEach(AppliedFault::heal);
            }
            assertThat(SimulationTestSupport.writes(environment, number))
                .as("write " + number)
                .isTrue();
            world.sleep(Duration.ofMillis(50));
          }
        });
  }

  @Test
  void in_maintenance_no_replica_takes_over() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) -> {
          NodeName leader = SimulationTestSupport.leader(environment);
          environment.operations().perform(new Operation.Maintenance(true), SECOND);
          environment.faults().apply(new PowerOff(leader));
          world.sleep(Duration.ofSeconds(60));
          assertThat(environment.probes().cluster(SECOND).leader()).isEmpty();
        });
  }

  @Test
  void recycling_leaves_no_trace() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) -> {
          assertThat(SimulationTestSupport.writes(environment, 1)).isTrue();
          environment.faults().apply(new PowerOff(SimulationTestSupport.leader(environment)));
          environment.recycle();
          NodeName leader = SimulationTestSupport.leader(environment);
          assertThat(environment.probes().rows(leader, "writer", SECOND).orElseThrow().present())
              .isEmpty();
          assertThat(environment.probes().server(leader, SECOND).timeline()).contains(1);
        });
  }

  @Test
  void a_member_that_does_not_answer_during_an_election_is_logged_once() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) -> {
          NodeName leader = SimulationTestSupport.leader(environment);
          List<NodeName> others = SimulationTestSupport.others(environment, leader);
          SimulatedCluster cluster = ((SimulatedEnvironment) environment).running();
          cluster.node(leader).kill();
          // Later, so that its member key outlives the leader key.
          world.sleep(SECOND.multipliedBy(3));
          cluster.node(others.getFirst()).freezeAgent();
          SimulationTestSupport.until(
              world, Duration.ofSeconds(30), () -> SimulationTestSupport.writes(environment, 1));
          assertThat(cluster.node(others.getLast()).log().lines())
              .filteredOn(line -> line.contains("WARNING: no response from the REST API"))
              .singleElement()
              .asString()
              .contains(others.getFirst().value());
        });
  }
}
