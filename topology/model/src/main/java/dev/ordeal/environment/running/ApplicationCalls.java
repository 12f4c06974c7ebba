package dev.ordeal.environment.running;

import dev.ordeal.environment.EnvironmentFailed;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The user's application, as the workload calls it. It is thread-safe. */
public interface ApplicationCalls extends AutoCloseable {
  /**
   * Performs the operation with this number.
   *
   * @return the error, as in {@link dev.ordeal.evidence.Event.ApplicationCall}; empty on success. A
   *     call that has not ended within {@code limit} is left running.
   */
  Optional<String> call(long number, Duration limit);

  /**
   * The numbers that the application has stored, each as often as it is there; empty if it has no
   * way to tell.
   *
   * @throws EnvironmentFailed if they cannot be read within {@code limit}
   */
  Optional<List<Long>> readBack(Duration limit);

  /** What identifies it, as in {@link Environment#versions}. */
  default Map<String, String> versions() {
    return Map.of();
  }

  /** Writes what it has logged into {@code folder}. */
  default void collectLogs(Path folder) {}

  /** Ends the application, and all calls that are still running. */
  @Override
  void close();
}
