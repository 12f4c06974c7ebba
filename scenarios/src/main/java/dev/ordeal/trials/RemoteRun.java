package dev.ordeal.trials;

import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.running.RemoteEnvironment;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Recorder;

/** A run whose engine is in another process. Its evidence is written and judged here. */
final class RemoteRun implements Recorder {
  private final Recorder next;
  private volatile boolean hasStarted;
  private volatile boolean hasEnded;

  private RemoteRun(Recorder next) {
    this.next = next;
  }

  /**
   * Like the engine, it always ends the evidence. That of a run which has begun can be judged even
   * if the rest is lost.
   */
  static void run(
      RemoteEnvironment environment,
      RemoteEnvironment.Order order,
      Recorder recorder,
      Runnable started) {
    var run = new RemoteRun(recorder);
    try {
      environment.run(
          order,
          run,
          () -> {
            run.hasStarted = true;
            started.run();
          });
    } catch (RuntimeException failure) {
      if (!run.hasEnded) {
        recorder.record(new Event.RunEnded(recorder.nowNs(), false, FailureText.of(failure)));
      }
      if (!run.hasStarted || failure.getClass() != EnvironmentFailed.class) {
        throw failure;
      }
    }
  }

  @Override
  public synchronized void record(Event event) {
    hasEnded = hasEnded || event instanceof Event.RunEnded;
    next.record(event);
  }

  @Override
  public long nowNs() {
    return next.nowNs();
  }
}
