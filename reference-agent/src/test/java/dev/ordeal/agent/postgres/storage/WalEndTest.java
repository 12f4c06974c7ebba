package dev.ordeal.agent.postgres.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.names.Lsn;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On tiny segments written here; {@code WalPositionContract} has those of a real server. */
class WalEndTest {
  private static final int PAGE = 256;
  private static final int SEGMENT = 4 * PAGE;
  private static final WalRecords.Sizes SIZES = new WalRecords.Sizes(SEGMENT, PAGE);

  @TempDir Path folder;

  /** WAL in memory, from position 0. */
  private static final class Wal {
    final ByteBuffer bytes = ByteBuffer.allocate(40 * SEGMENT).order(ByteOrder.nativeOrder());
    final List<Integer> ends = new ArrayList<>();
    int previous;

    int add(int length) {
      if (bytes.position() % PAGE == 0) {
        pageHeader(0, 0);
      }
      var record = ByteBuffer.allocate(length).order(ByteOrder.nativeOrder());
      Arrays.fill(record.array(), (byte) 7);
      record.putInt(0, length).putLong(8, previous);
      var checksum = new CRC32C();
      checksum.update(record.array(), 24, length - 24);
      checksum.update(record.array(), 0, 20);
      record.putInt(20, (int) checksum.getValue());
      previous = bytes.position();
      while (record.hasRemaining()) {
        if (bytes.position() % PAGE == 0) {
          pageHeader(1, record.remaining());
        }
        bytes.put(record.get());
      }
      bytes.position(Math.ceilDiv(bytes.position(), 8) * 8);
      ends.add(bytes.position());
      return bytes.position();
    }

    void pageHeader(int flags, int remaining) {
      int at = bytes.position();
      bytes.putShort(at + 2, (short) flags).putLong(at + 8, at).putInt(at + 16, remaining);
      bytes.position(at + (at % SEGMENT == 0 ? 40 : 24));
    }

    /** Writes the bytes up to {@code end} from the segment of {@code start}; the rest is zeros. */
    void save(Path folder, int timeline, int start, int end) throws IOException {
      byte[] received = Arrays.copyOf(Arrays.copyOf(bytes.array(), end), bytes.capacity());
      for (int at = start - start % SEGMENT; at < end; at += SEGMENT) {
        Files.write(
            folder.resolve(WalSegmentName.of(timeline, new Lsn(at), SEGMENT)),
            Arrays.copyOfRange(received, at, at + SEGMENT));
      }
    }
  }

  private static Optional<Long> end(WalEnd search, int replayed) throws IOException {
    return search.find(1, new Lsn(replayed), SIZES).map(point -> point.position().bytes());
  }

  private Optional<Long> end(int replayed) throws IOException {
    return end(new WalEnd(folder), replayed);
  }

  private void fork(int at) throws IOException {
    Files.writeString(folder.resolve("00000002.history"), "1\t" + new Lsn(at) + "\tpromoted\n");
  }

  @Test
  void wal_that_is_cut_anywhere_ends_with_its_last_complete_record() throws IOException {
    var random = new Random(1);
    for (int round = 0; round < 200; round++) {
      var wal = new Wal();
      for (int i = 0; i < 12; i++) {
        wal.add(8 * (4 + random.nextInt(random.nextBoolean() ? 8 : 80)));
      }
      int replayed = wal.ends.get(random.nextInt(6));
      int cut = random.nextInt(replayed, wal.ends.getLast() + 1);
      Path own = Files.createDirectory(folder.resolve("round" + round));
      wal.save(own, 1, 0, cut);
      long expected = wal.ends.stream().filter(end -> end <= cut).toList().getLast();
      assertThat(end(new WalEnd(own), replayed)).as("round %d", round).contains(expected);
    }
  }

  @Test
  void a_long_search_is_unknown_until_later_calls_have_finished_it() throws IOException {
    var wal = new Wal();
    for (int i = 0; i < 5; i++) {
      wal.add(600);
    }
    wal.save(folder, 1, 0, wal.ends.getLast());
    var search = new WalEnd(folder, 1000);
    assertThat(end(search, wal.ends.getFirst())).isEmpty();
    assertThat(end(search, wal.ends.getFirst())).isEmpty();
    assertThat(end(search, wal.ends.getFirst())).contains((long) wal.ends.getLast());
  }

  @Test
  void the_end_is_unknown_if_the_replayed_segment_is_missing_or_not_readable_as_wal()
      throws IOException {
    assertThat(end(SEGMENT + 64)).isEmpty();
    Files.write(folder.resolve(WalSegmentName.of(1, new Lsn(SEGMENT), SEGMENT)), new byte[SEGMENT]);
    assertThat(end(SEGMENT + 64)).isEmpty();
  }

  @Test
  void a_valid_record_left_in_a_recycled_segment_does_not_count() throws IOException {
    var wal = new Wal();
    int afterLongRecord = wal.add(2 * SEGMENT);
    wal.add(40);
    int replayed = wal.add(40);
    int last = wal.add(40);
    wal.previous = 40;
    wal.save(folder, 1, 0, wal.add(40));
    assertThat(end(replayed)).contains((long) last);
    assertThat(end(afterLongRecord)).contains((long) last);
    assertThat(end(last)).as("as the first record").isEmpty();
  }

  @Test
  void a_record_that_the_primary_overwrote_after_a_crash_is_skipped() throws IOException {
    var wal = new Wal();
    int replayed = wal.add(40);
    int previous = wal.previous;
    wal.add(PAGE);
    wal.bytes.position(PAGE);
    wal.pageHeader(8, 0);
    wal.previous = previous;
    int last = wal.add(48);
    wal.save(folder, 1, 0, last);
    assertThat(end(replayed)).contains((long) last);
  }

  @Test
  void the_search_continues_on_a_new_timeline() throws IOException {
    var wal = new Wal();
    int replayed = wal.add(40);
    int fork = wal.add(SEGMENT + 200);
    wal.save(folder, 1, 0, fork);
    fork(fork);
    assertThat(end(replayed)).as("only the history").contains((long) fork);
    wal.save(folder, 2, fork, fork - 100);
    assertThat(end(replayed)).as("a segment that does not reach the fork").contains((long) fork);
    int last = wal.add(SEGMENT);
    wal.save(folder, 2, fork, last);
    assertThat(new WalEnd(folder).find(1, new Lsn(replayed), SIZES))
        .hasValueSatisfying(point -> {
          assertThat(point.position()).isEqualTo(new Lsn(last));
          assertThat(point.timeline()).isEqualTo(2);
        });
  }

  @Test
  void wal_beyond_a_fork_is_unknown_until_the_replay_has_chosen_a_branch() throws IOException {
    var wal = new Wal();
    int replayed = wal.add(40);
    fork(wal.add(40));
    int beyond = wal.add(40);
    int last = wal.add(40);
    wal.save(folder, 1, 0, last);
    assertThat(end(replayed)).isEmpty();
    assertThat(end(beyond)).contains((long) last);
  }
}
