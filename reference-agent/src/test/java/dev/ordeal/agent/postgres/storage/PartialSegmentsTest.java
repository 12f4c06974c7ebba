package dev.ordeal.agent.postgres.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Segments of 1 MiB; timeline 3 forked from timeline 2 at 0/1C433D0, offset 0x433D0 in its segment.
 */
class PartialSegmentsTest {
  private static final int SIZE = 1 << 20;
  private static final int FORK = 0x433D0;
  private static final String OLD = "00000002000000000000001C";
  private static final String NEW = "00000003000000000000001C";
  @TempDir Path walDirectory;

  @BeforeEach
  void createTimelines() throws IOException {
    Files.writeString(
        walDirectory.resolve("00000003.history"),
        "1\t0/1B93808\tno recovery target specified\n\n"
            + "2\t0/1C433D0\tno recovery target specified\n");
    Files.write(walDirectory.resolve(OLD), segment(FORK + 500));
  }

  /** A segment with {@code received} bytes, equal on all timelines, followed by zeros. */
  private static byte[] segment(int received) {
    byte[] bytes = new byte[SIZE];
    for (int i = 0; i < received; i++) {
      // WAL may contain zeros too.
      bytes[i] = (byte) (i % 7);
    }
    return bytes;
  }

  private void receive(int received) throws IOException {
    Files.write(walDirectory.resolve(NEW), segment(received));
  }

  @Test
  void the_name_of_a_restore_point_may_have_any_encoding() throws IOException {
    Files.writeString(
        walDirectory.resolve("00000003.history"),
        "2\t0/1C433D0\tat restore point \"caf\u00e9\"\n",
        StandardCharsets.ISO_8859_1);
    receive(0);
    assertThat(new PartialSegments(walDirectory).remove()).containsExactly(NEW);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1000, FORK - 8192, FORK - 4000, FORK - 2})
  void a_segment_that_ends_before_the_fork_is_removed(int received) throws IOException {
    receive(received);
    assertThat(new PartialSegments(walDirectory).remove()).containsExactly(NEW);
    assertThat(walDirectory.resolve(NEW)).doesNotExist();
    assertThat(walDirectory.resolve(OLD)).exists();
  }

  @ParameterizedTest
  @ValueSource(ints = {FORK, FORK + 1, FORK + 100_000})
  void a_segment_that_reaches_the_fork_is_kept(int received) throws IOException {
    receive(received);
    assertThat(new PartialSegments(walDirectory).remove()).isEmpty();
    assertThat(walDirectory.resolve(NEW)).exists();
  }

  @Test
  void a_segment_is_kept_if_the_previous_timelines_has_no_more_data() throws IOException {
    receive(1000);
    Files.write(walDirectory.resolve(OLD), segment(1000));
    assertThat(new PartialSegments(walDirectory).find()).isEmpty();
  }

  @Test
  void a_segment_is_kept_if_the_previous_timelines_is_missing() throws IOException {
    receive(1000);
    Files.delete(walDirectory.resolve(OLD));
    assertThat(new PartialSegments(walDirectory).find()).isEmpty();
  }

  @Test
  void a_segment_with_different_data_before_the_fork_is_kept() throws IOException {
    byte[] other = segment(FORK);
    Arrays.fill(other, FORK - 100, FORK, (byte) 9);
    Files.write(walDirectory.resolve(NEW), other);
    assertThat(new PartialSegments(walDirectory).find()).isEmpty();
  }

  @Test
  void a_segment_is_kept_if_its_timeline_forked_at_a_segment_boundary() throws IOException {
    receive(1000);
    Files.writeString(walDirectory.resolve("00000003.history"), "2\t0/1C00000\tno reason\n");
    assertThat(new PartialSegments(walDirectory).find()).isEmpty();
  }

  @Test
  void a_reserved_timeline_has_no_segment() throws IOException {
    Files.writeString(walDirectory.resolve("00000004.history"), "# reserved\n");
    assertThat(new PartialSegments(walDirectory).find()).isEmpty();
  }
}
