package dev.ordeal.environment.plan;

import dev.ordeal.environment.configuration.ImportedProxy;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.Optional;

/**
 * HAProxy: how it finds the leader, and how it spreads reads.
 *
 * @param balance the algorithm of the replica port
 * @param check HTTP queries each agent, TCP only tests whether the port is open (a known mistake,
 *     for tests of Ordeal itself)
 * @param fall failed checks in a row that mark a server down
 * @param rise good checks in a row that mark it up
 * @param shutdownSessions whether sessions are closed when their server is marked down
 * @param maximumLagBytes replicas that lag more are not used for reads; 0 for no limit
 * @param checkTimes further intervals and the timeout of checks
 * @param connections how connections to servers are made and ended
 * @param imported the user's {@code haproxy.cfg}, if the proxy runs one; the other values then
 *     describe its slowest servers for writes
 * @param options its process, limits and filters, unless it runs a user's file
 */
public record ProxyPlan(
    NodeName name,
    Balance balance,
    Check check,
    Duration checkInterval,
    int fall,
    int rise,
    boolean shutdownSessions,
    long maximumLagBytes,
    CheckTimes checkTimes,
    Connections connections,
    Optional<ImportedProxy> imported,
    ProxyOptions options) {

  /** The same settings for another proxy. */
  ProxyPlan named(NodeName other) {
    return new ProxyPlan(
        other,
        balance,
        check,
        checkInterval,
        fall,
        rise,
        shutdownSessions,
        maximumLagBytes,
        checkTimes,
        connections,
        imported,
        options);
  }

  /**
   * Times of checks that depend on the interval unless they are given.
   *
   * @param whileChanging HAProxy's {@code fastinter}
   * @param whileDown HAProxy's {@code downinter}; if empty, the reference agent holds a check open
   *     until its node is ready
   * @param timeout HAProxy's {@code timeout check}
   */
  public record CheckTimes(
      Optional<Duration> whileChanging, Optional<Duration> whileDown, Optional<Duration> timeout) {
    public static final CheckTimes USUAL =
        new CheckTimes(Optional.empty(), Optional.empty(), Optional.empty());
  }

  /**
   * How connections to servers are made and ended.
   *
   * @param connectTimeout HAProxy's {@code timeout connect}
   * @param retries failed attempts to connect after which a client is refused
   * @param redispatch whether the last attempt goes to another server
   * @param idleTimeout how long a session may be silent, {@code timeout client} and {@code server}
   */
  public record Connections(
      Duration connectTimeout, int retries, boolean redispatch, Duration idleTimeout) {
    /** The idle timeout is long: it must not end a session that a fault has silenced. */
    public static final Connections USUAL =
        new Connections(Duration.ofSeconds(1), 2, true, Duration.ofHours(1));
  }

  /** HAProxy algorithms of the replica port. */
  public enum Balance {
    ROUND_ROBIN,
    LEAST_CONNECTIONS,
    SOURCE;

    /** The name in HAProxy's configuration. */
    public String word() {
      return switch (this) {
        case ROUND_ROBIN -> "roundrobin";
        case LEAST_CONNECTIONS -> "leastconn";
        case SOURCE -> "source";
      };
    }
  }

  /** How the proxy checks a server's health. */
  public enum Check {
    HTTP,
    TCP
  }

  private static final Duration LEAST_INTERVAL_WITH_TLS = Duration.ofMillis(500);
  private static final Duration LEAST_INTERVAL = Duration.ofMillis(100);
  private static final Duration LEAST_CHECK_TIMEOUT = Duration.ofMillis(500);
  private static final Duration PAUSE = Duration.ofMillis(50);

  /**
   * The check interval for a server that is about to change state; it delays every failover.
   * HAProxy's {@code fastinter}.
   */
  public Duration checkIntervalWhileChanging() {
    return checkTimes.whileChanging().orElseGet(this::checkIntervalInDoubt);
  }

  /**
   * The check interval for a server that is up: HAProxy's {@code inter}. It also limits the TLS
   * handshake of every check, whatever the timeout of checks, so a short one marks a busy node
   * down.
   */
  public Duration checkIntervalWhileUp(ConnectionSecurity security) {
    return security.tls().isPresent() && checkInterval.compareTo(LEAST_INTERVAL_WITH_TLS) < 0
        ? LEAST_INTERVAL_WITH_TLS
        : checkInterval;
  }

  /** The check interval for a server that is down: HAProxy's {@code downinter}. */
  public Duration checkIntervalWhileDown() {
    return checkTimes.whileDown().orElseGet(this::checkIntervalInDoubt);
  }

  private Duration checkIntervalInDoubt() {
    Duration half = checkInterval.dividedBy(2);
    return half.compareTo(LEAST_INTERVAL) > 0 ? half : shorter(checkInterval, LEAST_INTERVAL);
  }

  /**
   * Whether the agent of a server that is down is asked to hold back its answer until the server is
   * ready. A proxy with an interval of its own for these checks learns of it by the next check.
   */
  public boolean letsAgentsWait() {
    return checkTimes.whileDown().isEmpty();
  }

  private static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }

  /**
   * The timeout of a check. HAProxy's default is one interval; with 200 ms that marks a healthy
   * node down as soon as its network has a latency of 100 ms each way.
   */
  public Duration checkLimit() {
    return checkTimes
        .timeout()
        .orElse(
            checkInterval.compareTo(LEAST_CHECK_TIMEOUT) > 0 ? checkInterval : LEAST_CHECK_TIMEOUT);
  }

  /**
   * How long the agent may hold back the answer to a check of a server that is down, until the
   * server is ready: four fifths of the timeout. If the network delays the answer by more than the
   * rest, the check fails, which changes nothing for a server that is down.
   */
  public Duration agentWaitTime() {
    return checkLimit().multipliedBy(4).dividedBy(5);
  }

  /**
   * The pause between two such checks. It is short, since HAProxy learns of a new primary only by
   * an open check.
   */
  public Duration pauseBetweenWaitingChecks() {
    return shorter(checkIntervalWhileDown(), PAUSE);
  }
}
