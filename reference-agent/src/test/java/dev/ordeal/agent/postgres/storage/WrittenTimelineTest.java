package dev.ordeal.agent.postgres.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.names.Lsn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WrittenTimelineTest {
  private static final ControlData PRIMARY =
      new ControlData(
          "in production", "1", 4, new Lsn(100), Optional.empty(), Optional.empty(), Map.of());

  @TempDir Path data;
  private WalFolder folder;

  @BeforeEach
  void runAsStandby() throws IOException {
    folder = new LocalWalFolder(Files.createDirectory(data.resolve("pg_wal")));
    folder.writeNote("0 node 1");
  }

  private boolean hasWritten(String member) throws IOException {
    new WrittenTimeline(folder, member).in(PRIMARY);
    return new WrittenTimeline(folder, member).is(4);
  }

  @Test
  void a_standby_with_the_control_file_of_a_primary_has_been_promoted() throws IOException {
    assertThat(hasWritten("node 1")).isTrue();
  }

  @Test
  void a_snapshot_of_another_member_has_not() throws IOException {
    assertThat(hasWritten("node 2")).isFalse();
  }

  @Test
  void neither_has_a_base_backup() throws IOException {
    Files.createFile(data.resolve("backup_label"));
    assertThat(hasWritten("node 1")).isFalse();
  }
}
