package dev.ordeal.live.sessions;

import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import java.util.Properties;

/** Executes SQL on a connection of its own. */
public final class SingleStatement {
  private SingleStatement() {}

  /**
   * The first column of the first row, if {@code sql} gives one; of several statements the first
   * one counts.
   *
   * @param limit for the connection, and again for the answer
   */
  public static Optional<String> execute(Endpoint server, Login login, String sql, Duration limit)
      throws SQLException {
    try (Connection connection = JdbcConnector.open(server, login, new Properties(), limit);
        Statement statement = connection.createStatement()) {
      connection.setNetworkTimeout(Runnable::run, (int) limit.toMillis());
      if (!statement.execute(sql)) {
        return Optional.empty();
      }
      try (ResultSet row = statement.getResultSet()) {
        return row.next() ? Optional.ofNullable(row.getString(1)) : Optional.empty();
      }
    }
  }
}
