package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.fault.Fault;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.Probes.ClusterView;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.sessions.JdbcConnector;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.RealWorld;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.awaitility.Awaitility;

/** A running environment that the tests of one class share. */
final class Started implements AutoCloseable {
  /** For whatever has to come about, however busy the machine is. */
  static final Duration PATIENCE = Duration.ofMinutes(2);

  /** For one call that has to succeed. */
  static final Duration LIMIT = Duration.ofSeconds(15);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

  final ContainerEnvironment environment;

  Started(EnvironmentPlan plan) {
    this(new ContainerEnvironment(plan, RealWorld.of(1)));
  }

  Started(ContainerEnvironment environment) {
    this.environment = environment;
    try {
      environment.start();
    } catch (RuntimeException | Error e) {
      environment.close();
      throw e;
    }
  }

  /** Waits until there is one. */
  NodeName leader() {
    return awaitNode(ClusterView::leader);
  }

  /** One that streams; waits until there is one. */
  NodeName replica() {
    return awaitNode(cluster -> cluster.streaming().stream().findFirst());
  }

  private NodeName awaitNode(Function<ClusterView, Optional<NodeName>> role) {
    List<NodeName> found = new ArrayList<>();
    eventually(() -> {
      role.apply(environment.probes().cluster(LIMIT)).ifPresent(found::add);
      return !found.isEmpty();
    });
    return found.getFirst();
  }

  /** The link by which clients reach the server of {@code node}. */
  Link besideLink(NodeName node) {
    return new Link(Link.CLIENTS, node.value(), ServicePorts.POSTGRESQL);
  }

  /** Applies {@code fault} and checks that it has an effect. */
  AppliedFault applyAndCheck(Fault fault) throws FaultUnavailable {
    AppliedFault applied = environment.faults().apply(fault);
    var seen = applied.observeEffect(PATIENCE);
    System.out.println(
        fault.yamlName() + " " + applied.targets() + " by " + applied.means() + ": " + seen);
    assertThat(seen).as("seen to bite").isPresent();
    return applied;
  }

  /** The answer of the server of {@code node} to a statement, not through a link. */
  String ask(NodeName node, String statement) throws SQLException {
    Endpoint endpoint = environment.containers().addresses().of(node, ServicePorts.POSTGRESQL);
    try (Connection connection =
            JdbcConnector.open(
                endpoint, environment.clients().logins().workload(), new Properties(), LIMIT);
        ResultSet row = connection.createStatement().executeQuery(statement)) {
      assertThat(row.next()).isTrue();
      return row.getString(1);
    }
  }

  /** By how much the wall clock of the server of {@code node} is ahead of this machine's. */
  Duration clockAhead(NodeName node) throws SQLException {
    String seconds = ask(node, "select extract(epoch from clock_timestamp())");
    return Duration.ofMillis(
        Math.round(Double.parseDouble(seconds) * 1000) - System.currentTimeMillis());
  }

  /** The container of a node, a store member or the proxy. */
  MemberContainer member(NodeName name) {
    return environment.containers().member(name);
  }

  /**
   * Waits until {@code condition} holds. A check that fails is repeated, because servers and agents
   * refuse calls while they change roles; the last failure is the cause of the error in the end.
   */
  static void eventually(Callable<Boolean> condition) {
    Awaitility.await()
        .pollInterval(POLL_INTERVAL)
        .atMost(PATIENCE)
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(condition.call()).isTrue());
  }

  void awaitSteady() {
    environment.awaitSteady(PATIENCE);
  }

  @Override
  public void close() {
    environment.close();
  }
}
