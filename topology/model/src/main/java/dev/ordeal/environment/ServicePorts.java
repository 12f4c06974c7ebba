package dev.ordeal.environment;

import java.util.List;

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

  private ServicePorts() {}

  /** Whether clients use PostgreSQL's protocol on {@code port}. */
  public static boolean carriesSql(int port) {
    return port == POSTGRESQL || port == PROXY_PRIMARY || port == PROXY_REPLICAS;
  }
}
