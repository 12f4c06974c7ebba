package dev.ordeal.agent.cycle;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/** Timestamps in Patroni's format. */
final class Timestamps {
  private static final DateTimeFormatter ISO =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSSxxx");

  private Timestamps() {}

  static String iso(Instant instant) {
    return ISO.format(instant.atOffset(ZoneOffset.UTC));
  }
}
