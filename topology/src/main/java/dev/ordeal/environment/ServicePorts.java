package dev.ordeal.environment;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.names.NodeName;
import java.util.Collection;
import java.util.List;

/**
 * The ports of nodes and proxies; links use the same ones. Those of the store depend on its kind.
 */
public final class ServicePorts {
  public static final int POSTGRESQL = 5432;
  public static final int REST = 8008;

  public static final int PROXY_PRIMARY = 5000;
  public static final int PROXY_REPLICAS = 5001;

  /** HAProxy's page of statistics; no link carries it. */
  public static final int PROXY_STATISTICS = 7000;

  /** The ports of a node: PostgreSQL and its agent. */
  public static final List<Integer> OF_NODE = List.of(POSTGRESQL, REST);

  private ServicePorts() {}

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
