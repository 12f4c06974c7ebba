package dev.ordeal.simulation;

import static dev.ordeal.simulation.SimulationTestSupport.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.environment.fault.Fault;
import dev.ordeal.environment.fault.Kill;
import dev.ordeal.environment.fault.Pause;
import dev.ordeal.environment.fault.Restart;
import dev.ordeal.environment.fault.Skew;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.World;
import dev.ordeal.yaml.Problems;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** When a leader keeps, loses and regains the leadership. */
final class LeadershipTest {
  private static final Duration PAUSE = Duration.ofMillis(50);

  /** Cuts all links to the store: leases expire. */
  private static List<Fault> cut(Environment environment) {
    List<String> nodes = names(environment.plan().nodes());
    List<String> members = names(environment.plan().store().members());
    return List.of(
        new Cut(
            environment.links().stream()
                .filter(link -> nodes.contains(link.source()))
                .filter(link -> members.contains(link.destination()))
                .map(link -> new Cut.Flow(link, true, true))
                .toList(),
            Cut.Manner.SILENCE));
  }

  private static List<String> names(List<NodeName> nodes) {
    return nodes.stream().map(NodeName::value).toList();
  }

  /** Kills all members of the store: leases survive until their restart. */
  private static List<Fault> killed(Environment environment) {
    return environment.plan().store().members().stream()
        .map(member -> (Fault) new Kill(new Component.StoreMember(member)))
        .toList();
  }

  static Stream<Function<Environment, List<Fault>>> storeAway() {
    return Stream.of(LeadershipTest::cut, LeadershipTest::killed);
  }

  @ParameterizedTest
  @MethodSource("storeAway")
  void in_failsafe_mode_writes_continue_while_the_store_is_away_and_after_its_return(
      Function<Environment, List<Fault>> faults) {
    SimulationTestSupport.run(
        "three-nodes-failsafe",
        (world, environment) -> {
          world.sleep(SECOND.multipliedBy(3));
          List<AppliedFault> applied =
              faults.apply(environment).stream().map(fault -> apply(environment, fault)).toList();
          assertWritesSucceed(world, environment, 1, 300);
          applied.forEach(AppliedFault::heal);
          assertWritesSucceed(world, environment, 301, 600);
        });
  }

  private static void assertWritesSucceed(World world, Environment environment, int from, int to) {
    for (int number = from; number <= to; number++) {
      assertThat(SimulationTestSupport.writes(environment, number)).as("write " + number).isTrue();
      world.sleep(PAUSE);
    }
  }

  private static AppliedFault apply(Environment environment, Fault fault) {
    try {
      return environment.faults().apply(fault);
    } catch (FaultUnavailable e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void a_server_unresponsive_for_longer_than_a_lease_loses_the_leadership() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) -> {
          NodeName leader = SimulationTestSupport.leader(environment);
          AppliedFault pause = apply(environment, new Pause(new Component.Server(leader)));
          Duration outage =
              SimulationTestSupport.until(
                  world,
                  SECOND.multipliedBy(60),
                  () -> SimulationTestSupport.writes(environment, 1));
          Duration lease = environment.plan().agent().timeToLive();
          assertThat(outage).isBetween(lease, lease.plusSeconds(3));
          assertThat(SimulationTestSupport.leader(environment)).isNotEqualTo(leader);
          pause.heal();
          SimulationTestSupport.until(
              world,
              SECOND.multipliedBy(20),
              () -> environment.probes().cluster(SECOND).streaming().contains(leader));
        });
  }

  @Test
  void a_briefly_unresponsive_server_keeps_the_leadership() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) -> {
          NodeName leader = SimulationTestSupport.leader(environment);
          AppliedFault pause = apply(environment, new Pause(new Component.Server(leader)));
          world.sleep(environment.plan().agent().timeToLive().minusSeconds(1));
          pause.heal();
          SimulationTestSupport.until(
              world, SECOND, () -> SimulationTestSupport.writes(environment, 1));
          world.sleep(SECOND.multipliedBy(10));
          assertThat(SimulationTestSupport.leader(environment)).isEqualTo(leader);
          assertThat(environment.probes().server(leader, SECOND).timeline()).contains(1);
        });
  }

  @Test
  void a_lone_node_leads_again_as_soon_as_it_is_started_again() {
    SimulationTestSupport.run(
        plan("nodes: 1\nagent: {ttl: 20s, loop-wait: 1s, retry-timeout: 3s}\n"),
        (world, environment) -> {
          Component agent = new Component.Agent(SimulationTestSupport.leader(environment));
          for (int i = 1; i <= 3; i++) {
            int number = i;
            apply(environment, new Restart(agent, SECOND));
            world.sleep(SECOND);
            Duration outage =
                SimulationTestSupport.until(
                    world,
                    SECOND.multipliedBy(60),
                    () -> SimulationTestSupport.writes(environment, number));
            assertThat(outage).as("start " + number).isLessThan(SECOND.multipliedBy(5));
            world.sleep(SECOND.multipliedBy(5));
          }
        });
  }

  /** By then the node has started as a replica, so its server no longer shows that it led. */
  @Test
  void a_lone_node_also_leads_soon_if_the_store_returns_after_it() {
    SimulationTestSupport.run(
        plan("nodes: 1\nagent: {ttl: 20s, loop-wait: 1s, retry-timeout: 3s}\n"),
        (world, environment) -> {
          assertThat(SimulationTestSupport.writes(environment, 1)).isTrue();
          Component agent = new Component.Agent(SimulationTestSupport.leader(environment));
          apply(environment, new Restart(agent, SECOND.multipliedBy(3)));
          world.sleep(SECOND.multipliedBy(2));
          List<AppliedFault> away =
              killed(environment).stream().map(fault -> apply(environment, fault)).toList();
          world.sleep(SECOND.multipliedBy(20));
          away.forEach(AppliedFault::heal);
          Duration outage =
              SimulationTestSupport.until(
                  world,
                  SECOND.multipliedBy(60),
                  () -> SimulationTestSupport.writes(environment, 2));
          assertThat(outage).isLessThan(SECOND.multipliedBy(5));
        });
  }

  /**
   * By the monotonic clock the lease is still valid, and the store is unreachable: only the wall
   * clock shows that it has expired.
   */
  @Test
  void a_leader_on_a_suspended_machine_does_not_rely_on_its_monotonic_clock() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) -> {
          NodeName leader = SimulationTestSupport.leader(environment);
          SimulatedNode node = ((SimulatedEnvironment) environment).running().node(leader);
          node.suspend();
          SimulationTestSupport.until(
              world, SECOND.multipliedBy(60), () -> SimulationTestSupport.writes(environment, 1));
          cut(environment).forEach(fault -> apply(environment, fault));
          node.resume();
          Duration untilDemotion =
              SimulationTestSupport.until(
                  world,
                  SECOND.multipliedBy(10),
                  () -> !SimulationTestSupport.isPrimary(environment, leader));
          assertThat(untilDemotion).isLessThan(SECOND);
        });
  }

  @Test
  void wall_clocks_set_forward_interrupt_no_writes() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) -> {
          NodeName leader = SimulationTestSupport.leader(environment);
          for (NodeName node : environment.plan().nodes()) {
            apply(environment, new Skew(node, Duration.ofHours(1)));
          }
          assertWritesSucceed(world, environment, 1, 200);
          assertThat(SimulationTestSupport.leader(environment)).isEqualTo(leader);
        });
  }

  private static EnvironmentPlan plan(String text) {
    var problems = new Problems();
    return EnvironmentReader.read("written", "written.yaml", text, problems)
        .orElseThrow(() -> new AssertionError(problems.inOrder().toString()));
  }
}
