package dev.ordeal.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QuantityTest {
  @ParameterizedTest
  @CsvSource({
    "250ms, PT0.25S",
    "30 s, PT30S",
    "5min, PT5M",
    "5 minutes, PT5M",
    "5sec, PT5S",
    "1m30s, PT1M30S",
    "1h 30m, PT1H30M",
    "2s 500ms, PT2.5S",
    ".5s, PT0.5S",
    "1.5m, PT1M30S",
    "2 days, PT48H",
    "-2h, PT-2H",
    "-1h30m, PT-1H-30M",
    "+10m, PT10M",
    "5\u00A0s, PT5S",
    "0.0000001ms, PT0S"
  })
  void common_spellings_of_a_duration_are_accepted(String text, Duration meant) {
    assertThat(Quantity.duration(text)).contains(meant);
    assertThat(text.replace('\u00A0', ' ')).matches(Quantity.DURATION);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"5", "s", "5x", "1,5s", "1:30", "30s1m", "5s5s", "5S", "1e3s", "", "5s x", "--5s"})
  void ambiguous_or_meaningless_text_is_no_duration(String text) {
    assertThat(Quantity.duration(text)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"5124096h", "999999999999999h", "99999999999999999999999999999999999s"})
  void a_duration_never_overflows(String text) {
    assertThat(Quantity.duration(text).orElseThrow()).isEqualTo(Quantity.LONGEST);
  }

  @ParameterizedTest
  @CsvSource({
    "200/s, 200",
    "50/sec, 50",
    "120/min, 2",
    "30 / m, 0.5",
    "5 per second, 5",
    ".5/s, 0.5"
  })
  void common_spellings_of_a_rate_are_accepted(String text, double meant) {
    assertThat(Quantity.rate(text)).contains(meant);
  }

  @ParameterizedTest
  @CsvSource({
    "64KB, 65536",
    "64 kB, 65536",
    "64KiB, 65536",
    "1.5MB, 1572864",
    "512M, 536870912",
    "1gb, 1073741824",
    "0B, 0",
    "99999999999999999999GB, 1152921504606846976"
  })
  void common_spellings_of_a_size_are_accepted(String text, long meant) {
    assertThat(Quantity.size(text)).contains(meant);
  }

  @ParameterizedTest
  @ValueSource(strings = {"64", "64Mb", "64Mbit", "1.5B", "1,5MB"})
  void bits_and_parts_of_a_byte_are_no_size(String text) {
    assertThat(Quantity.size(text)).isEmpty();
  }

  @Test
  void a_bandwidth_is_a_size_each_second() {
    assertThat(Quantity.bandwidth("64 KB / s")).contains(65_536L);
    assertThat(Quantity.bandwidth("64KB/m")).isEmpty();
    assertThat(Quantity.percent("99.5 %")).contains(0.995);
  }

  @Test
  void a_duration_is_written_in_its_largest_whole_unit() {
    assertThat(Quantity.text(Duration.ofDays(2))).isEqualTo("2d");
    assertThat(Quantity.text(Duration.ofSeconds(90))).isEqualTo("90s");
    assertThat(Quantity.text(Duration.ofNanos(1_500_000))).isEqualTo("1.5ms");
  }
}
