package dev.ordeal.live.probes;

import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.sessions.JdbcConnector;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A probe's connection to one server, opened when needed and kept. At most one query runs at a
 * time: one that exceeds its limit runs on, and the next ones time out while it does, so that a
 * server whose commits hang does not fill up with the probes' backends.
 */
final class KeptConnection implements AutoCloseable {
  /** A login that hangs is tried again after this time; the server's own limit is a minute. */
  private static final Duration LOGIN = Duration.ofSeconds(5);

  private final Endpoint endpoint;
  private final Login login;
  private final Duration loginLimit;
  private final boolean isDedicated;

  /** Held during a query; waiting for it counts towards a caller's limit. */
  private final ReentrantLock turn = new ReentrantLock();

  private @Nullable FutureTask<?> pending;
  private volatile @Nullable Connection connection;
  private volatile boolean closed;

  /** A query to the server. */
  interface Query<T> {
    T run(Connection connection) throws SQLException;
  }

  KeptConnection(Endpoint endpoint, Login login) {
    this(endpoint, login, LOGIN);
  }

  KeptConnection(Endpoint endpoint, Login login, Duration loginLimit) {
    this(endpoint, login, loginLimit, /* isDedicated= */ false);
  }

  private KeptConnection(Endpoint endpoint, Login login, Duration loginLimit, boolean isDedicated) {
    this.endpoint = endpoint;
    this.login = login;
    this.loginLimit = loginLimit;
    this.isDedicated = isDedicated;
  }

  /** A connection whose logins and queries do not queue behind virtual threads. */
  static KeptConnection dedicated(Endpoint endpoint, Login login) {
    return new KeptConnection(endpoint, login, LOGIN, /* isDedicated= */ true);
  }

  /**
   * @throws TimeoutException when no answer came within {@code limit}
   * @throws SQLException when the server or the network answered with an error
   */
  <T> T execute(Duration limit, Query<T> query) throws SQLException, TimeoutException {
    long deadline = System.nanoTime() + limit.toNanos();
    try {
      if (!turn.tryLock(limit.toNanos(), TimeUnit.NANOSECONDS)) {
        throw new TimeoutException("another query is still running");
      }
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
    try {
      return executeInTurn(deadline, query);
    } finally {
      turn.unlock();
    }
  }

  private <T> T executeInTurn(long deadline, Query<T> query) throws SQLException, TimeoutException {
    await(pending, deadline);
    FutureTask<T> task = new FutureTask<>(() -> query.run(connected()));
    pending = task;
    if (isDedicated) {
      ProbeThreads.start(task);
    } else {
      Thread.ofVirtual().name("probe " + endpoint).start(task);
    }
    try {
      T answer = task.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      pending = null;
      return answer;
    } catch (ExecutionException e) {
      pending = null;
      if (e.getCause() instanceof SQLException cause) {
        if (!alive()) {
          drop();
        }
        throw cause;
      }
      drop();
      throw new SQLException(e.getCause());
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  /**
   * As {@link #execute}, for a query that may be repeated: when the kept connection had already
   * ended, which proves nothing about the server now, the query runs again on a new one.
   */
  <T> T executeWithRetry(Duration limit, Query<T> query) throws SQLException, TimeoutException {
    try {
      return execute(limit, query);
    } catch (SQLException e) {
      if (hadEnded(e)) {
        return execute(limit, query);
      }
      throw e;
    }
  }

  private static boolean hadEnded(SQLException error) {
    String state = error.getSQLState();
    return state != null
        && ((state.startsWith("57P") && !state.equals("57P03"))
            || (state.startsWith("08") && !state.equals("08001")));
  }

  private void await(@Nullable FutureTask<?> previous, long deadline)
      throws SQLException, TimeoutException {
    if (previous == null) {
      return;
    }
    try {
      previous.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      // Its caller has already timed out.
      drop();
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
    pending = null;
  }

  private Connection connected() throws SQLException {
    Connection kept = connection;
    if (kept == null) {
      kept = open();
      connection = kept;
      if (closed) {
        drop();
      }
    }
    return kept;
  }

  private Connection open() throws SQLException {
    Properties properties = new Properties();
    properties.setProperty("connectTimeout", "1");
    properties.setProperty("socketFactory", KeepAliveSockets.class.getName());
    properties.setProperty("ApplicationName", "ordeal probe");
    return isDedicated
        ? JdbcConnector.openDedicated(endpoint, login, properties, loginLimit)
        : JdbcConnector.open(endpoint, login, properties, loginLimit);
  }

  private boolean alive() {
    Connection kept = connection;
    try {
      return kept != null && !kept.isClosed();
    } catch (SQLException e) {
      return false;
    }
  }

  /** Ends the connection and a query that hangs on it; the next query opens a new one. */
  void drop() {
    Connection kept = connection;
    connection = null;
    if (kept != null) {
      try {
        kept.abort(Runnable::run);
      } catch (SQLException e) {
        // The connection is gone already.
      }
    }
  }

  private static SQLException interrupted(InterruptedException e) {
    Thread.currentThread().interrupt();
    return new SQLException("interrupted", e);
  }

  @Override
  public void close() {
    closed = true;
    drop();
  }
}
