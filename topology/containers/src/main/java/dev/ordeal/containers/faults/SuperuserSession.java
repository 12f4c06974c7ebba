package dev.ordeal.containers.faults;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.sessions.JdbcConnector;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import dev.ordeal.live.sessions.JdbcSessions;
import dev.ordeal.live.sessions.SingleStatement;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import java.util.Properties;

/** Runs single statements as superuser. */
final class SuperuserSession {
  private static final Duration LIMIT = Duration.ofSeconds(10);

  private SuperuserSession() {}

  /** The first column of the first row, if there is one. */
  static Optional<String> query(FaultContext context, NodeName node, String sql)
      throws IOException {
    return query(context.addresses().of(node, ServicePorts.POSTGRESQL), login(context), sql, LIMIT);
  }

  /** The same through a link. */
  static Optional<String> query(FaultContext context, Link link, String sql, Duration limit)
      throws IOException {
    Login login = JdbcSessions.onLink(context.plan(), link, login(context));
    return query(context.links().listen(link), login, sql, limit);
  }

  /** Logs in through a link; empty if that fails. */
  static Optional<Connection> open(FaultContext context, Link link, Duration limit) {
    try {
      Login login = JdbcSessions.onLink(context.plan(), link, login(context));
      return Optional.of(
          JdbcConnector.open(context.links().listen(link), login, new Properties(), limit));
    } catch (IOException | SQLException e) {
      return Optional.empty();
    }
  }

  /** Runs a statement in a session of {@link #open}, and closes that. */
  static void finish(Connection session, String sql, Duration limit) throws IOException {
    try (session;
        Statement statement = session.createStatement()) {
      session.setNetworkTimeout(Runnable::run, (int) limit.toMillis());
      statement.execute(sql);
    } catch (SQLException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Closes a session of {@link #open} that is not needed after all. */
  static void abandon(Connection session) {
    try {
      session.close();
    } catch (SQLException e) {
      // It is discarded anyway.
    }
  }

  private static Login login(FaultContext context) throws IOException {
    return context
        .superuser()
        .orElseThrow(() ->
            new IOException(
                "no superuser login is known; set `compose.logins.superuser` in the environment"
                    + " file"));
  }

  private static Optional<String> query(
      Endpoint endpoint, Login superuser, String sql, Duration limit) throws IOException {
    try {
      return SingleStatement.execute(endpoint, superuser, sql, limit);
    } catch (SQLException e) {
      throw new IOException(e.getMessage(), e);
    }
  }
}
