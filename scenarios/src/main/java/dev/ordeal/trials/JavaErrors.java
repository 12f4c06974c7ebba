package dev.ordeal.trials;

import dev.ordeal.world.RealWorld;
import dev.ordeal.world.TaskKilled;
import java.util.Optional;

/**
 * Errors of the JVM, such as {@link OutOfMemoryError}, that ended an unobserved thread or task.
 * Evidence recorded after one is not valid.
 */
public final class JavaErrors {
  private static final JavaErrors OF_THIS_PROCESS = new JavaErrors();

  private volatile Optional<Error> first = Optional.empty();

  JavaErrors() {}

  /** The errors of this process in any thread. */
  public static JavaErrors ofThisProcess() {
    return OF_THIS_PROCESS;
  }

  /** Registers as handler for uncaught exceptions; they are still printed to standard error. */
  public void listen() {
    Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
      note(failure);
      System.err.println("Exception in thread \"" + thread.getName() + "\"");
      failure.printStackTrace();
    });
  }

  /** A real world that reports the errors of its tasks here. */
  public RealWorld world(long seed) {
    return RealWorld.of(seed).withErrorListener((_, failure) -> note(failure));
  }

  /** The first error; empty if there was none. */
  public Optional<Error> first() {
    return first;
  }

  /** Notes the first error; {@link TaskKilled} is a normal end of a task. */
  private synchronized void note(Throwable failure) {
    if (first.isEmpty() && failure instanceof Error error && !(error instanceof TaskKilled)) {
      first = Optional.of(error);
    }
  }
}
