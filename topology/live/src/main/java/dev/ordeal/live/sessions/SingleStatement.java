package dev.ordeal.live.sessions;

import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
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
    return column(server, login, List.of(sql), limit).stream()
        .limit(1)
        .filter(Objects::nonNull)
        .findFirst();
  }

  /** The first column of all rows of these statements, each of which is a transaction. */
  public static List<String> column(
      Endpoint server, Login login, List<String> statements, Duration limit) throws SQLException {
    try (Connection connection = JdbcConnector.open(server, login, new Properties(), limit)) {
      return column(connection, statements, limit);
    }
  }

  static List<String> column(Connection connection, List<String> statements, Duration limit)
      throws SQLException {
    List<String> values = new ArrayList<>();
    try (Statement statement = connection.createStatement()) {
      connection.setNetworkTimeout(Runnable::run, (int) limit.toMillis());
      for (String sql : statements) {
        if (statement.execute(sql)) {
          ResultSet rows = statement.getResultSet();
          while (rows.next()) {
            values.add(rows.getString(1));
          }
        }
      }
    }
    return values;
  }
}
