package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.TimeZone;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FixedTimeZoneTest {
  @ParameterizedTest
  @CsvSource({
    "Etc/UTC, GMT",
    "Europe/Berlin, GMT+02:00",
    "Asia/Kolkata, GMT+05:30",
    "America/New_York, GMT-04:00"
  })
  void a_zone_becomes_an_offset_that_needs_no_time_zone_data(String zone, String sent) {
    Instant summer = Instant.parse("2026-07-01T12:00:00Z");

    assertThat(FixedTimeZone.of(TimeZone.getTimeZone(zone), summer).getID()).isEqualTo(sent);
  }
}
