package dev.ordeal.agent.postgres.connection;

import dev.ordeal.world.Moment;
import java.time.Duration;

/**
 * When the next new connection to the server is due, and for how long the last ones have gone
 * unanswered. That is the sum of the waits and not the time since the first, in which the agent or
 * the machine may have been stopped.
 */
public final class UnansweredConnections {
  /** The wait for an answer. A loaded machine may take seconds to start a process. */
  public static final Duration LIMIT = Duration.ofSeconds(5);

  private static final Duration INTERVAL = Duration.ofSeconds(10);

  private volatile Moment next;
  private volatile Waits last = new Waits(Duration.ZERO, 0);

  /**
   * @param time the waits of the last connections in a row, none of which was answered
   * @param starts number of server starts before them
   */
  private record Waits(Duration time, long starts) {}

  /**
   * @param first when the first connection is due
   */
  public UnansweredConnections(Moment first) {
    next = first;
  }

  /** Whether to connect; after a connection without an answer the next one is due at once. */
  public boolean isDue(Moment now) {
    return !now.isBefore(next);
  }

  /** The server has answered a connection, or refused it. */
  public void answered(Moment now) {
    last = new Waits(Duration.ZERO, 0);
    next = now.plus(INTERVAL);
  }

  /**
   * A connection was not answered.
   *
   * @param starts number of server starts before it
   */
  public void unanswered(Duration limit, long starts) {
    last = new Waits(unansweredFor(starts).plus(limit), starts);
  }

  /**
   * For how long the last connections have gone unanswered.
   *
   * @param starts number of server starts until now; waits for an earlier server process do not
   *     count
   */
  public Duration unansweredFor(long starts) {
    Waits waits = last;
    return waits.starts() == starts ? waits.time() : Duration.ZERO;
  }
}
