package dev.ordeal.cli;

import java.time.Instant;
import java.time.ZoneId;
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
    TimeZone.setDefault(of(ZoneId.systemDefault(), Instant.now()));
  }

  static TimeZone of(ZoneId zone, Instant now) {
    ZoneOffset offset = zone.getRules().getOffset(now);
    return TimeZone.getTimeZone(offset.equals(ZoneOffset.UTC) ? "GMT" : "GMT" + offset.getId());
  }
}
