package dev.ordeal.live.sessions;

import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import java.security.cert.CertificateException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.postgresql.util.PSQLException;

/**
 * A client's list of hosts, with the meaning that it has in a JDBC URL: the first host that answers
 * and fits {@code targetServerType} gets the session.
 *
 * <p>The driver is given one host at a time. With the whole list, a silent host would use up the
 * {@code connectTimeout} of all of them, and the driver's cache of host states, one for the JVM,
 * would outlast a trial. Here the next host has its turn when one fails or has had its share of the
 * limit; a host that is only slow may still win after that.
 */
final class HostList {
  /** Which servers a client accepts. */
  enum Target {
    /** Whatever a proxy has chosen, so that its mistakes show. */
    ANY,
    PRIMARY,
    /** One of the replicas, or the primary if none answers: {@code preferSecondary}. */
    REPLICA,
    ONLY_REPLICA
  }

  private record Candidate(Endpoint host, String serverType) {}

  private final List<Endpoint> hosts;
  private final Target target;
  private final Login login;
  private final Predicate<SQLException> endsSearch;
  private final AtomicInteger turn = new AtomicInteger();

  HostList(List<Endpoint> hosts, Target target, Login login) {
    this(hosts, target, login, _ -> false);
  }

  /**
   * @param endsSearch the failures after which no further host is tried
   */
  HostList(List<Endpoint> hosts, Target target, Login login, Predicate<SQLException> endsSearch) {
    this.endsSearch = endsSearch;
    this.hosts = List.copyOf(hosts);
    this.target = target;
    this.login = login;
  }

  /** The same with further properties of the driver. */
  HostList with(Map<String, String> more) {
    Map<String, String> all = new HashMap<>(login.properties());
    all.putAll(more);
    return new HostList(
        hosts,
        target,
        new Login(login.database(), login.user(), login.password(), all, login.admission()),
        endsSearch);
  }

  /**
   * @throws SQLTimeoutException when no host fits and one has not answered within {@code limit}
   */
  Connection open(Duration limit) throws SQLException {
    List<Candidate> candidates = candidates();
    if (candidates.size() == 1) {
      return open(candidates.getFirst(), limit);
    }
    var race = new Race(limit);
    try {
      return race.among(candidates);
    } finally {
      race.threads.forEach(Thread::interrupt);
    }
  }

  private List<Candidate> candidates() {
    return switch (target) {
      case ANY -> as("any");
      case PRIMARY -> as("primary");
      case ONLY_REPLICA -> as("secondary");
      case REPLICA -> {
        List<Candidate> all = new ArrayList<>(as("secondary"));
        Collections.rotate(all, turn.getAndIncrement());
        all.addAll(as("primary"));
        yield all;
      }
    };
  }

  private List<Candidate> as(String serverType) {
    return hosts.stream().map(host -> new Candidate(host, serverType)).toList();
  }

  private Connection open(Candidate candidate, Duration limit) throws SQLException {
    var properties = new Properties();
    properties.setProperty("targetServerType", candidate.serverType());
    return JdbcConnector.open(candidate.host(), login, properties, limit);
  }

  /** The attempts of one login. */
  private final class Race {
    private final Duration limit;
    private final long startNs = System.nanoTime();
    private final CompletableFuture<Connection> winner = new CompletableFuture<>();
    private final List<SQLException> failures = new CopyOnWriteArrayList<>();
    private final List<Thread> threads = new ArrayList<>();

    Race(Duration limit) {
      this.limit = limit;
    }

    Connection among(List<Candidate> candidates) throws SQLException {
      List<CompletableFuture<?>> attempts = new ArrayList<>();
      try {
        for (int i = 0;
            i < candidates.size() && !winner.isDone() && failures.stream().noneMatch(endsSearch);
            i++) {
          attempts.add(attempt(candidates.get(i)));
          await(attempts.getLast(), limit.dividedBy(candidates.size()));
        }
        await(CompletableFuture.allOf(attempts.toArray(CompletableFuture<?>[]::new)), limit);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        failures.add(new SQLException("interrupted", "08001", e));
      }
      if (!winner.cancel(false)) {
        return winner.join();
      }
      throw failures.stream()
          .min(Comparator.comparingInt(HostList::rank))
          .orElseGet(() -> new SQLTimeoutException("no host answered", "08001"));
    }

    /** Ends with the attempt, at the end of the limit at the latest. */
    private CompletableFuture<?> attempt(Candidate candidate) {
      var ended = new CompletableFuture<Boolean>();
      threads.add(
          Thread.ofVirtual()
              .start(() -> {
                try {
                  long left = Math.max(0, limit.toNanos() - (System.nanoTime() - startNs));
                  Connection connection = open(candidate, Duration.ofNanos(left));
                  if (!winner.complete(connection)) {
                    connection.abort(Runnable::run);
                  }
                } catch (SQLException e) {
                  failures.add(e);
                } finally {
                  ended.complete(true);
                }
              }));
      return ended;
    }

    private void await(CompletableFuture<?> end, Duration longest) throws InterruptedException {
      try {
        CompletableFuture.anyOf(winner, end).get(longest.toNanos(), TimeUnit.NANOSECONDS);
      } catch (TimeoutException | ExecutionException e) {
        // There is no winner yet.
      }
    }
  }

  /** A timeout explains a failed login best, then a server's own refusal. */
  private static int rank(SQLException failure) {
    if (failure instanceof SQLTimeoutException) {
      return 0;
    }
    return failure instanceof PSQLException error && error.getServerErrorMessage() != null ? 1 : 2;
  }

  /** libpq tries no further host after a rejected login or certificate. */
  static boolean endsLibpqSearch(SQLException failure) {
    for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
      if (cause instanceof CertificateException) {
        return true;
      }
    }
    return String.valueOf(failure.getSQLState()).matches("28...|3D000|08004")
        // The driver's check of the host name gives neither a cause nor a code of its own.
        || ("08006".equals(failure.getSQLState()) && failure.getCause() == null);
  }
}
