package dev.ordeal.workload;

import dev.ordeal.evidence.Recorder;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.Optional;

/**
 * An open-loop schedule: the k-th operation is due at {@code start + k / rate}, whatever the
 * outcome of earlier ones. A late wake-up hands out every operation that has become due, each with
 * its scheduled time.
 */
final class OpenLoop {
  private static final double NANOS = 1e9;
  private static final Duration END_POLL = Duration.ofMillis(2);
  private final World world;
  private final Recorder clock;
  private final double perSecond;
  private final double phase;
  private final Receiver stream;
  private final Mailbox<Boolean> stops;
  private long dispatched;

  /** Takes the operations of a schedule. */
  interface Receiver {
    void due(long dueNs);

    /** No further operation is due. Called again until it returns that none is waiting. */
    default boolean end() {
      return true;
    }
  }

  /**
   * @param perSecond above 0
   * @param phase delay of the first operation as a fraction of the interval, from 0 to 1
   * @param stream receives the time at which each operation is due, in nanoseconds of the run
   */
  OpenLoop(World world, Recorder clock, double perSecond, double phase, Receiver stream) {
    this.world = world;
    this.clock = clock;
    this.perSecond = perSecond;
    this.phase = phase;
    this.stream = stream;
    this.stops = world.mailbox();
  }

  void run() {
    Moment start = world.monotonic();
    long startNs = clock.nowNs();
    stops.take(
        untilNext(start),
        () -> {
          stream.due(startNs + due());
          dispatched++;
          return Optional.of(untilNext(start));
        });
    while (!stream.end()) {
      world.sleep(END_POLL);
    }
  }

  private Duration untilNext(Moment start) {
    return start.plus(Duration.ofNanos(due())).since(world.monotonic());
  }

  /** The time of the next operation in nanoseconds from the start. */
  private long due() {
    return Math.round((dispatched + phase) * NANOS / perSecond);
  }

  void stop() {
    stops.put(Boolean.TRUE);
  }
}
