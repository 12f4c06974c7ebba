package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.cycle.PortFailure;
import java.sql.SQLException;

/** Requests checkpoints and waits for them. */
public record ServerCheckpoint(ServerComponents parts) {

  public void write() {
    parts.directory().releaseReserveIfFull();
    try {
      parts.queries().checkpoint();
    } catch (SQLException e) {
      throw new PortFailure.Unavailable("CHECKPOINT failed: " + e.getMessage(), e);
    }
  }

  /** Makes {@link #write} fail; the checkpointer itself goes on. */
  public void cancel() {
    try {
      parts.queries().cancelCheckpoint();
    } catch (SQLException e) {
      throw new PortFailure.Unavailable("could not cancel the checkpoint: " + e.getMessage(), e);
    }
  }
}
