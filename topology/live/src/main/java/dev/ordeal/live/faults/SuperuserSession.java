package dev.ordeal.live.faults;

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
public final class SuperuserSession {
  private static final Duration LIMIT = Duration.ofSeconds(10);

  private SuperuserSession() {}

  /** The first column of the first row, if there is one. */
  public static Optional<String> query(FaultTargets context, NodeName node, String sql)
      throws IOException {
    return query(context.addresses().of(node, ServicePorts.POSTGRESQL), login(context), sql, LIMIT);
  }

  /** The same through a link. */
  public static Optional<String> query(FaultTargets context, Link link, String sql, Duration limit)
      throws IOException {
    Login login = JdbcSessions.onLink(context.plan(), link, login(context));
    return query(context.addresses().listen(link), login, sql, limit);
  }

  /** Logs in through a link; empty if that fails. */
  public static Optional<Connection> open(FaultTargets context, Link link, Duration limit) {
    try {
      Login login = JdbcSessions.onLink(context.plan(), link, login(context));
      return Optional.of(
          JdbcConnector.open(context.addresses().listen(link), login, new Properties(), limit));
    } catch (IOException | SQLException e) {
      return Optional.empty();
    }
  }

  /** Runs a statement in a session of {@link #open}, and closes that. */
  public static void finish(Connection session, String sql, Duration limit) throws IOException {
    try (session;
        Statement statement = session.createStatement()) {
      session.setNetworkTimeout(Runnable::run, (int) limit.toMillis());
      statement.execute(sql);
    } catch (SQLException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Closes a session of {@link #open} that is not needed after all. */
  public static void abandon(Connection session) {
    try {
      session.close();
    } catch (SQLException e) {
      // It is discarded anyway.
    }
  }

  private static Login login(FaultTargets context) throws IOException {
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
