package dev.ordeal.world;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/** Real time: the machine's clocks, and threads that run in parallel. */
public final class RealWorld implements World {
  private static final Duration CLOCK_CHECK_INTERVAL = Duration.ofMillis(100);
  private static final long CLOCK_JUMP_NANOS = 200_000_000;

  private final long seed;
  private final ErrorListener errorListener;

  /** Receives every uncaught error of a task, joined or not, on the task's own thread. */
  public interface ErrorListener {
    void onError(String task, Throwable error);
  }

  private RealWorld(long seed, ErrorListener errorListener) {
    this.seed = seed;
    this.errorListener = errorListener;
  }

  /** A world that reports an uncaught error of a task only to the task that joins it. */
  public static RealWorld of(long seed) {
    return new RealWorld(seed, (_, _) -> {});
  }

  /** A copy that also passes such errors to {@code listener}. */
  public RealWorld withErrorListener(ErrorListener listener) {
    return new RealWorld(seed, listener);
  }

  @Override
  public Moment monotonic() {
    return new Moment(System.nanoTime());
  }

  @Override
  public Instant wallClock() {
    return Instant.now();
  }

  @Override
  public void sleep(Duration duration) {
    RealTaskGroup.waitHere(() -> {
      if (duration.isPositive()) {
        Thread.sleep(duration);
      }
      return Boolean.TRUE;
    });
  }

  @Override
  public void onClockJump(TaskGroup group, Runnable action) {
    group.spawn(
        "clocks",
        () -> {
          long ahead = wallClockAhead();
          while (true) {
            sleep(CLOCK_CHECK_INTERVAL);
            long now = wallClockAhead();
            if (now - ahead > CLOCK_JUMP_NANOS) {
              action.run();
            }
            ahead = now;
          }
        });
  }

  private long wallClockAhead() {
    Instant wall = wallClock();
    return TimeUnit.SECONDS.toNanos(wall.getEpochSecond()) + wall.getNano() - monotonic().nanos();
  }

  @Override
  public TaskGroup group(String name) {
    return new RealTaskGroup(name, errorListener);
  }

  @Override
  public <T> Mailbox<T> mailbox() {
    return new RealMailbox<>();
  }

  @Override
  public RandomGenerator random(String name) {
    return RandomStreams.stream(seed, name);
  }

  private static final class RealMailbox<T> implements Mailbox<T> {
    private final LinkedBlockingQueue<T> messages = new LinkedBlockingQueue<>();

    @Override
    public void put(T message) {
      messages.add(message);
    }

    @Override
    public Optional<T> take(Duration limit) {
      return RealTaskGroup.waitHere(
          () -> Optional.ofNullable(messages.poll(limit.toNanos(), TimeUnit.NANOSECONDS)));
    }
  }
}
