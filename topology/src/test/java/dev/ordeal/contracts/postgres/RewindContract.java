package dev.ordeal.contracts.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.cycle.Postgres;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.policy.model.WalComparison;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a former primary needs for a rewind, and must not lose; only on {@link RealServers}. */
interface RewindContract extends ServerFixture {
  @Test
  default void unarchived_wal_outlasts_a_rewind_while_the_archive_is_down() {
    unarchivedWalOutlasts((one, two) -> {
      one.postgres().rewind(two.upstream());
      one.postgres().startAsReplica(Optional.of(two.upstream()), LIMIT);
    });
  }

  @Test
  default void unarchived_wal_outlasts_a_new_copy() {
    unarchivedWalOutlasts((one, two) -> {
      one.postgres().copyFrom(two.member());
      one.postgres().startAsReplica(Optional.of(two.upstream()), LIMIT);
    });
  }

  private void unarchivedWalOutlasts(BiConsumer<Node, Node> rejoin) {
    at(place -> {
      Backlog backlog = Backlog.of(place);
      Cluster.stopsStreaming(place, place.two());
      Cluster.writes(place.one(), 9);
      failOver(place);
      backlog.loseLastStatusFile();
      rejoin.accept(place.one(), place.two());
      backlog.reachesArchive(place);
    });
  }

  /** A standby has no archiver, and its restartpoints remove segments that are not archived. */
  @Test
  default void unarchived_wal_is_archived_by_a_former_primary_that_needs_no_rewind() {
    at(place -> {
      Backlog backlog = Backlog.of(place);
      failOver(place);
      Postgres former = place.one().postgres();
      former.startAsReplica(Optional.empty(), LIMIT);
      place.until(() -> {
        former.follow(Optional.of(place.two().upstream()));
        return former.inspect().replication().upstream().isPresent();
      });
      backlog.reachesArchive(place);
    });
  }

  /** They have the same names as the leader's. */
  @Test
  default void the_files_of_a_duplicate_timeline_are_not_archived() {
    at(place -> {
      Node one = Cluster.primary(place);
      RealNode two = (RealNode) place.two();
      Node three = place.three();
      Path archive = two.data().resolveSibling("late");
      Cluster.replica(place, three, one);
      two.postgres()
          .configure(Settings.archiving(place.settings(), "cp %p " + archive + "/%f", "false"));
      two.postgres().startAsReplica(Optional.of(one.upstream()), LIMIT);
      Cluster.catchesUp(place, two, one);
      two.postgres().promote(2);
      two.postgres().checkpoint();
      Cluster.writes(one, 1);
      Cluster.catchesUp(place, three, one);
      three.postgres().promote(2);
      two.kill();
      assertThat(two.data().resolve("pg_wal/archive_status/00000002.history.ready")).exists();
      Files.createDirectory(archive);
      two.postgres().startAsReplica(Optional.of(three.upstream()), LIMIT);
      assertThat(archive).isDirectoryNotContaining("glob:**/00000002*");
    });
  }

  /** Segments that node two has received, but that node one cannot archive. */
  record Backlog(Path archive, Path status, List<String> segments) {
    static Backlog of(Place place) throws IOException {
      RealNode one = (RealNode) place.one();
      Path archive = one.data().resolveSibling("late");
      String command = "cp %p " + archive + "/%f";
      one.postgres().configure(Settings.archiving(place.settings(), command, "false"));
      one.postgres().startAsPrimary(LIMIT, () -> true);
      one.createTable();
      Cluster.replica(place, place.two(), one);
      fillSegments(one);
      Cluster.catchesUp(place, place.two(), one);
      Path status = one.data().resolve("pg_wal/archive_status");
      try (Stream<Path> files = Files.list(status)) {
        List<String> segments =
            files
                .map(file -> String.valueOf(file.getFileName()))
                .filter(name -> name.endsWith(".ready"))
                .map(name -> name.replace(".ready", ""))
                .sorted()
                .toList();
        assertThat(segments).hasSizeGreaterThan(1);
        return new Backlog(archive, status, segments);
      }
    }

    /** PostgreSQL creates it without fsync. */
    void loseLastStatusFile() throws IOException {
      Files.delete(status.resolve(segments.getLast() + ".ready"));
    }

    void reachesArchive(Place place) throws IOException {
      Files.createDirectory(archive);
      place.until(() -> segments.stream().map(archive::resolve).allMatch(Files::exists));
      place.until(() -> Files.notExists(archive.resolveSibling("one.unarchived")));
      assertThat(archive.toFile().list()).containsExactlyInAnyOrderElementsOf(segments);
    }
  }

  @Test
  default void crash_recovery_keeps_the_wal_that_the_rewind_reads() {
    at(place -> {
      RealNode one = (RealNode) Cluster.primary(place);
      Cluster.replica(place, place.two(), one);
      one.run("ALTER SYSTEM SET wal_keep_size = 0");
      fillSegments(one);
      Cluster.catchesUp(place, place.two(), one);
      Cluster.stopsStreaming(place, place.two());
      Cluster.writes(one, 9);
      failOver(place);
      assertThat(rowsAfterRewind(place)).containsExactly(1L, 2L, 3L);
    });
  }

  @Test
  default void a_rewind_restores_removed_wal_from_the_archive() {
    at(place -> {
      RealNode one = (RealNode) place.one();
      one.postgres().configure(place.archiving());
      one.postgres().startAsPrimary(LIMIT, () -> true);
      one.createTable();
      Cluster.replica(place, place.two(), one);
      Cluster.stopsStreaming(place, place.two());
      long segment = one.postgres().inspect().wal().position().orElseThrow().bytes() >> 24;
      Path atFork = one.data().resolve("pg_wal/00000001%016X".formatted(segment));
      assertThat(atFork).exists();
      fillSegments(one);
      one.removeOldWal();
      place.until(() -> {
        one.run("CHECKPOINT");
        return Files.notExists(atFork);
      });
      place.stallArchive(true);
      fillSegments(one);
      failOver(place);
      place.stallArchive(false);
      assertThat(rowsAfterRewind(place)).isEmpty();
    });
  }

  /** Until then pg_rewind before PostgreSQL 16 sees the old timeline, and reports success. */
  @Test
  default void a_rewind_before_the_checkpoint_after_a_promotion_is_complete_or_postponed() {
    at(place -> {
      Node one = Cluster.primary(place);
      RealNode two = (RealNode) place.two();
      Cluster.replica(place, two, one);
      Cluster.stopsStreaming(place, two);
      Cluster.writes(one, 1);
      one.kill();
      two.freeze("checkpointer");
      two.postgres().promote(2);
      if (Integer.parseInt(Files.readString(two.data().resolve("PG_VERSION")).strip()) < 16) {
        assertThatThrownBy(() -> one.postgres().rewind(two.upstream()))
            .isInstanceOf(PortFailure.Unavailable.class)
            .hasMessageContaining("checkpoint");
      } else {
        assertThat(rowsAfterRewind(place)).isEmpty();
      }
    });
  }

  /** Its control file shows only how far it had replayed when it last wrote a page. */
  @Test
  default void a_crashed_standby_that_is_past_the_fork_has_diverged_once_it_has_replayed() {
    at(place -> {
      Cluster.primaryAheadOfTwo(place);
      Postgres ahead = place.three().postgres();
      Upstream leader = place.two().upstream();
      place.three().kill();
      failOver(place);
      ahead.startAsReplica(Optional.of(leader), LIMIT);
      place.until(() -> ahead.compareWal(leader).equals(Optional.of(WalComparison.DIVERGED)));
      place.three().kill();
      ahead.rewind(leader);
      ahead.startAsReplica(Optional.of(leader), LIMIT);
      Cluster.catchesUp(place, place.three(), place.two());
      assertThat(place.three().rows()).isEqualTo(place.two().rows());
    });
  }

  /** Node two has the history of timeline 2, but is promoted before it has the WAL up to it. */
  @Test
  default void a_rewind_that_would_keep_diverged_rows_is_refused() {
    at(place -> {
      Node one = Cluster.primaryAheadOfTwo(place);
      Node two = place.two();
      Node three = place.three();
      one.postgres().stop(StopMode.FAST, LIMIT);
      three.postgres().promote(2);
      three.removeOldWal();
      two.postgres().follow(Optional.of(three.upstream()));
      place.until(() -> two.hasHistoryOf(2));
      two.postgres().stop(StopMode.FAST, LIMIT);
      two.postgres().startAsReplica(Optional.empty(), LIMIT);
      two.postgres().promote(3);
      two.postgres().checkpoint();

      assertThat(two.rows()).isEmpty();
      assertThat(one.postgres().compareWal(two.upstream())).contains(WalComparison.DIVERGED);
      assertThatThrownBy(() -> one.postgres().rewind(two.upstream()))
          .isInstanceOf(PortFailure.Refused.class)
          .hasMessageContaining("must be reinitialized");
    });
  }

  @Test
  default void a_running_replica_removes_an_incomplete_segment_and_can_be_promoted() {
    promotesAfterRemovingIncompleteSegment(_ -> {});
  }

  @Test
  default void paused_replay_does_not_prevent_the_removal_of_an_incomplete_segment() {
    promotesAfterRemovingIncompleteSegment(three -> three.run("select pg_wal_replay_pause()"));
  }

  /** Node three has created the first segment of timeline 2, but has received none of it. */
  private void promotesAfterRemovingIncompleteSegment(Consumer<RealNode> prepare) {
    at(place -> {
      Node one = Cluster.primaryOfTwo(place);
      RealNode two = (RealNode) place.two();
      RealNode three = (RealNode) place.three();
      prepare.accept(three);
      Cluster.writes(one, 1);
      one.postgres().stop(StopMode.FAST, LIMIT);
      two.postgres().promote(2);
      long position = two.postgres().inspect().wal().position().orElseThrow().bytes();
      String segment = "00000002%016X".formatted(position >> 24);
      Files.write(three.data().resolve("pg_wal/" + segment), new byte[1 << 24]);
      String history = "pg_wal/00000002.history";
      Files.copy(two.data().resolve(history), three.data().resolve(history));

      assertThat(three.postgres().removeFragments()).containsExactly(segment);
      three.postgres().promote(3);
      assertThat(three.rows()).containsExactly(1L);
    });
  }

  @Test
  default void a_rewind_is_postponed_while_the_control_file_cannot_be_read() {
    at(place -> {
      Node one = Cluster.primary(place);
      RealNode two = (RealNode) place.two();
      Files.delete(two.data().resolve("global/pg_control"));
      assertThatThrownBy(() -> two.postgres().rewind(one.upstream()))
          .isInstanceOf(PortFailure.Unavailable.class)
          .hasMessageContaining("the control file cannot be read");
    });
  }

  private static void fillSegments(RealNode primary) {
    for (long row = 1; row <= 2; row++) {
      Cluster.writes(primary, row);
      primary.run("SELECT pg_switch_wal()");
    }
    Cluster.writes(primary, 3);
  }

  private static void failOver(Place place) {
    place.one().kill();
    place.two().postgres().promote(2);
    place.two().postgres().checkpoint();
  }

  private static List<Long> rowsAfterRewind(Place place) {
    Node one = place.one();
    one.postgres().rewind(place.two().upstream());
    one.postgres().startAsReplica(Optional.of(place.two().upstream()), LIMIT);
    Cluster.catchesUp(place, one, place.two());
    return one.rows();
  }
}
