package dev.ordeal.benchmarks;

import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions;
import dev.ordeal.environment.running.Sessions.Entry;
import dev.ordeal.world.Moment;
import dev.ordeal.world.Task;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Clients that send the next write as soon as the previous one is acknowledged. */
final class ClosedLoopClients implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofSeconds(5);

  /** How long to retry opening sessions, since a proxy may not have found the leader yet. */
  private static final Duration OPEN_LIMIT = Duration.ofSeconds(20);

  private static final Duration RETRY_INTERVAL = Duration.ofMillis(200);

  private final World world;
  private final String name;
  private final List<Session> sessions = new ArrayList<>();
  private final AtomicLong numbers = new AtomicLong();

  /**
   * Opens all sessions.
   *
   * @param name the writer name of the rows
   */
  ClosedLoopClients(World world, Sessions access, String name, int clients) {
    this.world = world;
    this.name = name;
    Moment deadline = world.monotonic().plus(OPEN_LIMIT);
    while (sessions.size() < clients) {
      try {
        sessions.add(access.open(new Entry.Primary(), LIMIT));
      } catch (SessionFailure refused) {
        if (world.monotonic().isAfter(deadline)) {
          close();
          throw new IllegalStateException(
              "could not open a database session: " + refused.getMessage(), refused);
        }
        world.sleep(RETRY_INTERVAL);
      }
    }
  }

  /**
   * Writes for {@code time}.
   *
   * @return acknowledged writes per second
   */
  double writesPerSecond(Duration time) {
    TaskGroup group = world.group("closed loop");
    var acknowledged = new AtomicLong();
    Moment start = world.monotonic();
    Moment end = start.plus(time);
    List<Task> tasks =
        sessions.stream()
            .map(session -> group.spawn(name, () -> acknowledged.addAndGet(writes(session, end))))
            .toList();
    for (Task task : tasks) {
      if (!task.join(time.plus(LIMIT).plus(LIMIT))) {
        throw new IllegalStateException("a benchmark client timed out waiting for PostgreSQL");
      }
    }
    group.kill();
    return acknowledged.get() / (world.monotonic().since(start).toNanos() / 1e9);
  }

  private long writes(Session session, Moment end) {
    long acknowledged = 0;
    while (world.monotonic().isBefore(end)) {
      try {
        session.append(name, numbers.incrementAndGet(), LIMIT);
      } catch (SessionFailure failure) {
        throw new IllegalStateException(
            "a benchmark write failed: " + failure.getMessage(), failure);
      }
      acknowledged++;
    }
    return acknowledged;
  }

  @Override
  public void close() {
    sessions.forEach(Session::close);
  }
}
