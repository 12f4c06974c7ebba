package dev.ordeal.agent.guardian;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LeaseFileTest {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  @TempDir private Path folder;

  private static SuspendedTime suspended(long seconds) {
    return new SuspendedTime(Optional.of(seconds * SECOND), 0);
  }

  /** Neither a suspension before the deadline was written counts, nor is a later one missed. */
  @Test
  void without_the_uptime_the_wall_clock_shows_a_suspension() {
    assertThat(SuspendedTime.measure(folder.resolve("missing")).byUptime()).isEmpty();
    try (LeaseFile file = LeaseFile.open(folder.resolve("lease"))) {
      file.guardUntil(104 * SECOND, new SuspendedTime(Optional.empty(), 0));
      assertThat(file.remaining(100 * SECOND, suspended(7))).contains(4 * SECOND);

      file.guardUntil(104 * SECOND, suspended(7));
      assertThat(file.remaining(100 * SECOND, new SuspendedTime(Optional.empty(), 9 * SECOND)))
          .contains(-5 * SECOND);
    }
  }

  @Test
  void suspended_time_reduces_the_remaining_time() {
    try (LeaseFile file = LeaseFile.open(folder.resolve("lease"))) {
      assertThat(file.remaining(100 * SECOND, suspended(7))).isEmpty();
      file.guardUntil(104 * SECOND, suspended(7));
      assertThat(file.remaining(100 * SECOND, suspended(7))).contains(4 * SECOND);
      assertThat(file.remaining(101 * SECOND, suspended(19))).contains(-9 * SECOND);
      file.guardUntil(106 * SECOND, suspended(19));
      assertThat(file.remaining(102 * SECOND, suspended(19))).contains(4 * SECOND);
      file.release();
      assertThat(file.remaining(102 * SECOND, suspended(19))).isEmpty();
    }
  }

  /** The guardian of an earlier version uses this deadline until its agent is replaced. */
  @Test
  void the_deadline_in_a_shorter_file_of_an_earlier_version_is_kept() throws IOException {
    Path path = folder.resolve("lease");
    byte[] before = ByteBuffer.allocate(16).order(ByteOrder.BIG_ENDIAN).putLong(5).array();
    Files.write(path, before);
    try (LeaseFile file = LeaseFile.open(path)) {
      assertThat(file.remaining(3, suspended(0))).contains(2L);
    }
  }

  @Test
  void the_suspended_time_is_constant_while_the_machine_runs() throws InterruptedException {
    SuspendedTime before = SuspendedTime.now();
    TimeUnit.MILLISECONDS.sleep(50);
    assertThat(SuspendedTime.now().since(before)).isLessThan(SECOND / 5);
  }
}
