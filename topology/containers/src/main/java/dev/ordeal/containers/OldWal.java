package dev.ordeal.containers;

import dev.ordeal.containers.addresses.AddressPlan;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.live.machine.Parallel;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import dev.ordeal.live.sessions.SingleStatement;
import dev.ordeal.names.NodeName;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/**
 * Removes WAL that a running cluster no longer needs. Every new leader begins a segment of its own
 * timeline, and trials write too little to leave the old ones behind: pg_rewind copies them all,
 * and after some fifty failovers they fill the disk.
 */
final class OldWal {
  private static final Duration LIMIT = Duration.ofSeconds(10);

  private OldWal() {}

  /**
   * Begins a new segment on {@code leader}; then every node removes the older segments, a standby
   * possibly only at the next call.
   *
   * @throws EnvironmentFailed when a server does not answer
   */
  static void remove(
      NodeName leader, List<NodeName> nodes, AddressPlan addresses, Login superuser) {
    execute(leader, addresses, superuser, "select pg_switch_wal(); checkpoint");
    List<NodeName> standbys = nodes.stream().filter(node -> !node.equals(leader)).toList();
    Parallel.forEach(standbys, node -> execute(node, addresses, superuser, "checkpoint"));
  }

  private static void execute(NodeName node, AddressPlan addresses, Login superuser, String sql) {
    try {
      SingleStatement.execute(addresses.of(node, ServicePorts.POSTGRESQL), superuser, sql, LIMIT);
    } catch (SQLException e) {
      throw new EnvironmentFailed(
          "could not remove old WAL on %s: %s".formatted(node, e.getMessage()), e);
    }
  }
}
