package dev.ordeal.agent.postgres.connection;

import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Retries the first login to a new cluster. On a slow machine it can exceed the normal timeout,
 * which would fail the bootstrap.
 */
public final class FirstLogin {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

  private FirstLogin() {}

  /** Work that needs a login. */
  public interface Work {
    void run() throws SQLException;
  }

  /** Retries while the server runs and does not reject the login. */
  public static void retry(World world, BooleanSupplier isRunning, Work work) throws SQLException {
    Moment end = world.monotonic().plus(LIMIT);
    while (true) {
      try {
        work.run();
        return;
      } catch (SQLException e) {
        if (!isConnectionFailure(e)
            || !isRunning.getAsBoolean()
            || world.monotonic().isAfter(end)) {
          throw e;
        }
        world.sleep(RETRY_INTERVAL);
      }
    }
  }

  /** SQL states of failed connections. */
  private static boolean isConnectionFailure(SQLException e) {
    return "08001".equals(e.getSQLState()) || "08006".equals(e.getSQLState());
  }
}
