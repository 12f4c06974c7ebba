package dev.ordeal.agent.postgres.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.names.Lsn;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DataDirectoryTest {
  @TempDir Path folder;
  private DataDirectory directory;

  @BeforeEach
  void createWalFolder() throws IOException {
    Files.createDirectories(folder.resolve("pg_wal"));
    directory = new DataDirectory(folder);
  }

  @ParameterizedTest
  @CsvSource({
    "1, 4711, 4711, true",
    "1, 4711, 4000, false",
    "0, 4711, 4711, false",
    "6, 4711, 4711, false",
    "5, 4711, 4711, false"
  })
  void the_control_file_shows_the_shutdown_checkpoint_of_a_primary(
      int state, long checkpoint, long redo, boolean shutDown) throws IOException {
    writeControlFile(state, checkpoint, redo);
    assertThat(directory.shutdownCheckpoint())
        .isEqualTo(shutDown ? Optional.of(new Lsn(checkpoint)) : Optional.empty());
  }

  private void writeControlFile(int state, long checkpoint, long redo) throws IOException {
    Files.createDirectories(folder.resolve("global"));
    ByteBuffer control = ByteBuffer.allocate(8192).order(ByteOrder.nativeOrder());
    control.putLong(7_000_000_000_000_000_001L).putInt(1700).putInt(202_406_281).putInt(state);
    control.putInt(0).putLong(1_797_000_000L).putLong(checkpoint).putLong(redo);
    Files.write(folder.resolve("global/pg_control"), control.array());
  }

  /** {@code postmaster.pid} says "ready" in both cases. */
  @ParameterizedTest
  @CsvSource({"5, false", "6, true"})
  void the_control_file_shows_whether_recovery_has_ended(int state, boolean ended)
      throws IOException {
    writeControlFile(state, 4711, 4000);
    assertThat(directory.isInProduction()).isEqualTo(ended);
  }

  @Test
  void without_a_control_file_nothing_is_known() {
    assertThat(directory.shutdownCheckpoint()).isEmpty();
    assertThat(directory.isInProduction()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"true, true, false", "false, false, false", "false, true, true"})
  void a_recovery_signal_stays_only_where_a_restored_backup_depends_on_it(
      boolean standby, boolean restored, boolean stays) throws IOException {
    Path signal = Files.createFile(folder.resolve("recovery.signal"));
    if (restored) {
      Files.createFile(folder.resolve("backup_label"));
    }
    directory.writeStandbySignal(standby);
    assertThat(Files.exists(signal)).isEqualTo(stays);
  }

  /** A reservation is written without fsync. */
  @ParameterizedTest
  @CsvSource({"0", "48"})
  void a_reservation_that_a_power_loss_has_emptied_is_removed(int zeros) throws IOException {
    Path reserved = folder.resolve("pg_wal/00000005.history");
    Files.write(reserved, new byte[zeros]);
    directory.timelineFiles().skipped().repair(4);
    assertThat(histories()).isEmpty();
    Files.write(reserved, new byte[zeros]);
    directory.timelineFiles().removeForkedTimelines(4, new Lsn(1));
    assertThat(histories()).isEmpty();
  }

  @Test
  void a_copy_creates_the_missing_parent_of_the_data_directory() {
    var deep = new DataDirectory(folder.resolve("17/main"));
    deep.beginCopy(Set.of());
    deep.empty();
    assertThat(deep.path()).isEmptyDirectory();
  }

  @Test
  void a_directory_that_cannot_be_examined_is_not_empty() throws IOException {
    Path loop = Files.createSymbolicLink(folder.resolve("loop"), folder.resolve("loop"));
    assertThat(new DataDirectory(loop).state()).isEqualTo(Server.DataDirectory.BROKEN);
  }

  @Test
  void the_next_timeline_needs_no_reservation() throws IOException {
    directory.timelineFiles().skipped().reserve(4, 5);
    assertThat(histories()).isEmpty();
  }

  @Test
  void timelines_in_between_are_reserved_by_history_files_without_entries() throws IOException {
    directory.timelineFiles().skipped().reserve(9, 12);
    assertThat(histories()).containsExactly("0000000A.history", "0000000B.history");
    assertThat(Files.readAllLines(folder.resolve("pg_wal/0000000A.history")))
        .allMatch(line -> line.startsWith("#"));
  }

  @Test
  void an_existing_history_file_is_not_changed() throws IOException {
    Path existing = folder.resolve("pg_wal/00000005.history");
    Files.writeString(existing, "4\t0/3000000\tno recovery target specified\n");
    directory.timelineFiles().skipped().reserve(4, 7);
    directory.timelineFiles().skipped().repair(4);
    assertThat(histories()).containsExactly("00000005.history");
    assertThat(Files.readString(existing)).startsWith("4\t0/3000000");
  }

  @Test
  void a_replica_keeps_the_reservations_before_its_own_timeline() throws IOException {
    directory.timelineFiles().skipped().reserve(1, 4);
    directory.timelineFiles().skipped().repair(2);
    assertThat(histories()).containsExactly("00000002.history");
  }

  /** PostgreSQL would refuse to start: it selects the newest known timeline. */
  @Test
  void the_history_of_a_timeline_that_forked_before_the_end_of_the_wal_is_removed()
      throws IOException {
    Files.writeString(
        folder.resolve("pg_wal/00000017.history"),
        "21\t0/17000000\tno recovery target specified\n"
            + "22\t0/182898C0\tno recovery target specified\n");
    directory.timelineFiles().removeForkedTimelines(22, new Lsn(0x182898C0));
    assertThat(histories()).containsExactly("00000017.history");
    directory.timelineFiles().removeForkedTimelines(22, new Lsn(0x18289AD0));
    assertThat(histories()).isEmpty();
  }

  @Test
  void the_history_of_a_timeline_that_forked_from_an_ancestor_is_removed() throws IOException {
    Files.writeString(folder.resolve("pg_wal/00000003.history"), "1\t0/3000000\n");
    directory.timelineFiles().removeForkedTimelines(2, new Lsn(0x4000000));
    assertThat(histories()).isEmpty();
  }

  @Test
  void a_later_entry_with_a_lower_position_counts_as_the_fork() throws IOException {
    Files.writeString(folder.resolve("pg_wal/00000002.history"), "1\t0/5000000\n");
    Files.writeString(folder.resolve("pg_wal/00000003.history"), "1\t0/5000000\n2\t0/3000000\n");
    directory.timelineFiles().removeForkedTimelines(1, new Lsn(0x4000000));
    assertThat(histories()).containsExactly("00000002.history");
  }

  @Test
  void a_gap_below_the_newest_history_is_closed() throws IOException {
    Files.writeString(folder.resolve("pg_wal/00000003.history"), "1\t0/3000000\n");
    directory.timelineFiles().skipped().repair(1);
    assertThat(histories()).containsExactly("00000002.history", "00000003.history");
  }

  @Test
  void the_placeholder_of_an_ancestor_becomes_the_file_that_postgresql_wrote() throws IOException {
    String third = "1\t0/3000000\tone\n\n2\t0/4000000\ttwo\n";
    directory.timelineFiles().skipped().reserve(2, 5);
    Files.writeString(folder.resolve("pg_wal/00000005.history"), third + "\n3\t0/5000000\tx\n");
    directory.timelineFiles().skipped().repair(2);
    assertThat(folder.resolve("pg_wal/00000003.history")).hasContent(third);
    assertThat(folder.resolve("pg_wal/00000004.history")).hasContent(SkippedTimelines.PLACEHOLDER);
  }

  /** Recovery looks for the newest timeline only up to the first missing file. */
  @ParameterizedTest
  @ValueSource(strings = {SkippedTimelines.PLACEHOLDER, "1 0/3000000", "1 0/3000000\n2 0/3800000"})
  void no_history_below_a_timeline_that_continues_the_wal_is_removed(String skipped)
      throws IOException {
    Files.writeString(folder.resolve("pg_wal/00000003.history"), skipped);
    Files.writeString(folder.resolve("pg_wal/00000004.history"), "1\t0/3000000\n2\t0/5000000\n");
    Files.writeString(folder.resolve("pg_wal/00000005.history"), skipped);
    directory.timelineFiles().skipped().repair(2);
    directory.timelineFiles().removeForkedTimelines(2, new Lsn(0x4000000));
    assertThat(histories()).containsExactly("00000003.history", "00000004.history");
  }

  @Test
  void marked_data_counts_as_unfinished_even_if_it_looks_complete() throws IOException {
    Path data = folder.resolve("data");
    Files.createDirectories(data.resolve("global"));
    Files.writeString(data.resolve("PG_VERSION"), "17\n");
    Files.writeString(data.resolve("global/pg_control"), "");
    DataDirectory marked = new DataDirectory(data);
    assertThat(marked.state()).isEqualTo(Server.DataDirectory.VALID);
    marked.unfinished().begin("a copy");
    assertThat(marked.state()).isEqualTo(Server.DataDirectory.UNFINISHED);
    DataDirectory empty = new DataDirectory(Files.createDirectories(folder.resolve("empty")));
    empty.unfinished().begin("a copy");
    assertThat(empty.state()).isEqualTo(Server.DataDirectory.EMPTY);
    marked.unfinished().end();
    assertThat(marked.state()).isEqualTo(Server.DataDirectory.VALID);
  }

  /**
   * Creates a data directory with an external tablespace and an external {@code pg_wal}, both with
   * content.
   */
  private DataDirectory withExternalFolders(String tablespace, String externalWal)
      throws IOException {
    Path data = folder.resolve("data");
    Files.createDirectories(data.resolve("pg_tblspc"));
    Files.writeString(data.resolve("PG_VERSION"), "17\n");
    for (String name : List.of(tablespace, externalWal)) {
      Files.createDirectories(folder.resolve(name).resolve("PG_17_202406281/5"));
      Files.writeString(folder.resolve(name).resolve("PG_17_202406281/5/16384"), "rows");
    }
    Files.createSymbolicLink(data.resolve("pg_tblspc/16385"), folder.resolve(tablespace));
    Files.createSymbolicLink(data.resolve("pg_wal"), folder.resolve(externalWal));
    return new DataDirectory(data);
  }

  /** pg_basebackup refuses folders that are not empty. */
  @Test
  void external_folders_are_emptied_with_the_data_directory() throws IOException {
    withExternalFolders("space", "log").empty();
    assertThat(folder.resolve("data")).isEmptyDirectory();
    assertThat(folder.resolve("space")).isEmptyDirectory();
    assertThat(folder.resolve("log")).isEmptyDirectory();
  }

  @Test
  void another_versions_directory_in_a_tablespace_location_is_neither_deleted_nor_moved()
      throws IOException {
    Path other = Files.createDirectories(folder.resolve("space/PG_16_202307071"));
    DataDirectory data = withExternalFolders("space", "log");
    data.beginCopy(Set.of());
    data.empty();
    data.empty();
    assertThat(folder.resolve("space").toFile().list()).containsExactly("PG_16_202307071");

    withExternalFolders("space", "log").setAside();
    assertThat(other).exists();
    assertThat(folder.resolve("data.failed/pg_tblspc/16385/PG_17_202406281/5/16384"))
        .hasContent("rows");
  }

  /** pg_basebackup links a tablespace only after writing it. */
  @Test
  void external_folders_of_an_interrupted_copy_are_emptied_before_they_are_linked()
      throws IOException {
    DataDirectory data = withExternalFolders("space", "log");
    data.beginCopy(Set.of());
    data.empty();
    Files.createFile(
        Files.createDirectory(folder.resolve("space/PG_17_202406281")).resolve("half"));
    data.beginCopy(Set.of());
    data.empty();
    assertThat(folder.resolve("space")).isEmptyDirectory();
  }

  @Test
  void a_linked_data_directory_is_emptied_at_its_target() throws IOException {
    Path disk = Files.createDirectories(folder.resolve("disk"));
    Files.createFile(disk.resolve("PG_VERSION"));
    Path link = Files.createSymbolicLink(folder.resolve("link"), disk);
    new DataDirectory(link).remove();
    assertThat(link).isSymbolicLink();
    assertThat(disk).isEmptyDirectory();
  }

  /** Otherwise initdb refuses the remaining files at the next bootstrap. */
  @Test
  void external_folders_are_set_aside_with_the_data_directory_and_stay_linked() throws IOException {
    withExternalFolders("space", "log").setAside();
    withExternalFolders("space", "log").setAside();
    assertThat(folder.resolve("data")).doesNotExist();
    assertThat(folder.resolve("space")).doesNotExist();
    assertThat(folder.resolve("log")).doesNotExist();
    assertThat(folder.resolve("data.failed/pg_tblspc/16385/PG_17_202406281/5/16384"))
        .hasContent("rows");
    assertThat(folder.resolve("data.failed/pg_wal/PG_17_202406281/5/16384")).hasContent("rows");
  }

  private List<String> histories() throws IOException {
    try (Stream<Path> files = Files.list(folder.resolve("pg_wal"))) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }
}
