package dev.ordeal.containers.faults;

import dev.ordeal.containers.addresses.Endpoint;
import dev.ordeal.containers.sessions.JdbcConnector.Login;
import dev.ordeal.containers.sessions.SingleStatement;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/** Runs single statements as superuser. */
final class SuperuserSession {
  private static final Duration LIMIT = Duration.ofSeconds(10);

  private SuperuserSession() {}

  /** The first column of the first row, if there is one. */
  static Optional<String> query(FaultContext context, NodeName node, String sql)
      throws IOException {
    return query(context, context.addresses().of(node, ServicePorts.POSTGRESQL), sql, LIMIT);
  }

  static Optional<String> query(FaultContext context, Endpoint endpoint, String sql, Duration limit)
      throws IOException {
    Login superuser =
        context
            .superuser()
            .orElseThrow(() ->
                new IOException(
                    "no superuser login is known; set `compose.logins.superuser` in the environment"
                        + " file"));
    try {
      return SingleStatement.execute(endpoint, superuser, sql, limit);
    } catch (SQLException e) {
      throw new IOException(e.getMessage(), e);
    }
  }
}
