package dev.ordeal.contracts.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.policy.model.WalComparison;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** History files on the nodes and in the archive; only on {@link RealServers}. */
interface HistoryContract extends ServerFixture {
  String PLACEHOLDER = "# no entries\n";
  String PARTIAL = "000000010000000000000001.partial";

  /** The command refuses every file that exists, and no server has a restore_command. */
  @Test
  default void a_history_file_that_the_archive_has_already_does_not_hold_up_the_archiver() {
    at(place -> {
      Cluster.primaryOfTwo(place).kill();
      RealNode three = (RealNode) place.three();
      Path archive = Files.createDirectory(archiveOf(three));
      Files.writeString(archive.resolve("00000002.history"), "1\t0/1000000\towner\n");
      restart(three, strictlyArchiving(place, archive));

      three.postgres().promote(4);
      three.postgres().inspect();

      place.until(() -> place.isArchived(3) && place.isArchived(4));
      three.run("SELECT pg_switch_wal()");
      place.until(() -> isArchivedAfterWaking(three, archive.resolve("000000040000000000000001")));
      assertThat(archive.resolve("00000002.history")).content().contains("owner");
    });
  }

  @Test
  default void archived_copies_of_all_queued_history_files_do_not_hold_up_the_archiver() {
    at(place -> {
      Cluster.primaryOfTwo(place).kill();
      RealNode three = (RealNode) place.three();
      Path archive = Files.createDirectory(archiveOf(three));
      Files.writeString(archive.resolve("00000002.history"), "1\t0/1000000\towner\n");
      Files.writeString(archive.resolve("00000003.history"), "1\t0/1000000\tearlier\n");
      restart(three, strictlyArchiving(place, archive));

      three.postgres().promote(3);
      three.postgres().inspect();

      three.run("SELECT pg_switch_wal()");
      Cluster.writes(three, 1);
      three.run("SELECT pg_switch_wal()");
      place.until(() -> isArchivedAfterWaking(three, archive.resolve("000000030000000000000002")));
      assertThat(archive.resolve("000000030000000000000001")).exists();
    });
  }

  /** An abandoned promotion has archived its own copy of the last segment of timeline 1. */
  @Test
  default void a_partial_segment_that_the_archive_has_already_does_not_hold_up_the_archiver() {
    at(place -> {
      Cluster.primaryOfTwo(place).kill();
      RealNode three = (RealNode) place.three();
      Path archive = Files.createDirectory(archiveOf(three));
      Files.writeString(archive.resolve(PARTIAL), "other");
      restart(three, strictlyArchiving(place, archive));

      three.postgres().promote(3);
      three.postgres().inspect();

      assertThat(three.data().resolve("pg_wal").resolve(PARTIAL)).exists();
      // Even without a segment behind it: the archiver of a shutdown would not get past it.
      Path saved = three.data().resolveSibling("three.unarchived");
      place.until(() -> Files.exists(saved.resolve("pg_wal/archive_status/" + PARTIAL + ".ready")));
      three.run("SELECT pg_switch_wal()");
      place.until(() -> isArchivedAfterWaking(three, archive.resolve("000000030000000000000001")));
      place.until(() -> Files.notExists(saved));
      assertThat(archive.resolve(PARTIAL)).hasContent("other");
    });
  }

  @Test
  default void a_refused_partial_segment_that_cannot_be_saved_does_not_hold_up_the_archiver() {
    at(place -> {
      Cluster.primaryOfTwo(place).kill();
      RealNode three = (RealNode) place.three();
      Path archive = Files.createDirectory(archiveOf(three));
      Files.writeString(archive.resolve(PARTIAL), "other");
      restart(three, strictlyArchiving(place, archive));
      three.postgres().promote(3);
      Files.createFile(three.data().resolveSibling("three.unarchived"));

      three.postgres().inspect();

      three.run("SELECT pg_switch_wal()");
      place.until(() -> isArchivedAfterWaking(three, archive.resolve("000000030000000000000001")));
    });
  }

  /** The archive takes the history files, and is then down for longer than the agent waits. */
  @Test
  default void a_partial_segment_outlasts_an_outage_of_the_archive() {
    at(place -> {
      Cluster.primaryOfTwo(place).kill();
      RealNode three = (RealNode) place.three();
      Path archive = Files.createDirectory(archiveOf(three));
      Path failures = archive.resolve("failures");
      restart(three, archivingSegmentsIfUp(place, archive));

      three.postgres().promote(3);
      three.postgres().inspect();
      three.run("SELECT pg_switch_wal()");
      // The archiver tries the next segment only when the partial one has left its queue.
      place.until(
          () -> isArchivedAfterWaking(three, failures) && attemptsAfterPartial(failures) >= 2);
      Files.createFile(archive.resolve("up"));

      place.until(() -> isArchivedAfterWaking(three, archive.resolve("000000030000000000000001")));
      place.until(() -> isArchivedAfterWaking(three, archive.resolve(PARTIAL)));
    });
  }

  /**
   * After three failures the archiver sleeps for a minute, which on a slow machine begins before
   * the refused file has left its queue. A reload wakes it.
   */
  private static boolean isArchivedAfterWaking(RealNode node, Path segment) {
    node.run("SELECT pg_reload_conf()");
    return Files.exists(segment);
  }

  /** A primary that had skipped timeline 2 has archived the placeholder, and nothing else. */
  @Test
  default void archived_copies_without_entries_do_not_shorten_the_history_of_a_promotion() {
    at(place -> {
      Cluster.primaryOfTwo(place).postgres().stop(StopMode.FAST, LIMIT);
      Node two = place.two();
      RealNode three = (RealNode) place.three();
      restart(three, place.archiving());
      two.postgres().promote(2);
      three.postgres().follow(Optional.of(two.upstream()));
      Cluster.writes(two, 1);
      Cluster.catchesUp(place, three, two);
      two.kill();
      Files.writeString(archiveOf(three).resolve("00000002.history"), PLACEHOLDER);

      three.postgres().beforePromotion();
      three.postgres().promote(4);

      assertThat(three.postgres().timelineHistory())
          .extracting(HistoryLine::timeline)
          .containsExactly(1, 2);
      assertThat(three.rows()).containsExactly(1L);
    });
  }

  @Test
  default void
      a_former_primary_gives_up_a_history_file_and_a_partial_segment_that_the_archive_refuses() {
    at(place -> {
      Cluster.primaryOfTwo(place).kill();
      RealNode two = (RealNode) place.two();
      Path archive = archiveOf(two);
      restart(two, strictlyArchiving(place, archive));
      two.postgres().promote(2);
      two.run("SELECT pg_switch_wal()");
      two.kill();
      place.three().postgres().promote(3);
      place.three().postgres().checkpoint();
      Files.writeString(Files.createDirectory(archive).resolve("00000002.history"), PLACEHOLDER);
      Files.writeString(archive.resolve(PARTIAL), "other");

      two.postgres().rewind(place.three().upstream());
      two.postgres().startAsReplica(Optional.of(place.three().upstream()), LIMIT);

      place.until(() -> Files.notExists(two.data().resolveSibling("two.unarchived")));
      assertThat(archive.resolve("000000020000000000000001")).exists();
    });
  }

  /** A primary has failed between the history file of a skipped timeline and its own. */
  @Test
  default void a_standby_starts_while_the_newest_history_file_in_the_archive_is_empty() {
    at(place -> {
      Node one = Cluster.primaryOfTwo(place);
      RealNode two = (RealNode) place.two();
      DynamicSettings archiving = place.archiving();
      Files.writeString(archiveOf(two).resolve("00000002.history"), PLACEHOLDER);
      one.kill();

      restart(two, archiving);

      two.postgres().beforePromotion();
      two.postgres().promote(4);
      place.until(() -> place.isArchived(3) && place.isArchived(4));
    });
  }

  /** Node two has the history of timeline 2, but not the WAL up to its beginning. */
  @Test
  default void a_standby_that_has_not_reached_a_newer_timeline_does_not_become_its_child() {
    at(place -> {
      Node one = Cluster.primaryAheadOfTwo(place);
      Node two = place.two();
      Node three = place.three();
      one.postgres().stop(StopMode.FAST, LIMIT);
      three.postgres().promote(2);
      three.removeOldWal();
      two.postgres().follow(Optional.of(three.upstream()));
      place.until(() -> two.hasHistoryOf(2));
      restart(two, place.settings());
      place.until(() -> two.postgres().inspect().wal().position().isPresent());

      two.postgres().beforePromotion();
      two.postgres().promote(3);

      assertThat(two.postgres().timelineHistory())
          .extracting(HistoryLine::timeline)
          .containsExactly(1);
      two.postgres().checkpoint();
      one.postgres().rewind(two.upstream());
      one.postgres().startAsReplica(Optional.of(two.upstream()), LIMIT);
      Cluster.catchesUp(place, one, two);
      assertThat(one.rows()).isEmpty();
    });
  }

  @Test
  default void a_replica_follows_the_owner_of_a_timeline_that_it_was_about_to_skip() {
    at(place -> {
      Node one = Cluster.primaryOfTwo(place);
      RealNode three = (RealNode) place.three();
      three.run("select pg_wal_replay_pause()");
      Cluster.writes(one, 1);
      one.postgres().stop(StopMode.FAST, LIMIT);
      Files.writeString(history(three, 2), PLACEHOLDER);
      Files.writeString(history(three, 3), PLACEHOLDER);
      place.two().postgres().promote(2);
      Cluster.writes(place.two(), 2);

      three.postgres().follow(Optional.of(place.two().upstream()));

      three.run("select pg_wal_replay_resume()");
      Cluster.catchesUp(place, three, place.two());
      assertThat(three.rows()).containsExactly(1L, 2L);
    });
  }

  /** Node three has got the history of timeline 2, but none of its WAL. */
  @Test
  default void a_standby_that_waits_for_an_abandoned_timeline_needs_one_restart() {
    at(place -> {
      Node one = Cluster.primaryOfTwo(place);
      RealNode two = (RealNode) place.two();
      RealNode three = (RealNode) place.three();
      one.postgres().stop(StopMode.FAST, LIMIT);
      two.postgres().promote(2);
      two.kill();
      Files.copy(history(two, 2), history(three, 2));
      restart(three, place.settings());
      one.postgres().startAsReplica(Optional.empty(), LIMIT);
      one.postgres().promote(3);
      Cluster.writes(one, 1);

      three.postgres().follow(Optional.of(one.upstream()));

      place.until(() ->
          three
              .postgres()
              .compareWal(one.upstream())
              .equals(Optional.of(WalComparison.WRONG_TARGET)));
      assertThat(three.rows()).isEmpty();
      restart(three, place.settings());
      for (int call = 1; call <= 3; call++) {
        assertThat(three.postgres().compareWal(one.upstream())).contains(WalComparison.CONTINUES);
      }
      three.postgres().follow(Optional.of(one.upstream()));
      Cluster.catchesUp(place, three, one);
      assertThat(three.rows()).containsExactly(1L);
    });
  }

  /** Node three followed a leader that had skipped timeline 2, and then one that continued it. */
  @Test
  default void a_replica_with_an_empty_history_file_of_its_own_timeline_is_rewound() {
    at(place -> {
      Node one = Cluster.primaryOfTwo(place);
      Node two = place.two();
      RealNode three = (RealNode) place.three();
      one.postgres().stop(StopMode.FAST, LIMIT);
      two.postgres().promote(2);
      two.postgres().checkpoint();
      three.postgres().follow(Optional.of(two.upstream()));
      Cluster.replica(place, one, two);
      Cluster.stopsStreaming(place, one);
      Cluster.writes(two, 1);
      Cluster.catchesUp(place, three, two);
      two.kill();
      three.postgres().stop(StopMode.FAST, LIMIT);
      Files.writeString(history(three, 2), PLACEHOLDER);
      one.postgres().promote(3);
      one.postgres().checkpoint();

      three.postgres().rewind(one.upstream());

      three.postgres().startAsReplica(Optional.of(one.upstream()), LIMIT);
      Cluster.catchesUp(place, three, one);
      assertThat(three.rows()).isEmpty();
    });
  }

  /** The reason in a line can name a restore point, in the encoding of any database. */
  @Test
  default void a_history_file_in_another_encoding_is_read() {
    at(place -> {
      Cluster.primaryOfTwo(place).postgres().stop(StopMode.FAST, LIMIT);
      RealNode two = (RealNode) place.two();
      Node three = place.three();
      two.postgres().promote(2);
      String line = Files.readString(history(two, 2)).replace("specified", "caf\u00e9");
      Files.writeString(history(two, 2), line, StandardCharsets.ISO_8859_1);

      assertThat(two.postgres().timelineHistory()).hasSize(1);
      assertThat(three.postgres().compareWal(two.upstream())).contains(WalComparison.CONTINUES);
      three.postgres().follow(Optional.of(two.upstream()));
      Cluster.writes(two, 1);
      Cluster.catchesUp(place, three, two);
      assertThat(three.postgres().removeFragments()).isEmpty();
    });
  }

  private static void restart(Node standby, DynamicSettings settings) {
    standby.postgres().stop(StopMode.FAST, LIMIT);
    standby.postgres().configure(settings);
    standby.postgres().startAsReplica(Optional.empty(), LIMIT);
  }

  private static DynamicSettings strictlyArchiving(Place place, Path archive) {
    return Settings.archiving(
        place.settings(), "test ! -e " + archive + "/%f && cp %p " + archive + "/%f", "");
  }

  /** Takes segments only while the file {@code up} exists, and lists the failures. */
  private static DynamicSettings archivingSegmentsIfUp(Place place, Path archive) {
    String command =
        "case %f in *.history) ;; *) test -e DIR/up || { echo %f >>DIR/failures; exit 1; } ;; esac;"
            + " cp %p DIR/%f";
    return Settings.archiving(place.settings(), command.replace("DIR", archive.toString()), "");
  }

  private static long attemptsAfterPartial(Path failures) {
    return contentOf(failures.toFile()).lines().filter(name -> !name.equals(PARTIAL)).count();
  }

  private static Path archiveOf(RealNode node) {
    return node.data().resolveSibling("archive");
  }

  private static Path history(RealNode node, int timeline) {
    return node.data().resolve("pg_wal/%08X.history".formatted(timeline));
  }
}
