package dev.ordeal.agent.postgres.control;

import dev.ordeal.world.Moment;
import java.sql.SQLException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends recovery conflicts during one wait for replay. While the startup process waits for a query,
 * it acts neither on a promotion nor on a reload, so lowering {@code max_standby_streaming_delay}
 * would not help.
 */
final class RecoveryConflicts {
  private static final Logger LOG = LoggerFactory.getLogger(RecoveryConflicts.class);

  /** Lets short queries finish by themselves. */
  private static final Duration INTERVAL = Duration.ofMillis(100);

  private final ServerComponents parts;
  private final String purpose;
  private Moment due;

  /**
   * @param purpose what waits for replay, for the log
   */
  RecoveryConflicts(ServerComponents parts, String purpose) {
    this.parts = parts;
    this.purpose = purpose;
    this.due = parts.world().monotonic().plus(INTERVAL);
  }

  void endIfDue() throws SQLException {
    if (!parts.world().monotonic().isBefore(due)) {
      end();
    }
  }

  void end() throws SQLException {
    int terminated = parts.queries().endRecoveryConflict();
    if (terminated > 0) {
      LOG.warn(
          "terminated {} session(s): a conflict with recovery held up {}", terminated, purpose);
    }
    due = parts.world().monotonic().plus(INTERVAL);
  }
}
