package dev.ordeal.agent.cycle;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;

/** Timestamps in Patroni's format: {@code 2026-11-25T10:00:00.000000+00:00}. */
public final class Timestamps {
  private static final DateTimeFormatter MICROSECONDS =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSSxxx", Locale.ROOT);

  private Timestamps() {}

  static String iso(Instant time) {
    return MICROSECONDS.format(time.atOffset(ZoneOffset.UTC));
  }

  /** Omits a fraction of zero. */
  public static String compact(Instant time) {
    return iso(time).replace(".000000", "");
  }

  /** Also accepts PostgreSQL's blank in place of the {@code T}; empty if invalid. */
  public static Optional<Instant> parse(String text) {
    try {
      return Optional.of(OffsetDateTime.parse(text.replace(' ', 'T')).toInstant());
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }
}
