package dev.ordeal.live.application;

import dev.ordeal.environment.Application;
import dev.ordeal.environment.Database;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.Waiting;
import dev.ordeal.environment.running.ApplicationCalls;
import dev.ordeal.evidence.Event;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Calls the user's code on threads of its own. They are daemon platform threads, so that code that
 * blocks or spins holds up neither the sensors nor the end of the process.
 */
public final class InProcessCalls implements ApplicationCalls {
  /** As many as Tomcat has by default. */
  static final int MOST_THREADS = 200;

  private static final Duration START_LIMIT = Duration.ofMinutes(2);
  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(5);
  private static final ThreadFactory THREADS =
      Thread.ofPlatform().daemon().name("application-", 1).factory();

  private final Application application;
  private final ExecutorService callers =
      new ThreadPoolExecutor(
          0, MOST_THREADS, 1, TimeUnit.MINUTES, new SynchronousQueue<>(), THREADS);

  private InProcessCalls(Application application) {
    this.application = application;
  }

  /**
   * @throws UnsupportedProject if the application does not start
   */
  public static ApplicationCalls start(Application.Starter starter, Database database) {
    try (var _ = Waiting.begin("the application to start")) {
      return new InProcessCalls(within(START_LIMIT, () -> starter.start(database)));
    } catch (EnvironmentFailed e) {
      var refusal = new UnsupportedProject("could not start the application: " + e.getMessage());
      refusal.addSuppressed(e);
      throw refusal;
    }
  }

  /** A call that exceeds its limit keeps its thread, as it would in production. */
  @Override
  public Optional<String> call(long number, Duration limit) {
    try {
      callers
          .submit(() -> {
            application.call(number);
            return number;
          })
          .get(limit.toNanos(), TimeUnit.NANOSECONDS);
      return Optional.empty();
    } catch (RejectedExecutionException e) {
      return Optional.of("all " + MOST_THREADS + " threads are busy");
    } catch (TimeoutException e) {
      return Optional.of(Event.ApplicationCall.HUNG);
    } catch (ExecutionException e) {
      return Optional.of(String.valueOf(e.getCause()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of(Event.ClientOperation.UNFINISHED);
    }
  }

  @Override
  public Optional<List<Long>> readBack(Duration limit) {
    return within(limit, () -> application.readBack().map(List::copyOf));
  }

  /**
   * @throws EnvironmentFailed if the application cannot be closed
   */
  @Override
  public void close() {
    callers.shutdownNow();
    within(
        CLOSE_LIMIT,
        () -> {
          application.close();
          return application;
        });
  }

  private static <T> T within(Duration limit, Callable<T> work) {
    var task = new FutureTask<>(work);
    THREADS.newThread(task).start();
    try {
      return task.get(limit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw new EnvironmentFailed("it did not return within " + DurationText.of(limit), e);
    } catch (ExecutionException e) {
      throw new EnvironmentFailed(String.valueOf(e.getCause()), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new EnvironmentFailed("interrupted", e);
    } finally {
      task.cancel(true);
    }
  }
}
