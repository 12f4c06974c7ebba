package dev.ordeal.simulation;

import static dev.ordeal.simulation.SimulationTestSupport.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.containers.addresses.AddressPlan;
import dev.ordeal.containers.addresses.Subnet;
import dev.ordeal.environment.Component;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.fault.Kill;
import dev.ordeal.environment.plan.ClientRoute;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.LinkList;
import dev.ordeal.environment.plan.Plans;
import dev.ordeal.environment.plan.ProxyPlan;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.environment.running.Sessions;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Reach;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.evidence.Sensor;
import dev.ordeal.names.NodeName;
import dev.ordeal.sensors.SamplingIntervals;
import dev.ordeal.sensors.Sensors;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.ports.Decorator;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Links, addresses, sensors and faults follow the route of the plan. */
final class ClientRouteTest {
  private static final NodeName EAST = new NodeName("east");
  private static final NodeName WEST = new NodeName("west");
  private static final EnvironmentPlan DIRECT = through();
  private static final EnvironmentPlan TWO = through(EAST, WEST);
  private static final List<Link> TO_NODES =
      List.of(new Link(Link.CLIENTS, "node1", 5432), new Link(Link.CLIENTS, "node2", 5432));

  private static EnvironmentPlan through(NodeName... names) {
    List<ProxyPlan> proxies =
        Stream.of(names)
            .map(name ->
                Plans.read("proxy", "proxy: { name: " + name + " }").route().proxies().getFirst())
            .toList();
    return Plans.read("route", "nodes: 2\nstore: { members: [store] }")
        .withRoute(ClientRoute.through(proxies));
  }

  @Test
  void without_a_proxy_clients_are_linked_to_the_nodes_only() {
    assertThat(DIRECT.members()).map(NodeName::value).containsExactly("node1", "node2", "store");
    assertThat(DIRECT.writeLinks()).isEqualTo(TO_NODES);
    assertThat(DIRECT.readLinks()).isEqualTo(TO_NODES);
    assertThat(LinkList.of(DIRECT))
        .map(Link::toString)
        .containsExactly(
            "link node1->node2:5432",
            "link node1->node2:8008",
            "link node1->store:2379",
            "link node2->node1:5432",
            "link node2->node1:8008",
            "link node2->store:2379",
            "link clients->node1:5432",
            "link clients->node2:5432");
  }

  @Test
  void without_a_proxy_no_node_is_taken_for_the_primary() {
    assertThatThrownBy(() -> new Sessions.Entry.Primary().link(DIRECT))
        .isInstanceOf(EnvironmentFailed.class)
        .hasMessageContaining("without a proxy");
    assertThat(new Sessions.Entry.Beside(new NodeName("node2")).link(DIRECT))
        .isEqualTo(TO_NODES.getLast());
  }

  @Test
  void each_proxy_adds_its_own_links() {
    assertThat(TWO.writeLinks())
        .map(Link::toString)
        .containsExactly("link clients->east:5000", "link clients->west:5000");
    assertThat(TWO.readLinks())
        .map(Link::toString)
        .containsExactly("link clients->east:5001", "link clients->west:5001");
    List<Link> expected = new ArrayList<>(LinkList.of(DIRECT));
    for (String proxy : List.of("east", "west")) {
      expected.addAll(
          List.of(
              new Link(proxy, "node1", 5432),
              new Link(proxy, "node1", 8008),
              new Link(proxy, "node2", 5432),
              new Link(proxy, "node2", 8008),
              new Link(Link.CLIENTS, proxy, 5000),
              new Link(Link.CLIENTS, proxy, 5001)));
    }
    assertThat(LinkList.of(TWO)).containsExactlyInAnyOrderElementsOf(expected);
  }

  @Test
  void each_proxy_has_its_own_address_and_reaches_the_nodes_by_its_own_links() {
    var addresses = new AddressPlan(Subnet.all().getFirst(), TWO, Optional.empty());
    assertThat(TWO.members().stream().map(addresses::of)).hasSize(5).doesNotHaveDuplicates();
    assertThat(addresses.hostsOf(WEST)).containsOnlyKeys("node1", "node2");
    assertThat(addresses.hostsOf(WEST).values())
        .doesNotContainAnyElementsOf(addresses.hostsOf(EAST).values());
  }

  @Test
  void there_is_one_sensor_for_each_proxy() {
    assertThat(proxySensors(DIRECT)).isEmpty();
    assertThat(proxySensors(TWO)).containsExactly("east", "west");
  }

  @Test
  void a_fault_of_one_proxy_leaves_the_other_running() {
    SimulationTestSupport.run(
        TWO,
        (world, environment) -> {
          Probes probes = environment.probes();
          assertThat(probes.proxy(WEST, SECOND).reach()).isEqualTo(Reach.ANSWERED);
          environment.faults().apply(new Kill(new Component.Proxy(WEST)));
          assertThat(probes.proxy(WEST, SECOND).reach()).isEqualTo(Reach.REFUSED);
          assertThat(probes.proxy(EAST, SECOND).reach()).isEqualTo(Reach.ANSWERED);
          assertThat(SimulationTestSupport.writes(environment, 1)).isTrue();
        });
  }

  /** The targets of the proxy sensors that start for a running cluster. */
  private static List<String> proxySensors(EnvironmentPlan plan) {
    List<String> targets = new ArrayList<>();
    SimulatedWorld.run(
        7,
        SimulationLimits.USUAL,
        world -> {
          var cluster = new SimulatedCluster(plan, world, Decorator.NONE, Delays.shipped());
          cluster.start();
          var sensors =
              new Sensors(
                  world,
                  new ProxySensors(world, targets),
                  new SimulatedProbes(() -> cluster),
                  plan,
                  SamplingIntervals.USUAL);
          sensors.start();
          world.sleep(SECOND);
          sensors.stop();
          cluster.end();
        });
    return targets;
  }

  private record ProxySensors(World world, List<String> targets) implements Recorder {
    @Override
    public void record(Event event) {
      if (event instanceof Event.SensorStarted started && started.sensor() == Sensor.PROXY) {
        targets.add(started.target());
      }
    }

    @Override
    public long nowNs() {
      return world.monotonic().nanos();
    }
  }
}
