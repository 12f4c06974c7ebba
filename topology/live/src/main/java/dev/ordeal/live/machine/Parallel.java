package dev.ordeal.live.machine;

import dev.ordeal.environment.EnvironmentFailed;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/** Runs one action for many elements in parallel, because each call to the engine takes long. */
public final class Parallel {
  private Parallel() {}

  /**
   * Runs {@code work} for each element and waits for all of them.
   *
   * @throws EnvironmentFailed when one of them failed; the others still ran to their end
   */
  public static <T> void forEach(List<T> elements, Consumer<T> work) {
    List<Future<?>> futures = new ArrayList<>();
    try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
      elements.forEach(element -> futures.add(executor.submit(() -> work.accept(element))));
    }
    for (Future<?> future : futures) {
      try {
        future.get();
      } catch (ExecutionException e) {
        throw new EnvironmentFailed(String.valueOf(e.getCause()), e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new EnvironmentFailed("interrupted while waiting for the container engine", e);
      }
    }
  }
}
