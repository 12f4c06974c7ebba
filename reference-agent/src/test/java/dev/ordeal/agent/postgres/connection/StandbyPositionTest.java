package dev.ordeal.agent.postgres.connection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.postgres.storage.LocalWalFolder;
import dev.ordeal.agent.postgres.storage.TimelineFiles;
import dev.ordeal.names.Lsn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A standby whose control file has timeline 1, after two promotions of other nodes. */
class StandbyPositionTest {
  private static final Lsn RECEIVED = Lsn.parse("0/9000");

  @TempDir Path folder;

  @BeforeEach
  void restoreHistories() throws IOException {
    Files.writeString(folder.resolve("00000002.history"), "1\t0/2000\n");
    Files.writeString(folder.resolve("00000003.history"), "1\t0/2000\n2\t0/3000\n");
  }

  @ParameterizedTest
  @CsvSource({"0/2800, 2", "0/3000, 3", "0/3800, 3"})
  void past_the_fork_it_does_not_claim_the_wal_that_it_receives(String replayed, int receiving) {
    ServerAnswer answer = complete(1, replayed, Optional.of(receiving));

    assertThat(answer.timeline()).contains(1);
    assertThat(answer.position()).isEmpty();
    assertThat(answer.streaming()).isFalse();
  }

  @Test
  void past_the_fork_a_restored_segment_of_any_descendant_makes_its_position_unknown()
      throws IOException {
    assertThat(complete(1, "0/2800", Optional.empty()).position()).isPresent();

    Files.createFile(folder.resolve("000000030000000000000000"));

    assertThat(complete(1, "0/2800", Optional.empty()).position()).isEmpty();
  }

  @Test
  void a_timeline_can_start_before_its_parent() throws IOException {
    Files.writeString(folder.resolve("00000003.history"), "1\t0/2000\n2\t0/1000\n");

    assertThat(complete(1, "0/1000", Optional.of(3)).position()).contains(RECEIVED);
    assertThat(complete(1, "0/1800", Optional.of(3)).position()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1, 0/1800", "1, 0/2000", "2, 0/2800", "2, 0/3000", "3, 0/3800"})
  void within_the_history_it_has_the_wal_that_it_receives(int replaying, String replayed) {
    ServerAnswer answer = complete(replaying, replayed, Optional.of(3));

    assertThat(answer.timeline()).contains(3);
    assertThat(answer.position()).contains(RECEIVED);
    assertThat(answer.streaming()).isTrue();
  }

  private ServerAnswer complete(int replaying, String replayed, Optional<Integer> receiving) {
    var recovery =
        new ServerAnswer.Recovery(
            Optional.empty(),
            Optional.of(RECEIVED),
            new ServerAnswer.Replay(
                Optional.of(Lsn.parse(replayed)), Optional.empty(), false, false, true),
            new ServerAnswer.Receiver(receiving.isPresent(), receiving, Optional.empty()),
            Optional.empty());
    var instance = new ServerAnswer.Instance("start", 170_000, Optional.empty());
    return new StandbyPosition(new TimelineFiles(new LocalWalFolder(folder)), () -> replaying)
        .complete(
            new ServerAnswer(instance, 1, Optional.empty(), Optional.of(recovery), "", List.of()));
  }
}
