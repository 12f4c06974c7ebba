package dev.ordeal.environment.plan;

import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import dev.ordeal.yaml.Values;
import java.util.List;
import java.util.Optional;

/**
 * The process, the limits and the filters of an HAProxy that Ordeal configures.
 *
 * @param threads empty for one per CPU
 * @param isolated whether it runs in a chroot, on a read-only root and unable to gain privileges
 * @param maximumConnections of all clients together
 * @param serverConnections of one server in one backend; further clients are queued
 * @param proxyProtocol whether readers announce addresses of their own, as a load balancer would
 * @param postgresqlOnly whether connections that begin with another protocol are closed
 * @param connectionsPerClient of one address at one port; empty for no limit
 */
public record ProxyOptions(
    Optional<Integer> threads,
    boolean isolated,
    int maximumConnections,
    int serverConnections,
    boolean proxyProtocol,
    boolean postgresqlOnly,
    Optional<Integer> connectionsPerClient) {
  /** The defaults. */
  public static final ProxyOptions USUAL =
      new ProxyOptions(Optional.empty(), false, 2000, 500, false, false, Optional.empty());

  private static final Shape<Integer> CONNECTIONS = Scalars.count(1, 1_000_000);

  private static final Field<Integer> THREADS =
      Field.optional(
          "threads", Scalars.count(1, 64), "HAProxy's `nbthread` (default: one per CPU).");
  private static final Field<Boolean> ISOLATION =
      Field.optional(
          "isolation",
          Scalars.SWITCH,
          "Whether it runs in a chroot, on a read-only root and unable to gain privileges.");
  private static final Field<Integer> MAXIMUM_CONNECTIONS =
      Field.optional("maximum-connections", CONNECTIONS, "HAProxy's global `maxconn`.");
  private static final Field<Integer> SERVER_CONNECTIONS =
      Field.optional(
          "server-connections",
          CONNECTIONS,
          "The `maxconn` of each server; further clients are queued.");
  private static final Field<Boolean> PROXY_PROTOCOL =
      Field.optional(
          "proxy-protocol",
          Scalars.SWITCH,
          "Whether each reader has an address of its own, sent by the PROXY protocol.");
  private static final Field<Boolean> POSTGRESQL_ONLY =
      Field.optional(
          "postgresql-only",
          Scalars.SWITCH,
          "Whether connections that begin with another protocol are closed.");
  private static final Field<Integer> CONNECTIONS_PER_CLIENT =
      Field.optional(
          "connections-per-client",
          CONNECTIONS,
          "How many connections one address may have at each port.");

  static final List<Field<?>> FIELDS =
      List.of(
          THREADS,
          ISOLATION,
          MAXIMUM_CONNECTIONS,
          SERVER_CONNECTIONS,
          PROXY_PROTOCOL,
          POSTGRESQL_ONLY,
          CONNECTIONS_PER_CLIENT);

  ProxyOptions changedBy(Values values) {
    return new ProxyOptions(
        values.get(THREADS).or(() -> threads),
        values.get(ISOLATION, isolated),
        values.get(MAXIMUM_CONNECTIONS, maximumConnections),
        values.get(SERVER_CONNECTIONS, serverConnections),
        values.get(PROXY_PROTOCOL, proxyProtocol),
        values.get(POSTGRESQL_ONLY, postgresqlOnly),
        values.get(CONNECTIONS_PER_CLIENT).or(() -> connectionsPerClient));
  }
}
