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
    for (String name : NAMES) {
      Files.writeString(data.resolve("pg_wal").resolve(name), name);
    }
    Files.createFile(status.resolve(NAMES.get(0) + ".done"));
    Files.createFile(status.resolve(NAMES.get(1) + ".ready"));
    Files.createFile(status.resolve(NAMES.get(2) + ".ready"));
  }

  @Test
  void a_segment_that_is_handed_over_survives_its_recycling() throws IOException {
    var waiting = new UnarchivedSegments(data);
    var saved = new UnarchivedSegments(data.resolve("saved"));
    String name = NAMES.get(1);
    waiting.handOver(name, saved);
    Files.writeString(waiting.file(name), "recycled");
    assertThat(waiting.names()).containsExactly(NAMES.get(2));
    assertThat(saved.names()).containsExactly(name);
    assertThat(saved.file(name)).hasContent(name);
    saved.release(name);
    assertThat(saved.data()).doesNotExist();
  }

  @Test
  void only_the_files_of_abandoned_timelines_are_skipped() throws IOException {
    var waiting = new UnarchivedSegments(data);
    Files.createFile(waiting.file("00000002.history"));
    Files.createFile(status.resolve("00000002.history.ready"));
    waiting.skipFrom(2);
    assertThat(waiting.names()).isEqualTo(NAMES.subList(1, 3));
  }
}
