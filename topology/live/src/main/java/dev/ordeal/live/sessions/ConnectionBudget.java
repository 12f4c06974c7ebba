package dev.ordeal.live.sessions;

import dev.ordeal.live.network.Endpoint;
import dev.ordeal.world.DurationText;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.SocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Admits the logins to a server that is not Ordeal's, so that backends which Ordeal has given up
 * cannot pile up there.
 *
 * <ul>
 *   <li>Logins begin one at a time, and only after a {@link Ping}. A silent address thus costs no
 *       backend, and is still noticed at once when it leads to a new primary.
 *   <li>A login that hangs is kept and counted, since closing it might not end its backend.
 *   <li>After a statement has timed out, only one new connection is open at a time until one gets
 *       an answer. The server itself limits the writes that hang; see {@link WorkloadTables}.
 * </ul>
 */
final class ConnectionBudget {
  /** One may belong to a server that has died during the login. */
  private static final int HUNG_LOGINS = 2;

  private static final Duration LONGEST_LOGIN = Duration.ofMinutes(10);
  private static final Duration PING_INTERVAL = Duration.ofMillis(125);
  private static final Duration PING_LIMIT = Duration.ofSeconds(2);

  /** During an outage a silent host must not keep a client from trying the others again. */
  private static final Duration PATIENCE_IN_OUTAGE = Duration.ofMillis(250);

  private final Map<Endpoint, Long> pingedNs = new HashMap<>();
  private final Map<Endpoint, Long> reactedNs = new HashMap<>();
  private final Map<Endpoint, List<Thread>> hungLogins = new HashMap<>();
  private final SocketFactory sockets;
  private boolean isLoggingIn;
  private boolean isStalled;
  private @Nullable Connection latest;

  ConnectionBudget() {
    this(SocketFactory.getDefault());
  }

  /**
   * @param sockets those that the logins use
   */
  ConnectionBudget(SocketFactory sockets) {
    this.sockets = sockets;
  }

  /**
   * @throws SQLTimeoutException if the login was not admitted, or did not end, within {@code limit}
   */
  Connection open(Endpoint endpoint, Duration limit, JdbcConnector.Attempt attempt)
      throws SQLException {
    long deadlineNs = System.nanoTime() + limit.toNanos();
    try {
      awaitTurn(endpoint, deadlineNs);
      return logIn(endpoint, attempt, deadlineNs);
    } catch (TimeoutException e) {
      throw new SQLTimeoutException("no connection within " + DurationText.of(limit), "08001", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SQLException("interrupted", "08001", e);
    }
  }

  synchronized void statementTimedOut() {
    isStalled = true;
  }

  synchronized void statementAnswered() {
    if (isStalled) {
      isStalled = false;
      notifyAll();
    }
  }

  /** A reaction counts only if it came while the turn was free, since the server may have died. */
  private synchronized void awaitTurn(Endpoint endpoint, long deadlineNs)
      throws SQLException, InterruptedException, TimeoutException {
    long freeNs = System.nanoTime();
    while (true) {
      long now = System.nanoTime();
      List<Thread> hung = hungAt(endpoint);
      hung.removeIf(login -> !login.isAlive());
      if (isLoggingIn
          || hung.size() >= HUNG_LOGINS
          || (isStalled && latest != null && !latest.isClosed())) {
        freeNs = now;
      } else if (reactedNs.getOrDefault(endpoint, freeNs) - freeNs > 0) {
        isLoggingIn = true;
        return;
      } else {
        ping(endpoint, now);
      }
      if (now - deadlineNs > 0 || (isStalled && now - freeNs > PATIENCE_IN_OUTAGE.toNanos())) {
        throw new TimeoutException();
      }
      // The end of a connection or of a hung login is not signaled.
      wait(10);
    }
  }

  private void ping(Endpoint endpoint, long now) {
    Long last = pingedNs.get(endpoint);
    if (last != null && now - last < PING_INTERVAL.toNanos()) {
      return;
    }
    pingedNs.put(endpoint, now);
    Thread.ofVirtual()
        .name("ping " + endpoint)
        .start(() -> {
          if (Ping.reacts(sockets, endpoint, PING_LIMIT)) {
            reacted(endpoint);
          }
        });
  }

  private synchronized void reacted(Endpoint endpoint) {
    reactedNs.put(endpoint, System.nanoTime());
    pingedNs.remove(endpoint);
    notifyAll();
  }

  private Connection logIn(Endpoint endpoint, JdbcConnector.Attempt attempt, long deadlineNs)
      throws SQLException, InterruptedException, TimeoutException {
    var result = new CompletableFuture<Connection>();
    Thread login =
        Thread.ofVirtual()
            .name("login")
            .start(() -> {
              try {
                Connection connection = attempt.within(LONGEST_LOGIN);
                if (!result.complete(connection)) {
                  connection.close();
                }
              } catch (SQLException e) {
                result.completeExceptionally(e);
              }
            });
    try {
      Connection connection = result.get(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS);
      loggedIn(endpoint, connection);
      return connection;
    } catch (ExecutionException e) {
      throw e.getCause() instanceof SQLException cause ? cause : new SQLException(e);
    } catch (TimeoutException | InterruptedException e) {
      if (!result.cancel(false) && !result.isCompletedExceptionally()) {
        result.join().abort(Runnable::run);
      }
      synchronized (this) {
        hungAt(endpoint).add(login);
      }
      throw e;
    } finally {
      synchronized (this) {
        isLoggingIn = false;
        notifyAll();
      }
    }
  }

  /** Logins work again, so those that still hang are on a server that the route has left. */
  private synchronized void loggedIn(Endpoint endpoint, Connection connection) {
    latest = connection;
    hungAt(endpoint).forEach(Thread::interrupt);
    hungAt(endpoint).clear();
  }

  private List<Thread> hungAt(Endpoint endpoint) {
    return hungLogins.computeIfAbsent(endpoint, _ -> new ArrayList<>());
  }
}
