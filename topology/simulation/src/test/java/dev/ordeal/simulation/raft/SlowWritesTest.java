package dev.ordeal.simulation.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class SlowWritesTest {
  private final SlowWrites writes = new SlowWrites();

  @Test
  void a_disk_of_usual_speed_holds_nothing_back() {
    assertThat(writes.untilWritten(100, 7)).isEqualTo(7);
    assertThat(writes.untilWritten(101, 7)).isEqualTo(7);
    assertThat(writes.untilSent(102)).isZero();
  }

  @Test
  void the_next_fsync_takes_along_what_was_written_during_the_one_before() {
    writes.slow(1000);
    assertThat(writes.untilWritten(0, 10)).isEqualTo(1010);
    assertThat(writes.untilWritten(500, 10)).isEqualTo(1520);
    assertThat(writes.untilWritten(1000, 10)).isEqualTo(1020);
    assertThat(writes.untilWritten(1500, 10)).isEqualTo(520 + 1010);
  }

  @Test
  void messages_wait_for_the_fsync_that_runs() {
    writes.slow(1000);
    writes.untilWritten(0, 10);
    assertThat(writes.untilSent(0)).as("sent while the write begins").isZero();
    assertThat(writes.untilSent(400)).isEqualTo(610);
    assertThat(writes.untilSent(1010)).isZero();
  }

  @Test
  void a_healed_disk_ends_what_it_has_begun() {
    writes.slow(1000);
    writes.untilWritten(0, 10);
    writes.slow(0);
    assertThat(writes.untilSent(500)).isEqualTo(510);
    assertThat(writes.untilWritten(1010, 10)).isEqualTo(10);
  }
}
