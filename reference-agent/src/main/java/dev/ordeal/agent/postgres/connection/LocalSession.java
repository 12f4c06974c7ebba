package dev.ordeal.agent.postgres.connection;

import dev.ordeal.agent.postgres.process.ProcessTitles;
import dev.ordeal.agent.postgres.process.ServerSettings;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLException;

/**
 * A persistent connection to the local server. One task uses it at a time; if it breaks, the next
 * use reconnects. It outlasts a failed statement, since a lock on a catalog or a lack of free
 * connections may prevent another login.
 */
public final class LocalSession implements AutoCloseable {
  /** The SQL state of a statement or a login that has waited too long for a lock. */
  public static final String LOCK_NOT_AVAILABLE = "55P03";

  private static final String CANNOT_CONNECT = "08001";
  private static final String TOO_MANY_CONNECTIONS = "53300";

  /** These override what users set for the server, the database or the role. */
  private static final String OPTIONS =
      "-c synchronous_commit=local -c search_path=pg_catalog -c role=none -c jit=off"
          + " -c exit_on_error=off -c default_transaction_read_only=off"
          + " -c session_preload_libraries= -c local_preload_libraries="
          // A standby refuses serializable transactions.
          + " -c default_transaction_isolation=read\\ committed";

  private final ServerSettings settings;
  private final LocalAddress address;
  private final String applicationName;
  private final String database;

  /** Shows the logins that wait for a lock; empty for a session without timeouts. */
  private final Optional<ProcessTitles> titles;

  private final boolean unlimited;
  private @Nullable Connection connection;

  private interface Work<T> {
    T on(Connection connection) throws SQLException;
  }

  /** A session with a statement timeout of two seconds. */
  LocalSession(
      ServerSettings settings, LocalAddress address, String applicationName, ProcessTitles titles) {
    this(settings, address, applicationName, settings.logins().database(), Optional.of(titles));
  }

  /** A session without a statement timeout. */
  public static LocalSession withoutTimeout(
      ServerSettings settings, LocalAddress address, String applicationName) {
    return withoutTimeout(settings, address, applicationName, settings.logins().database());
  }

  /** A session without a statement timeout in {@code database}. */
  public static LocalSession withoutTimeout(
      ServerSettings settings, LocalAddress address, String applicationName, String database) {
    return new LocalSession(settings, address, applicationName, database, Optional.empty());
  }

  private LocalSession(
      ServerSettings settings,
      LocalAddress address,
      String applicationName,
      String database,
      Optional<ProcessTitles> titles) {
    this.settings = settings;
    this.address = address;
    this.applicationName = applicationName;
    this.database = database;
    this.titles = titles;
    this.unlimited = titles.isEmpty();
  }

  private synchronized <T> T use(Work<T> work) throws SQLException {
    Connection used = open();
    try {
      return work.on(used);
    } catch (SQLException e) {
      if (!(e instanceof PSQLException error && error.getServerErrorMessage() != null)) {
        close();
      }
      throw e;
    }
  }

  /** Runs one statement and ignores its result. */
  public void execute(String sql) throws SQLException {
    use(each -> {
      try (Statement statement = each.createStatement()) {
        statement.execute(sql);
      }
      return true;
    });
  }

  /** The first column of the first row as text. */
  public String text(String sql, String... values) throws SQLException {
    return use(each -> {
      try (PreparedStatement statement = each.prepareStatement(sql)) {
        for (int i = 0; i < values.length; i++) {
          statement.setString(i + 1, values[i]);
        }
        try (ResultSet rows = statement.executeQuery()) {
          return rows.next() && rows.getString(1) != null ? rows.getString(1) : "";
        }
      }
    });
  }

  /** Reads the current row of a result. */
  public interface RowReader<T> {
    T read(ResultSet row) throws SQLException;
  }

  /** All rows of a query. */
  public <T> List<T> rows(String sql, RowReader<T> reader) throws SQLException {
    return use(each -> {
      List<T> rows = new ArrayList<>();
      try (PreparedStatement statement = each.prepareStatement(sql);
          ResultSet result = statement.executeQuery()) {
        while (result.next()) {
          rows.add(reader.read(result));
        }
      }
      return rows;
    });
  }

  /**
   * The timeline that a standby is replaying, which only the replication protocol reports. With
   * {@code replication=database} the same line of {@code pg_hba.conf} applies as to a session.
   */
  public static int replayedTimeline(ServerSettings settings, LocalAddress address)
      throws SQLException {
    Properties properties = address.properties(settings.logins().superuser());
    try (Connection connection =
            LeaderConnection.open(
                address.url(settings.logins().database()), properties, "database");
        Statement statement = connection.createStatement()) {
      return LeaderConnection.timeline(statement);
    }
  }

  private Connection open() throws SQLException {
    Connection kept = connection;
    if (kept == null || kept.isClosed()) {
      kept = logIn();
      connection = kept;
      try {
        removeNewerTimeouts(kept);
      } catch (SQLException e) {
        close();
        throw e;
      }
    }
    return kept;
  }

  /**
   * {@code lock_timeout} does not apply to a login. One that waits keeps its connection slot even
   * after the client has left, so no second one is attempted.
   */
  private Connection logIn() throws SQLException {
    String user = settings.logins().superuser().name();
    String locked = "logins wait for a lock on a system catalog";
    if (titles.filter(all -> all.loginWaitsForLock(user, database)).isPresent()) {
      throw new SQLException(locked, LOCK_NOT_AVAILABLE);
    }
    try {
      return connect();
    } catch (SQLException e) {
      boolean full = TOO_MANY_CONNECTIONS.equals(e.getSQLState());
      if (titles
          .filter(all -> full ? all.loginWaitsForLock() : all.loginWaitsForLock(user, database))
          .isPresent()) {
        throw new SQLException(locked, LOCK_NOT_AVAILABLE, e);
      }
      throw e;
    }
  }

  /** Thousands of clients may be queued on TCP, as after a failover. */
  private Connection connect() throws SQLException {
    try {
      return DriverManager.getConnection(address.url(database), properties(address));
    } catch (SQLException e) {
      boolean timedOut =
          CANNOT_CONNECT.equals(e.getSQLState())
              && (e.getCause() == null || e.getCause() instanceof SocketTimeoutException);
      LocalAddress socket = address.socketInstead().filter(_ -> timedOut).orElseThrow(() -> e);
      try {
        return DriverManager.getConnection(socket.url(database), properties(socket));
      } catch (SQLException also) {
        e.addSuppressed(also);
        throw e;
      }
    }
  }

  /** As options of the login, older servers would reject these. */
  private static void removeNewerTimeouts(Connection connection) throws SQLException {
    int version = connection.getMetaData().getDatabaseMajorVersion();
    try (Statement statement = connection.createStatement()) {
      if (version >= 17) {
        statement.execute("SET transaction_timeout = 0");
      }
      if (version >= 14) {
        statement.execute("SET idle_session_timeout = 0");
      }
    }
  }

  private Properties properties(LocalAddress target) {
    Properties properties = target.properties(settings.logins().superuser());
    properties.setProperty("ApplicationName", applicationName);
    properties.setProperty("connectTimeout", "2");
    properties.setProperty("loginTimeout", "3");
    properties.setProperty("socketTimeout", unlimited ? "0" : "5");
    properties.setProperty(
        "options",
        OPTIONS
            + (unlimited
                ? " -c statement_timeout=0 -c lock_timeout=0"
                : " -c statement_timeout=2s -c lock_timeout=250ms"));
    return properties;
  }

  @Override
  public synchronized void close() {
    Connection kept = connection;
    connection = null;
    if (kept != null) {
      try {
        kept.close();
      } catch (SQLException e) {
        // The connection is discarded anyway.
      }
    }
  }
}
