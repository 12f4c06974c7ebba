package dev.ordeal.trials;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Recorder;
import java.io.UncheckedIOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A recorder that aborts the run if the evidence cannot be written, instead of throwing the error
 * into the task that records. A client or a sensor would end by it unnoticed, and the engine would
 * not get to heal the faults. After the first error nothing more is written, so that the evidence
 * is cut off and has no holes.
 */
final class GuardedRecorder implements Recorder {
  private final Recorder evidence;
  private final Runnable abort;
  private volatile @Nullable UncheckedIOException failure;

  /**
   * @param abort called at the first error, by the task that met it
   */
  GuardedRecorder(Recorder evidence, Runnable abort) {
    this.evidence = evidence;
    this.abort = abort;
  }

  @Override
  public synchronized void record(Event event) {
    if (failure == null) {
      try {
        evidence.record(event);
      } catch (UncheckedIOException error) {
        failure = error;
        abort.run();
      }
    }
  }

  @Override
  public long nowNs() {
    return evidence.nowNs();
  }

  /** Runs {@code work}, and then throws the first error, in place of any failure that it caused. */
  void during(Runnable work) {
    try {
      work.run();
    } catch (RuntimeException consequence) {
      throw Objects.requireNonNullElse(failure, consequence);
    }
    UncheckedIOException error = failure;
    if (error != null) {
      throw error;
    }
  }
}
