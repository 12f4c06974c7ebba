package dev.ordeal.agent.postgres.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two segments are waiting for the archive and one is archived. */
final class UnarchivedSegmentsTest {
  private static final List<String> NAMES =
      List.of("000000010000000000000003", "000000010000000000000004", "000000010000000000000005");

  @TempDir Path data;
  private Path status;

  @BeforeEach
  void createSegments() throws IOException {
    status = Files.createDirectories(data.resolve("pg_wal/archive_status"));
    Files.createDirectory(data.resolve("archive"));
    for (String name : NAMES) {
      Files.writeString(data.resolve("pg_wal").resolve(name), name);
    }
    Files.createFile(status.resolve(NAMES.get(0) + ".done"));
    Files.createFile(status.resolve(NAMES.get(1) + ".ready"));
    Files.createFile(status.resolve(NAMES.get(2) + ".ready"));
  }

  @Test
  void waiting_segments_are_archived() {
    assertThat(new UnarchivedSegments(data).isAny()).isTrue();
    new UnarchivedSegments(data).archive("cp %p archive/%f");
    assertThat(new UnarchivedSegments(data).isAny()).isFalse();
    assertThat(data.resolve("archive")).isDirectoryNotContaining("glob:**" + NAMES.get(0));
    assertThat(data.resolve("archive").resolve(NAMES.get(1))).hasContent(NAMES.get(1));
    assertThat(data.resolve("archive").resolve(NAMES.get(2))).hasContent(NAMES.get(2));
    assertThat(status).isDirectoryNotContaining("glob:**.ready");
  }

  @Test
  void archiving_ends_at_the_first_failure() {
    new UnarchivedSegments(data).archive("test %f != " + NAMES.get(1) + " && cp %p archive/%f");
    assertThat(data.resolve("archive")).isEmptyDirectory();
    assertThat(status.resolve(NAMES.get(1) + ".ready")).exists();
  }
}
