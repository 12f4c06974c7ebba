package dev.ordeal.environment;

import java.util.List;
import java.util.Optional;

/**
 * The interface by which a user's own Java code serves as the workload of a scenario. Ordeal calls
 * it from many threads at the scenario's rate, whether or not earlier calls have returned.
 */
@SuppressWarnings("try")
public interface Application extends AutoCloseable {
  /** Starts an application for one run. */
  @FunctionalInterface
  interface Starter {
    Application start(Database database) throws Exception;
  }

  /**
   * Performs one operation, which has failed if it throws.
   *
   * @param number differs for each call; store it with the write to have it counted by {@link
   *     #readBack}
   */
  void call(long number) throws Exception;

  /**
   * The numbers that are stored, each as often as it is there; empty if they cannot be told. It is
   * called before the first call and after the last.
   */
  default Optional<List<Long>> readBack() throws Exception {
    return Optional.empty();
  }

  @Override
  default void close() throws Exception {}
}
