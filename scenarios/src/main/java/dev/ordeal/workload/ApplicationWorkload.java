package dev.ordeal.workload;

import dev.ordeal.analysis.Degradation;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.running.ApplicationCalls;
import dev.ordeal.environment.running.RowSummary;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.NotedFact;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.language.WorkloadPlan;
import dev.ordeal.world.Moment;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Calls the user's application on an open-loop schedule, and records each call once. */
public final class ApplicationWorkload {
  private static final int MOST_ERROR = 200;
  private static final Duration READ_BACK_LIMIT = Duration.ofSeconds(30);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  private final World world;
  private final Recorder recorder;
  private final ApplicationCalls calls;
  private final WorkloadPlan.ApplicationLoad load;
  private final TaskGroup group;
  private final OpenLoop loop;
  private final AtomicLong latest = new AtomicLong();
  private final AtomicLong latestFailed = new AtomicLong();
  private final NavigableSet<Long> pending = new ConcurrentSkipListSet<>();

  public ApplicationWorkload(
      World world, Recorder recorder, ApplicationCalls calls, WorkloadPlan.ApplicationLoad load) {
    this.world = world;
    this.recorder = recorder;
    this.calls = calls;
    this.load = load;
    group = world.group("application");
    loop = new OpenLoop(world, recorder, load.perSecond(), 0, this::call);
  }

  /**
   * Continues after the numbers that earlier runs have stored.
   *
   * @throws UnsupportedProject if the read-back fails
   */
  public void prepare() {
    try {
      calls
          .readBack(READ_BACK_LIMIT)
          .orElse(List.of())
          .forEach(number -> latest.accumulateAndGet(number, Math::max));
    } catch (EnvironmentFailed e) {
      throw new UnsupportedProject(
          "the application's read-back failed: %s; its table must exist once it has started"
              .formatted(shortened(String.valueOf(e.getMessage()))));
    }
  }

  public void start() {
    group.spawn("schedule", loop::run);
  }

  private void call(long dueNs) {
    long number = latest.get() + 1;
    pending.add(number);
    latest.set(number);
    group.spawn(
        "call " + number,
        () -> {
          Optional<String> error =
              calls.call(number, load.limit()).map(ApplicationWorkload::shortened);
          recorder.record(new Event.ApplicationCall(recorder.nowNs(), number, dueNs, error));
          error.ifPresent(_ -> latestFailed.accumulateAndGet(number, Math::max));
          pending.remove(number);
        });
  }

  private static String shortened(String error) {
    return error.substring(0, Math.min(error.length(), MOST_ERROR)).replaceAll("\\s+", " ");
  }

  /**
   * A condition that is true once the calls of more than a second, from now on, have succeeded in a
   * row.
   */
  public BooleanSupplier servesAgain() {
    long from = latest.get();
    double needed = 1.5 * Math.max(Degradation.LEAST_WINDOW, load.perSecond());
    return () -> {
      long ended = latest.get();
      Long oldest = pending.ceiling(0L);
      return (oldest == null ? ended : oldest - 1) - Math.max(from, latestFailed.get()) >= needed;
    };
  }

  /** Stops the schedule; pending calls end within their limit. */
  public void stop() {
    loop.stop();
    Moment deadline = world.monotonic().plus(load.limit()).plus(Duration.ofSeconds(1));
    while (!pending.isEmpty() && world.monotonic().isBefore(deadline)) {
      world.sleep(POLL_INTERVAL);
    }
    group.kill();
  }

  /** Records the stored numbers, or why they are unknown. */
  public void readBack() {
    try {
      calls
          .readBack(READ_BACK_LIMIT)
          .map(RowSummary::of)
          .ifPresent(rows ->
              recorder.record(
                  new Event.ApplicationRows(recorder.nowNs(), rows.present(), rows.twice())));
    } catch (EnvironmentFailed e) {
      recorder.record(new Event.Note(recorder.nowNs(), new NotedFact.ReadBackFailed(reason(e))));
    }
  }

  /** Gives {@code logs} the action that saves its log into a folder, and ends it. */
  public void close(Consumer<Consumer<Path>> logs) {
    try (calls) {
      logs.accept(calls::collectLogs);
    } catch (EnvironmentFailed | UncheckedIOException e) {
      recorder.record(
          new Event.Note(recorder.nowNs(), "could not close the application: " + reason(e)));
    }
  }

  private static String reason(RuntimeException failure) {
    return shortened(String.valueOf(failure.getMessage()));
  }
}
