package dev.ordeal.language;

import dev.ordeal.environment.BackgroundJob;
import dev.ordeal.environment.HttpApplication;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The client load; a rate of 0 disables that kind of operation.
 *
 * @param writesPerSecond appends through the primary port, distributed over {@code writers}
 * @param readsPerSecond reads of the latest number through the replica port
 * @param registersPerSecond register reads, writes and compare-and-sets through the primary port
 * @param longSessions sessions through the primary port that are opened before the first fault,
 *     write once a second, and are never closed by the client
 * @param statementLimit how long a client waits for an answer
 * @param reconnect how the clients of a port log in after an outage
 * @param besideNodes whether one more client per node writes directly to that node's server
 * @param idle clients that keep a session through the primary port and rarely use it
 * @param application the calls of the user's application
 * @param queueLimit how long an operation waits for a free client
 */
public record WorkloadPlan(
    double writesPerSecond,
    int writers,
    double readsPerSecond,
    int readers,
    double registersPerSecond,
    int registers,
    int longSessions,
    Duration statementLimit,
    Reconnect reconnect,
    boolean besideNodes,
    Optional<IdleClients> idle,
    Optional<ApplicationLoad> application,
    List<BackgroundJob> background,
    Optional<ConsumerPlan> consumer,
    Duration queueLimit) {
  /** Enough for a late wake-up, which hands out many operations at once. */
  public static final Duration USUAL_QUEUE_LIMIT = Duration.ofMillis(100);

  public WorkloadPlan {
    background = List.copyOf(background);
  }

  /**
   * @param interval between two queries of one client
   * @param loginLimit after which a client gives up a login and starts another
   */
  public record IdleClients(int count, Duration interval, Duration loginLimit) {
    static final Duration USUAL_LOGIN_LIMIT = Duration.ofSeconds(10);
  }

  /**
   * @param limit after which a call counts as hung
   * @param http empty if a JUnit test supplies the code
   */
  public record ApplicationLoad(double perSecond, Duration limit, Optional<HttpApplication> http) {}

  /** How clients log in after an outage. */
  public enum Reconnect {
    /** Like a connection pool: each when it has work, never two at a time. */
    ONE_BY_ONE,
    /** Like many applications without a common pool: all as soon as one succeeds. */
    ALL_AT_ONCE
  }
}
