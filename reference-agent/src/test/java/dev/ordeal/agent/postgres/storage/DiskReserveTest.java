package dev.ordeal.agent.postgres.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The release on a full disk is tested with containers: disk-full-on-the-primary.yaml. */
class DiskReserveTest {
  @Test
  void the_reserve_grows_in_steps_to_two_wal_segments_and_stays_while_there_is_space(
      @TempDir Path disk) throws IOException {
    DataDirectory directory = new DataDirectory(Files.createDirectory(disk.resolve("data")));
    DiskReserve reserve = DiskReserve.beside(directory);
    reserve.grow();
    assertThat(disk.resolve("data.reserve")).hasSize(4 << 20);
    for (int step = 0; step < 20; step++) {
      reserve.grow();
    }
    reserve.releaseIfFull();
    assertThat(disk.resolve("data.reserve")).hasSize(32 << 20);
    assertThat(directory.isDiskFull()).isFalse();
  }
}
