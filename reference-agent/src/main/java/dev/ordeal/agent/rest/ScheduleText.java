package dev.ordeal.agent.rest;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.Locale;

/** A scheduled time as a client writes it: ISO 8601 with an offset. */
final class ScheduleText {
  /** Accepts a blank for the {@code T}, a missing time of day or seconds, and {@code UTC}. */
  private static final DateTimeFormatter FORMAT =
      new DateTimeFormatterBuilder()
          .parseCaseInsensitive()
          .append(DateTimeFormatter.ISO_LOCAL_DATE)
          .optionalStart()
          .appendLiteral('T')
          .append(DateTimeFormatter.ISO_LOCAL_TIME)
          .optionalStart()
          .appendOffset("+HH:MM:ss", "Z")
          .optionalEnd()
          .optionalStart()
          .appendOffset("+HHmm", "Z")
          .optionalEnd()
          .optionalEnd()
          .toFormatter(Locale.ROOT);

  private ScheduleText() {}

  /**
   * @param what is scheduled, {@code switchover} or {@code restart}
   * @throws RequestRejected if the time is invalid or in the past
   */
  static Instant parse(Object value, String what, Instant now) {
    TemporalAccessor parsed;
    try {
      parsed =
          FORMAT.parseBest(
              normal(String.valueOf(value)),
              OffsetDateTime::from,
              LocalDateTime::from,
              LocalDate::from);
    } catch (DateTimeParseException e) {
      throw new RequestRejected(
          422,
          "Unable to parse scheduled timestamp. It should be in an unambiguous format, e.g. ISO"
              + " 8601");
    }
    if (!parsed.isSupported(ChronoField.OFFSET_SECONDS)) {
      throw new RequestRejected(400, "Timezone information is mandatory for the scheduled " + what);
    }
    Instant time = Instant.from(parsed);
    if (time.isBefore(now)) {
      throw new RequestRejected(422, "Cannot schedule " + what + " in the past");
    }
    return time;
  }

  private static String normal(String text) {
    return text.strip()
        .replaceFirst("^(\\S+)\\s+(?=[0-9])", "$1T")
        .replaceFirst("(?i)\\s*(utc|gmt|z)$", "Z")
        .replaceFirst("\\s+(?=[-+])", "");
  }
}
