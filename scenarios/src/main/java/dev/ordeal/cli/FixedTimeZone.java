package dev.ordeal.cli;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.TimeZone;

/**
 * Replaces the time zone of this process by its current offset. The JDBC driver sends the default
 * zone at every login and has no setting for it. A server without time zone data refuses a name
 * such as {@code Etc/UTC}, but every server accepts an offset.
 */
final class FixedTimeZone {
  private FixedTimeZone() {}

  /** Only for a process of Ordeal's own, not for one that runs a user's tests. */
  static void install() {
    TimeZone.setDefault(of(TimeZone.getDefault(), Instant.now()));
  }

  /** The rules of a {@code ZoneId} would be searched for in every jar. */
  static TimeZone of(TimeZone zone, Instant now) {
    ZoneOffset offset = ZoneOffset.ofTotalSeconds(zone.getOffset(now.toEpochMilli()) / 1000);
    return TimeZone.getTimeZone(offset.equals(ZoneOffset.UTC) ? "GMT" : "GMT" + offset.getId());
  }
}
