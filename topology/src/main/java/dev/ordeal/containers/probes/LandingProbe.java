package dev.ordeal.containers.probes;

import dev.ordeal.containers.addresses.Addresses;
import dev.ordeal.containers.sessions.JdbcConnector.Login;
import dev.ordeal.containers.sessions.SingleStatement;
import dev.ordeal.environment.Probes.ProxyLine;
import dev.ordeal.environment.Probes.ProxyView;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds out where a proxy without a statistics page routes clients, by connecting as they do. The
 * port for reads is tried once for each node, so that round robin shows them all. Too expensive for
 * a sensor, but sufficient for the steady state.
 */
final class LandingProbe implements ProxyProbe {
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final World world;
  private final Addresses addresses;
  private final EnvironmentPlan plan;
  private final NodeName proxy;
  private final Login login;
  private Moment next;
  private ProxyView last = new ProxyView(Reach.SILENT, List.of());

  /**
   * @param login of any user
   */
  LandingProbe(
      World world, Addresses addresses, EnvironmentPlan plan, NodeName proxy, Login login) {
    this.world = world;
    this.addresses = addresses;
    this.plan = plan;
    this.proxy = proxy;
    this.login = login;
    this.next = world.monotonic();
  }

  /** Connects at most once a second, and returns the latest result. */
  @Override
  public synchronized ProxyView view(Duration limit) {
    if (!world.monotonic().isBefore(next)) {
      last = poll(limit);
      next = world.monotonic().plus(PAUSE);
    }
    return last;
  }

  private ProxyView poll(Duration limit) {
    List<ProxyLine> lines = new ArrayList<>();
    try {
      land(ServicePorts.PROXY_PRIMARY, limit)
          .ifPresent(node -> lines.add(new ProxyLine(Event.PRIMARY, node, true, 0, 0)));
      if (plan.takesReads()) {
        plan.nodes().stream()
            .map(_ -> landQuietly(limit))
            .flatMap(Optional::stream)
            .distinct()
            .forEach(node -> lines.add(new ProxyLine(Event.REPLICAS, node, true, 0, 0)));
      }
      return new ProxyView(Reach.ANSWERED, lines);
    } catch (SQLException e) {
      return new ProxyView(ReachRules.of(e), List.of());
    }
  }

  private Optional<NodeName> landQuietly(Duration limit) {
    try {
      return land(ServicePorts.PROXY_REPLICAS, limit);
    } catch (SQLException e) {
      return Optional.empty();
    }
  }

  private Optional<NodeName> land(int port, Duration limit) throws SQLException {
    return SingleStatement.execute(
            addresses.of(proxy, port), login, "select host(inet_server_addr())", limit)
        .flatMap(addresses::memberAt)
        .map(NodeName::new);
  }
}
