package dev.ordeal.containers;

import dev.ordeal.environment.Link;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.sessions.JdbcConnector;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Properties;

/**
 * Measures round trips to a server over one link. One connection is kept, so that no login is
 * measured and faults affect an open connection.
 */
final class RoundTrips implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofSeconds(10);

  private final Connection connection;

  private RoundTrips(Connection connection) {
    this.connection = connection;
  }

  static RoundTrips over(ContainerEnvironment environment, Link link) throws SQLException {
    Login login = environment.clients().logins().workload();
    Endpoint endpoint = environment.containers().addresses().listen(link);
    return new RoundTrips(JdbcConnector.open(endpoint, login, new Properties(), LIMIT));
  }

  /** How long an answer of {@code bytes} bytes takes. */
  Duration take(int bytes) throws SQLException {
    long begin = System.nanoTime();
    try (Statement statement = connection.createStatement()) {
      statement.executeQuery("select repeat('x', " + bytes + ")").close();
    }
    return Duration.ofNanos(System.nanoTime() - begin);
  }

  /** The shortest of five, because a busy machine can only make them longer. */
  Duration least(int bytes) throws SQLException {
    Duration least = take(bytes);
    for (int i = 1; i < 5; i++) {
      Duration next = take(bytes);
      least = next.compareTo(least) < 0 ? next : least;
    }
    return least;
  }

  /** One fast answer proves that no fault delays the link; a slow one proves nothing. */
  void awaitFasterThan(Duration bound, int bytes) {
    Started.eventually(() -> take(bytes).compareTo(bound) < 0);
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
