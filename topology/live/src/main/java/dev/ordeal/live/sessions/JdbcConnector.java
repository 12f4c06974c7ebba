package dev.ordeal.live.sessions;

import dev.ordeal.environment.plan.ConnectionSecurity;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.world.DurationText;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Opens JDBC connections within a hard limit, which the driver's own settings do not give. */
public final class JdbcConnector {
  private JdbcConnector() {}

  /** One login. */
  public interface Attempt {
    Connection within(Duration limit) throws SQLException;
  }

  /** Decides when a login may begin, and may complete its properties for that host. */
  public interface Admission {
    Admission ALWAYS = (_, _, limit, attempt) -> attempt.within(limit);

    Connection open(Endpoint host, Properties properties, Duration limit, Attempt attempt)
        throws SQLException;
  }

  /**
   * The database and the user of a connection.
   *
   * @param properties of the driver, for every connection of this user
   */
  public record Login(
      String database,
      String user,
      String password,
      Map<String, String> properties,
      Admission admission) {
    public Login(String database, String user, String password, Map<String, String> properties) {
      this(database, user, password, properties, Admission.ALWAYS);
    }

    public Login {
      properties = Map.copyOf(properties);
    }

    public Login(String database, String user, String password) {
      this(database, user, password, ConnectionSecurity.NONE.jdbcProperties());
    }

    @Override
    public String toString() {
      return user + "@" + database;
    }
  }

  /**
   * @throws SQLTimeoutException when the connection is not established within {@code limit}
   */
  public static Connection open(Endpoint endpoint, Login login, Properties extra, Duration limit)
      throws SQLException {
    // The driver's socket calls end at once when a virtual thread is interrupted.
    Properties all = all(login, extra);
    return login
        .admission()
        .open(endpoint, all, limit, time -> openOn(Thread.ofVirtual(), endpoint, login, all, time));
  }

  /** As {@link #open}, but the login does not queue behind virtual threads. */
  public static Connection openDedicated(
      Endpoint endpoint, Login login, Properties extra, Duration limit) throws SQLException {
    Properties all = all(login, extra);
    Connection connection =
        login
            .admission()
            .open(
                endpoint,
                all,
                limit,
                time -> {
                  // Interrupting a platform thread does not end its read, so an abandoned login
                  // must time out.
                  all.setProperty("socketTimeout", Long.toString(time.toSeconds() + 1));
                  return openOn(Thread.ofPlatform().daemon(), endpoint, login, all, time);
                });
    connection.setNetworkTimeout(Runnable::run, 0);
    return connection;
  }

  private static Connection openOn(
      Thread.Builder builder, Endpoint endpoint, Login login, Properties properties, Duration limit)
      throws SQLException {
    FutureTask<Connection> opening =
        new FutureTask<>(() -> DriverManager.getConnection(url(endpoint, login), properties));
    Thread thread = builder.name("connect " + endpoint).start(opening);
    try {
      return opening.get(limit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      abandon(opening, thread);
      throw new SQLTimeoutException("no connection within " + DurationText.of(limit), "08001", e);
    } catch (InterruptedException e) {
      abandon(opening, thread);
      Thread.currentThread().interrupt();
      throw new SQLException("interrupted", "08001", e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof SQLException cause) {
        throw cause;
      }
      throw new SQLException("could not connect to " + endpoint, "08001", e.getCause());
    }
  }

  /** Closes a connection that is established after the limit; it would leak otherwise. */
  private static void abandon(FutureTask<Connection> opening, Thread thread) {
    thread.interrupt();
    Thread.ofVirtual()
        .start(() -> {
          try (Connection late = opening.get()) {
            late.abort(Runnable::run);
          } catch (SQLException | ExecutionException e) {
            // It was not established.
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
  }

  private static String url(Endpoint endpoint, Login login) {
    return "jdbc:postgresql://"
        + endpoint
        + "/"
        + URLEncoder.encode(login.database(), StandardCharsets.UTF_8);
  }

  /** Avoids every query of the driver beyond the login, because each costs a round trip. */
  private static Properties all(Login login, Properties extra) {
    Properties all = new Properties();
    all.setProperty("user", login.user());
    all.setProperty("password", login.password());
    all.setProperty("assumeMinServerVersion", "17");
    all.setProperty("gssEncMode", "disable");
    all.setProperty("tcpKeepAlive", "true");
    all.setProperty("loginTimeout", "0");
    all.setProperty("connectTimeout", "60");
    all.setProperty("ApplicationName", "ordeal");
    all.putAll(login.properties());
    all.putAll(extra);
    return all;
  }
}
