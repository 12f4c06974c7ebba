package dev.ordeal.agent.postgres.connection;

import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.agent.postgres.storage.TimelineFork;
import dev.ordeal.names.Lsn;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Properties;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyDual;

/** Queries a leader's timelines and WAL over a replication connection. */
public final class LeaderConnection {
  private static final String UNDEFINED_FILE = "58P01";

  private LeaderConnection() {}

  /**
   * The timelines of the first host that answers. For the remote source of a standby cluster only a
   * primary is accepted: the history of a standby may be outdated.
   */
  public static TimelineFork.There timelines(ServerSettings settings, Upstream leader)
      throws SQLException {
    SQLException last = new SQLException("the address of " + leader.name() + " is unknown");
    for (String host : leader.hosts()) {
      try {
        return timelines(settings, host, leader.port(), leader.remote());
      } catch (SQLException e) {
        last = e;
      }
    }
    throw last;
  }

  private static TimelineFork.There timelines(
      ServerSettings settings, String host, int port, boolean onlyPrimary) throws SQLException {
    try (Connection connection = open(settings, host, port);
        Statement statement = connection.createStatement()) {
      // Check the role before the timeline: a server that is a primary now has already started its
      // own timeline.
      boolean isPrimary = isPrimary(statement);
      if (onlyPrimary && !isPrimary) {
        throw new SQLException(host + " is not a primary");
      }
      int timeline = timeline(statement);
      return new TimelineFork.There(
          timeline, isPrimary, timeline > 1 ? history(statement, timeline) : List.of());
    }
  }

  private static Connection open(ServerSettings settings, String host, int port)
      throws SQLException {
    return open(
        Connections.url(List.of(host), port, "postgres"),
        Connections.properties(settings.logins().replication()),
        "true");
  }

  /**
   * Opens a replication connection.
   *
   * @param kind the value of the parameter {@code replication}
   */
  static Connection open(String url, Properties properties, String kind) throws SQLException {
    properties.setProperty("replication", kind);
    properties.setProperty("assumeMinServerVersion", "13");
    properties.setProperty("preferQueryMode", "simple");
    properties.setProperty("connectTimeout", "2");
    properties.setProperty("loginTimeout", "3");
    properties.setProperty("socketTimeout", "3");
    return DriverManager.getConnection(url, properties);
  }

  /**
   * Whether {@code source} can stream WAL from {@code next}. Only the error {@code undefined_file}
   * means that the segment is missing (PostgreSQL documentation, 53.4).
   *
   * @throws SQLException on any other error or no answer
   */
  public static boolean hasWal(ServerSettings settings, Upstream source, int timeline, Lsn next)
      throws SQLException {
    String command = "START_REPLICATION PHYSICAL " + next + " TIMELINE " + timeline;
    try (Connection connection = open(settings, source.host(), source.port())) {
      CopyDual stream = connection.unwrap(PGConnection.class).getCopyAPI().copyDual(command);
      stream.readFromCopy();
      return true;
    } catch (SQLException e) {
      if (UNDEFINED_FILE.equals(e.getSQLState())) {
        return false;
      }
      throw e;
    }
  }

  /** Uses the only statement for this that replication connections support in every version. */
  private static boolean isPrimary(Statement statement) throws SQLException {
    try (ResultSet rows = statement.executeQuery("SHOW transaction_read_only")) {
      return rows.next() && rows.getString(1).equals("off");
    }
  }

  static int timeline(Statement statement) throws SQLException {
    try (ResultSet rows = statement.executeQuery("IDENTIFY_SYSTEM")) {
      if (!rows.next()) {
        throw new SQLException("IDENTIFY_SYSTEM returned no row");
      }
      return rows.getInt(2);
    }
  }

  private static List<HistoryLine> history(Statement statement, int timeline) throws SQLException {
    try (ResultSet rows = statement.executeQuery("TIMELINE_HISTORY " + timeline)) {
      if (!rows.next()) {
        throw new SQLException("TIMELINE_HISTORY returned no row");
      }
      return TimelineFork.parse(rows.getString(2));
    }
  }
}
