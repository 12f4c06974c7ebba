package dev.ordeal.cli.commands;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Called;
import dev.ordeal.simulation.delays.Delay;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.delays.DelaysFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Measures the delays of the simulation on a real environment. */
@Tag("container")
@Tag("full")
class CalibrateCommandIT {
  private static final Set<String> NOT_MEASURED = Set.of("reload", "proxy-start");
  private static final long LEAST = 10;
  private static final long MINUTE = 60_000_000;

  @Test
  void the_delays_are_measured_and_written_to_a_file() throws Exception {
    Path file = Path.of("target", "calibrate", "delays.json");
    var called = Called.with("calibrate", "--into", file.toString());
    assertThat(called.exitCode()).as(called.output() + called.error()).isZero();
    assertThat(called.output()).contains("Delays written to " + file);

    DelaysFile measured = DelaysFile.parse(Files.readString(file));
    assertThat(LocalDate.parse(measured.measured())).isAfter(LocalDate.of(2026, 1, 1));
    var before = Delays.shipped().byName();
    assertThat(measured.microseconds().byName().keySet()).isEqualTo(before.keySet());
    measured
        .microseconds()
        .byName()
        .forEach((name, delay) -> checkDelay(name, delay, requireNonNull(before.get(name))));
  }

  private static void checkDelay(String name, Delay delay, Delay before) {
    assertThat(delay.microseconds()).as(name).allMatch(each -> each >= LEAST && each < MINUTE);
    if (NOT_MEASURED.contains(name)) {
      assertThat(delay.microseconds()).as(name).isEqualTo(before.microseconds());
    } else if (delay.median() / 1000 > LEAST) {
      // Shorter delays are below the resolution and may be equal in every measurement.
      assertThat(delay.microseconds()).as(name).isNotEqualTo(before.microseconds());
    }
  }
}
