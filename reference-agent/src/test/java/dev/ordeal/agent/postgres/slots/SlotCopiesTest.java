package dev.ordeal.agent.postgres.slots;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.postgres.storage.DataDirectory;
import dev.ordeal.names.Lsn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The slot needs segment 2; the replica has only segment 4. */
final class SlotCopiesTest {
  private static final int SEGMENT = 1 << 20;
  private static final String SNAPSHOT = "pg_logical/snapshots/0-200028.snap";

  @TempDir Path data;
  private final LeaderFiles leader = LeaderFiles.withSlot("feed", 2 * SEGMENT + 40);
  private SlotCopies copies;

  private static String segment(int number) {
    return "pg_wal/00000001000000000000000" + number;
  }

  @BeforeEach
  void createFiles() throws IOException {
    for (String folder : List.of("pg_wal/archive_status", "pg_replslot", "pg_logical/snapshots")) {
      Files.createDirectories(data.resolve(folder));
    }
    Files.write(data.resolve(segment(4)), new byte[SEGMENT]);
    for (int number = 1; number <= 5; number++) {
      leader.files().put(segment(number), new byte[SEGMENT]);
    }
    leader.files().put(SNAPSHOT, new byte[] {7});
    copies = new SlotCopies(new DataDirectory(data));
  }

  private void fetch() throws SQLException {
    copies.fetch(leader, List.of("feed"), new Lsn(4 * SEGMENT + 8));
  }

  @Test
  void a_slot_comes_with_its_wal_and_snapshot() throws SQLException {
    fetch();
    assertThat(copies.accept()).isTrue();
    copies.install();

    assertThat(
            List.of(
                "pg_replslot/feed/state",
                SNAPSHOT,
                segment(2),
                segment(3),
                "pg_wal/archive_status/000000010000000000000002.done"))
        .allMatch(file -> Files.exists(data.resolve(file)));
    assertThat(List.of(segment(1), segment(5), "pgsql_tmp.ordeal-slots"))
        .noneMatch(file -> Files.exists(data.resolve(file)));
  }

  @Test
  void a_start_before_the_replica_has_reached_the_slot_installs_nothing() throws SQLException {
    fetch();
    copies.install();

    assertThat(data.resolve("pg_replslot")).isEmptyDirectory();
  }

  @Test
  void a_slot_is_not_installed_across_a_gap_in_the_wal() throws SQLException, IOException {
    fetch();
    copies.accept();
    Files.move(data.resolve(segment(4)), data.resolve(segment(5)));
    copies.install();

    assertThat(data.resolve("pg_replslot")).isEmptyDirectory();
  }

  @Test
  void a_slot_that_advances_during_the_fetch_comes_with_its_new_snapshot()
      throws SQLException, IOException {
    String state = "pg_replslot/feed/state";
    String newer = "pg_logical/snapshots/0-300028.snap";
    var advancing =
        new SlotCopies.Source() {
          @Override
          public List<String> list(String folder) {
            return leader.list(folder);
          }

          @Override
          public boolean copy(String file, Path target) throws IOException {
            if (file.equals(SNAPSHOT)) {
              leader.files().remove(SNAPSHOT);
              leader.files().put(newer, new byte[] {8});
              leader.files().putAll(LeaderFiles.withSlot("feed", 3 * SEGMENT + 40).files());
            }
            return leader.copy(file, target);
          }
        };

    copies.fetch(advancing, List.of("feed"), new Lsn(4 * SEGMENT + 8));
    copies.accept();
    copies.install();

    assertThat(Files.readAllBytes(data.resolve(state))).isEqualTo(leader.files().get(state));
    assertThat(data.resolve(newer)).exists();
  }

  @Test
  void a_failed_fetch_leaves_nothing() {
    leader.files().remove("pg_replslot/feed/state");

    assertThatThrownBy(this::fetch).hasMessageContaining("logical slots");
    assertThat(copies.accept()).isFalse();
    assertThat(data.resolve("pgsql_tmp.ordeal-slots")).doesNotExist();
  }
}
