package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.postgres.connection.LocalSession;
import java.sql.SQLException;

/** Requests checkpoints and waits for them. */
public final class ServerCheckpoint {
  private static final String CANCEL =
      "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE state = 'active'"
          + " AND application_name = 'Patroni heartbeat' AND query = 'CHECKPOINT'";

  private final ServerComponents parts;

  public ServerCheckpoint(ServerComponents parts) {
    this.parts = parts;
  }

  public void write() {
    parts.reserve().releaseIfFull();
    try (LocalSession session =
        LocalSession.withoutTimeout(parts.settings(), parts.address(), "Patroni heartbeat")) {
      session.execute("CHECKPOINT");
    } catch (SQLException e) {
      throw new PortFailure.Unavailable("CHECKPOINT failed: " + e.getMessage(), e);
    }
  }

  /** Makes {@link #write} fail; the checkpointer itself goes on. */
  public void cancel() {
    try {
      parts.sessions().work().execute(CANCEL);
    } catch (SQLException e) {
      throw new PortFailure.Unavailable("could not cancel the checkpoint: " + e.getMessage(), e);
    }
  }
}
