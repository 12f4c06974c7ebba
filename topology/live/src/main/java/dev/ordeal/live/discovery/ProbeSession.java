package dev.ordeal.live.discovery;

import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.sessions.JdbcConnector;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Properties;

/** A database session in which discovery queries a server, in SQL that every pooler passes on. */
final class ProbeSession implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofSeconds(3);

  private static final String START_TIME =
      "to_char(pg_postmaster_start_time() at time zone 'UTC', 'YYYY-MM-DD HH24:MI:SS.US')";

  /** A user without privileges sees a WAL receiver, but not its status. */
  private static final String FACTS =
      """
      select current_database(), current_setting('server_version'), %s, pg_is_in_recovery(),
        exists (select 1 from pg_stat_wal_receiver where coalesce(status, 'streaming') = 'streaming'),
        current_setting('synchronous_standby_names'), current_setting('synchronous_commit')\
      """
          .formatted(START_TIME);

  /** Not a query, so that Pgpool sends it to the primary; it writes no WAL but its commit. */
  private static final String WRITE = "do 'begin perform txid_current(); end'";

  /** The errors of a replica, which differ between versions. */
  private static final List<String> IN_RECOVERY = List.of("25006", "55000", "0A000");

  private final Login login;
  private final Connection connection;

  ProbeSession(Endpoint endpoint, Login login) throws SQLException {
    this.login = login;
    var properties = new Properties();
    properties.setProperty("preferQueryMode", "simple");
    properties.setProperty("socketTimeout", Long.toString(LIMIT.toSeconds()));
    connection = JdbcConnector.open(endpoint, login, properties, LIMIT);
  }

  SeenServer.Facts facts() throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(FACTS)) {
      row.next();
      return new SeenServer.Facts(
          login.user(),
          row.getString(1),
          // Distributions add their name.
          row.getString(2).replaceFirst("\\s.*", ""),
          row.getString(3),
          row.getBoolean(4),
          row.getBoolean(5),
          row.getString(6),
          row.getString(7));
    }
  }

  /** Where the session has landed. */
  Sample.Session landing() throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("select current_database(), " + START_TIME)) {
      row.next();
      return new Sample.Session(
          login.user(), login.database(), row.getString(1), row.getString(2), writes());
    }
  }

  private boolean writes() throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(WRITE);
      return true;
    } catch (SQLException e) {
      if (IN_RECOVERY.contains(String.valueOf(e.getSQLState()))) {
        return false;
      }
      throw e;
    }
  }

  /** Ends a spread checkpoint, for which a base backup would wait minutes. */
  void checkpoint() {
    try (Statement statement = connection.createStatement()) {
      statement.execute("checkpoint");
    } catch (SQLException e) {
      // Without the privilege the base backup takes longer, and the survey says what it waits for.
    }
  }

  static Failure failure(SQLException error) {
    return new Failure(String.valueOf(error.getMessage()).strip().replaceAll("\\s+", " "), false);
  }

  @Override
  public void close() {
    try {
      connection.close();
    } catch (SQLException e) {
      // The other side has closed it.
    }
  }
}
