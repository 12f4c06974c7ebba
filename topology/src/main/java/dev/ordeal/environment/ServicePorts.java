package dev.ordeal.environment;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.names.NodeName;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * The ports of nodes and proxies; links use the same ones. Those of the store depend on its kind.
 */
public final class ServicePorts {
  public static final int POSTGRESQL = 5432;
  public static final int REST = 8008;

  public static final int PROXY_PRIMARY = 5000;
  public static final int PROXY_REPLICAS = 5001;

  /** HAProxy's page of statistics; only links between proxies carry it. */
  public static final int PROXY_STATISTICS = 7000;

  /** PgBouncer in Ordeal's own nodes; its links have the purpose {@link #PROXY_PRIMARY}. */
  public static final int POOLER = 6432;

  /** The ports of a node: PostgreSQL and its agent. */
  public static final List<Integer> OF_NODE = List.of(POSTGRESQL, REST);

  /** Above all real ports. */
  private static final int SHIFT = 100_000;

  private ServicePorts() {}

  /**
   * The purpose of a port of a copy that serves none of the known ones: its own number, unless that
   * stands for a known purpose.
   */
  public static int other(int port) {
    return isOther(port) ? port : SHIFT + port;
  }

  /** Whether {@code purpose} is a result of {@link #other}. */
  public static boolean isOther(int purpose) {
    return !OF_NODE.contains(purpose)
        && !carriesSql(purpose)
        && purpose != PROXY_STATISTICS
        && Stream.of(StoreKind.values())
            .noneMatch(
                store -> store.clientPort() == purpose || store.peerPorts().contains(purpose));
  }

  /** Whether clients use PostgreSQL's protocol on {@code port}. */
  public static boolean carriesSql(int port) {
    return port == POSTGRESQL || port == PROXY_PRIMARY || port == PROXY_REPLICAS;
  }

  /** Those of {@code links} whose destination offers the service. */
  public static List<Link> served(EnvironmentPlan plan, Collection<Link> links) {
    return links.stream()
        .filter(link -> isServed(plan, new NodeName(link.destination()), link.port()))
        .toList();
  }

  /**
   * Whether {@code member} offers the service that has {@code port} here; all do in an environment
   * that Ordeal builds itself.
   */
  public static boolean isServed(EnvironmentPlan plan, NodeName member, int port) {
    return plan.compose()
        .map(compose -> compose.members().get(member.value()))
        .filter(service -> !service.ports().containsKey(port))
        .isEmpty();
  }
}
