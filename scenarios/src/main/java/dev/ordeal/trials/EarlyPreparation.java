package dev.ordeal.trials;

import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.world.Task;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Prepares an environment for the next trial on its cluster while the last one is judged. */
final class EarlyPreparation {
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  private final TaskGroup group;
  private final Task task;
  private volatile @Nullable RuntimeException failure;

  /** Begins {@code preparation}, such as {@link Environment#prepareNextTrial}. */
  EarlyPreparation(World world, Runnable preparation) {
    group = world.group("next trial");
    task = group.spawn("prepare", () -> run(preparation));
  }

  private void run(Runnable preparation) {
    try {
      preparation.run();
    } catch (RuntimeException e) {
      failure = e;
    }
  }

  /**
   * Waits until the environment is ready.
   *
   * @throws EnvironmentFailed when it did not become steady in time
   */
  void await() {
    awaitEnd();
    RuntimeException met = failure;
    if (met != null) {
      throw met;
    }
  }

  /** Ends it soon, wherever it is; returns when it no longer uses the environment. */
  void abandon() {
    group.kill();
    awaitEnd();
  }

  private void awaitEnd() {
    while (!task.join(CHECK_INTERVAL)) {
      // The environment has time limits of its own.
    }
  }
}
