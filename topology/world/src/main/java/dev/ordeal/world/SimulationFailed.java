package dev.ordeal.world;

import org.jspecify.annotations.Nullable;

/**
 * A simulated run was aborted: a task failed, a limit was exceeded, or no task could go on. The
 * message names the task, the virtual time and the seed.
 */
public final class SimulationFailed extends RuntimeException {
  private static final long serialVersionUID = 1L;

  SimulationFailed(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
