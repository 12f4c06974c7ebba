package dev.ordeal.agent.guardian;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * How far two clocks that go on during a suspension are ahead of the monotonic one, which does not.
 *
 * @param byUptime empty if {@code /proc/uptime} cannot be read
 * @param byWallClock also changes when the clock is set
 */
record SuspendedTime(Optional<Long> byUptime, long byWallClock) {
  private static final Path UPTIME = Path.of("/proc/uptime");
  private static final long PRECISION_NANOS = 10_000_000;

  static SuspendedTime now() {
    return measure(UPTIME);
  }

  static SuspendedTime measure(Path uptime) {
    // A delay between reading two clocks makes the result too small.
    return new SuspendedTime(
        Stream.of(ahead(uptime), ahead(uptime)).flatMap(Optional::stream).max(Long::compare),
        Math.max(wallClockAhead(), wallClockAhead()));
  }

  /**
   * For how long the machine was suspended in between, in nanoseconds. Without both uptimes, a
   * clock that was set forward counts too.
   */
  long since(SuspendedTime earlier) {
    return Math.max(
        0,
        byUptime.isPresent() && earlier.byUptime.isPresent()
            ? byUptime.get() - earlier.byUptime.get()
            : byWallClock - earlier.byWallClock);
  }

  private static long wallClockAhead() {
    return TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) - System.nanoTime();
  }

  private static Optional<Long> ahead(Path file) {
    try {
      String uptime = Files.readString(file);
      long hundredths = Long.parseLong(uptime.substring(0, uptime.indexOf(' ')).replace(".", ""));
      return Optional.of(hundredths * PRECISION_NANOS - System.nanoTime());
    } catch (IOException | RuntimeException e) {
      return Optional.empty();
    }
  }
}
