package dev.ordeal.agent.postgres.creation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.configuration.BootstrapSection;
import dev.ordeal.agent.configuration.CustomMethod;
import dev.ordeal.agent.configuration.DynamicReader;
import dev.ordeal.agent.configuration.ReadingLocal;
import dev.ordeal.agent.cycle.Cancellation;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.postgres.Servers;
import dev.ordeal.agent.postgres.control.ServerComponents;
import dev.ordeal.agent.postgres.local.LocalServer;
import dev.ordeal.agent.postgres.slots.LeaderFiles;
import dev.ordeal.agent.postgres.slots.SlotCopies;
import dev.ordeal.agent.postgres.storage.DataDirectory;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.RealWorld;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uses scripts that print the output of the real tools. */
final class ReplicaCreationTest {
  private static final BootstrapSection NOTHING =
      new BootstrapSection(
          Map.of(), List.of(), Optional.empty(), List.of(), Optional.empty(), false);
  private static final Upstream LEADER = new Upstream("node2", "127.0.0.1", 0, Optional.empty());
  private static final String DIVERGED =
      "echo 'pg_rewind: servers diverged at WAL location 0/182898C0 on timeline 22'";
  private static final String WRITES =
      "echo 'pg_rewind: rewinding from last common checkpoint at 0/18000028 on timeline 22'";

  @TempDir Path folder;
  private ServerComponents parts;
  private SlotCopies slotCopies;
  private DataDirectory directory;
  private ReplicaCreation replicaCreation;

  @BeforeEach
  void createCluster() throws IOException {
    var local = LocalServer.of(RealWorld.of(1), Servers.in(folder, NOTHING));
    parts = local.parts();
    slotCopies = local.installation().slotCopies();
    directory = local.installation().directory();
    Files.createDirectories(directory.path().resolve("global"));
    Files.writeString(directory.path().resolve("PG_VERSION"), "17\n");
    Files.writeString(directory.path().resolve("global/pg_control"), "");
    setTimeline(22);
    replicaCreation = new ReplicaCreation(local.installation(), parts);
  }

  /** Sets the timeline in the control file. */
  private void setTimeline(int timeline) throws IOException {
    Files.createDirectories(directory.path().resolve("pg_wal/archive_status"));
    tool(
        "pg_controldata",
        "echo 'Database cluster state:       shut down in recovery'",
        "echo 'Database system identifier:   7000000000000000001'",
        "echo 'Latest checkpoint location:   0/14007058'",
        "echo \"Latest checkpoint's TimeLineID: " + timeline + "\"");
  }

  private void tool(String name, String... script) throws IOException {
    Path tool = Files.createDirectories(folder.resolve("bin")).resolve(name);
    Files.writeString(tool, "#!/bin/sh\n" + String.join("\n", script) + "\n");
    Files.setPosixFilePermissions(tool, PosixFilePermissions.fromString("rwx------"));
  }

  private void assertRewindFails(String words) {
    assertThatThrownBy(() -> replicaCreation.rewind(LEADER))
        .isInstanceOf(PortFailure.class)
        .hasMessageContaining(words);
  }

  @Test
  void a_rewind_that_fails_while_writing_leaves_the_data_unfinished() throws IOException {
    tool(
        "pg_rewind",
        DIVERGED,
        WRITES,
        "echo 'pg_rewind: error: server closed the connection'",
        "exit 1");
    assertRewindFails("server closed the connection");
    assertThat(directory.state()).isEqualTo(Server.DataDirectory.UNFINISHED);
  }

  @Test
  void a_rewind_that_fails_before_writing_leaves_the_data_valid() throws IOException {
    tool("pg_rewind", "echo 'pg_rewind: error: could not connect to server'", "exit 1");
    assertRewindFails("could not connect");
    assertThat(directory.state()).isEqualTo(Server.DataDirectory.VALID);
  }

  /** If the machine dies, no process is left to report the failure. */
  @Test
  void the_data_is_marked_during_a_rewind() throws IOException {
    Path mark = folder.resolve("data.unfinished");
    tool("pg_rewind", WRITES, "cat " + mark + " > " + folder.resolve("seen"));
    replicaCreation.rewind(LEADER);
    assertThat(folder.resolve("seen")).content().startsWith("pg_rewind from node2\n");
    assertThat(directory.state()).isEqualTo(Server.DataDirectory.VALID);
  }

  /**
   * Otherwise a replica of a member that is later promoted to the same timeline reads these old
   * records.
   */
  @Test
  void a_rewind_removes_the_files_of_undone_timelines() throws IOException {
    setTimeline(0x24);
    Path walDirectory = directory.path().resolve("pg_wal");
    List<String> kept = List.of("000000230000000000000013", "000000240000000000000014");
    List<String> undone =
        List.of("000000250000000000000014", "000000250000000000000015.partial", "00000025.history");
    for (String name : kept) {
      Files.createFile(walDirectory.resolve(name));
    }
    for (String name : undone) {
      Files.createFile(walDirectory.resolve(name));
    }
    tool("pg_rewind", "echo 'pg_rewind: no rewind required'");
    replicaCreation.rewind(LEADER);
    assertThat(undone)
        .allMatch(name -> Files.exists(walDirectory.resolve(name)), "none was undone");
    tool("pg_rewind", WRITES);
    replicaCreation.rewind(LEADER);
    assertThat(undone).noneMatch(name -> Files.exists(walDirectory.resolve(name)));
    assertThat(kept).allMatch(name -> Files.exists(walDirectory.resolve(name)));
  }

  /** The slots refer to WAL that the rewind has undone. */
  @Test
  void logical_slots_fetched_before_a_rewind_are_discarded() throws Exception {
    Files.write(directory.path().resolve("pg_wal/000000160000000000000001"), new byte[1 << 20]);
    tool("pg_rewind", WRITES);
    slotCopies.fetch(
        LeaderFiles.withSlot("changes", 1 << 20), List.of("changes"), new Lsn(1 << 20));

    replicaCreation.rewind(LEADER);

    assertThat(slotCopies.accept()).isFalse();
  }

  @Test
  void a_copy_from_an_unreachable_source_leaves_the_data_valid() throws IOException {
    tool("pg_isready", "echo 'node2:5432 - no response'", "exit 2");
    assertThatThrownBy(() -> replicaCreation.copyFrom(Servers.member("node2", Map.of())))
        .isInstanceOf(PortFailure.class)
        .hasMessageContaining("no response");
    assertThat(directory.state()).isEqualTo(Server.DataDirectory.VALID);
  }

  @Test
  void an_interrupted_copy_leaves_no_files() throws IOException {
    tool("pg_isready");
    String files = "cd \"${1#--pgdata=}\"; mkdir global; touch PG_VERSION global/pg_control";
    tool("pg_basebackup", files, "echo 'pg_basebackup: error: could not read COPY data'", "exit 1");
    assertThatThrownBy(() -> replicaCreation.copyFrom(Servers.member("node2", Map.of())))
        .isInstanceOf(PortFailure.class)
        .hasMessageContaining("COPY data");
    assertThat(directory.state()).isEqualTo(Server.DataDirectory.EMPTY);
    assertThat(folder.resolve("data.ordeal-copy")).doesNotExist();
    tool("pg_basebackup", files);
    replicaCreation.copyFrom(Servers.member("node2", Map.of()));
    assertThat(directory.state()).isEqualTo(Server.DataDirectory.VALID);
  }

  @Test
  void data_that_was_restored_after_a_failed_copy_is_valid() throws IOException {
    failInPlace();
    assertThat(directory.state()).isEqualTo(Server.DataDirectory.UNFINISHED);
    Files.writeString(
        Files.createDirectory(directory.path().resolve("global")).resolve("pg_control"),
        "restored");
    assertThat(directory.state()).isEqualTo(Server.DataDirectory.VALID);
  }

  private void failInPlace() throws IOException {
    tool(
        "half",
        "mkdir " + directory.path(),
        "touch " + directory.path().resolve("PG_VERSION"),
        "exit 1");
    var method =
        new CustomMethod(
            "half",
            folder.resolve("bin/half").toString(),
            true,
            false,
            false,
            false,
            new TreeMap<>(),
            List.of());
    assertThatThrownBy(
            () -> replicaCreationWith(method).copyFrom(Servers.member("node2", Map.of())))
        .isInstanceOf(PortFailure.class);
  }

  @Test
  void a_restore_that_has_begun_after_a_failed_copy_is_not_taken_for_its_remains()
      throws IOException {
    failInPlace();

    Files.move(directory.path().resolve("PG_VERSION"), folder.resolve("former"));
    Files.writeString(directory.path().resolve("PG_VERSION"), "17\n");

    assertThat(directory.state()).isEqualTo(Server.DataDirectory.BROKEN);
  }

  @ParameterizedTest
  @CsvSource({"0", "1"})
  void a_restore_that_begins_during_a_copy_loses_nothing(int exitCode) throws IOException {
    Path restored = directory.path().resolve("restored");
    directory.empty();
    tool("pg_isready");
    tool(
        "pg_basebackup",
        "touch " + restored + " \"${1#--pgdata=}/PG_VERSION\"",
        "exit " + exitCode);

    assertThatThrownBy(() -> replicaCreation.copyFrom(Servers.member("node2", Map.of())))
        .isInstanceOf(PortFailure.class);

    assertThat(directory.path().toFile().list()).containsExactly("restored");
    assertThat(directory.state()).isEqualTo(Server.DataDirectory.BROKEN);
  }

  @Test
  void a_restore_that_begins_just_before_a_copy_loses_nothing() throws IOException {
    Path restored = directory.path().resolve("restored");
    directory.empty();
    tool("pg_isready", "touch " + restored);
    tool("pg_basebackup");

    assertThatThrownBy(() -> replicaCreation.copyFrom(Servers.member("node2", Map.of())))
        .hasMessageContaining("no longer empty");

    assertThat(restored).exists();
  }

  @Test
  void the_tablespace_of_an_interrupted_first_copy_does_not_prevent_the_next() throws IOException {
    Path written = folder.resolve("space/PG_17_202406281");
    Path existing = Files.createDirectories(folder.resolve("theirs/PG_17_202406281"));
    directory.empty();
    tool("pg_isready");
    tool("psql", "echo " + written, "echo " + existing);
    tool("pg_basebackup", "mkdir -p " + written, "exit 1");
    assertThatThrownBy(() -> replicaCreation.copyFrom(Servers.member("node2", Map.of())))
        .isInstanceOf(PortFailure.class);

    tool("pg_basebackup", "test ! -e " + written);
    replicaCreation.copyFrom(Servers.member("node2", Map.of()));

    assertThat(existing).exists();
  }

  /** The name of the staging folder would be too long; permissions do not stop root. */
  @Test
  void a_copy_that_cannot_be_staged_is_made_in_place() throws IOException {
    Path disk = Files.move(directory.path(), folder.resolve("d".repeat(244)));
    Files.createSymbolicLink(directory.path(), disk);
    tool("pg_isready");
    tool(
        "pg_basebackup", "cd \"${1#--pgdata=}\"; mkdir global; touch PG_VERSION global/pg_control");

    replicaCreation.copyFrom(Servers.member("node2", Map.of()));

    assertThat(directory.state()).isEqualTo(Server.DataDirectory.VALID);
    assertThat(disk.resolve("PG_VERSION")).isEmptyFile();
  }

  /** pgBackRest creates the tablespaces and their links before {@code PG_VERSION}. */
  @ParameterizedTest
  @CsvSource({"true", "false"})
  void the_tablespace_of_an_interrupted_restore_prevents_no_method(boolean fallsBack)
      throws IOException {
    Path written = folder.resolve("space/PG_17_202406281");
    Path links = directory.path().resolve("pg_tblspc");
    Path other = folder.resolve("space/PG_16_202307071");
    if (!fallsBack) {
      Files.createDirectories(other);
    }
    tool("postgres", "echo 'postgres (PostgreSQL) 17.2'");
    tool("pg_isready");
    tool("pg_basebackup", "test ! -e " + written);
    tool(
        "half",
        "test -e " + written + " && exit 1",
        "test -e " + folder.resolve("tried") + " && exit 0",
        "mkdir -p " + written + " " + links + " " + folder.resolve("tried"),
        "ln -s " + folder.resolve("space") + " " + links.resolve("16385"),
        "exit 1");
    String half = folder.resolve("bin/half").toString();
    var method =
        new CustomMethod("half", half, true, false, false, false, new TreeMap<>(), List.of());

    ReplicaCreation creation = replicaCreationWith(method);
    Member source = Servers.member("node2", Map.of());

    if (!fallsBack) {
      assertThatThrownBy(() -> creation.copyFrom(source)).hasMessageContaining(other.toString());
    }
    creation.copyFrom(source);

    assertThat(written).doesNotExist();
    assertThat(Files.exists(other)).isEqualTo(!fallsBack);
  }

  /** pg_basebackup would refuse the location, but only after the data was deleted. */
  @Test
  void a_shared_tablespace_location_prevents_a_base_backup() throws IOException {
    Path other = Files.createDirectories(folder.resolve("space/PG_16_202307071"));
    Files.createSymbolicLink(
        Files.createDirectory(directory.path().resolve("pg_tblspc")).resolve("16385"),
        folder.resolve("space"));
    tool("pg_isready");
    tool("pg_basebackup");

    assertThatThrownBy(() -> replicaCreation.copyFrom(Servers.member("node2", Map.of())))
        .hasMessageContaining(other.toString());

    assertThat(directory.state()).isEqualTo(Server.DataDirectory.VALID);
  }

  @Test
  void a_manual_start_does_not_make_half_rewound_data_valid() throws IOException {
    tool("pg_rewind", WRITES, "exit 1");
    assertRewindFails("pg_rewind");
    Files.writeString(directory.path().resolve("global/pg_control"), "started");
    assertThat(directory.state()).isEqualTo(Server.DataDirectory.UNFINISHED);
  }

  @Test
  void a_canceled_copy_deletes_nothing() throws IOException {
    tool("pg_isready");
    var cancellation = new Cancellation();
    cancellation.request();
    assertThatThrownBy(() ->
            cancellation.applyTo(() -> replicaCreation.copyFrom(Servers.member("node2", Map.of()))))
        .hasMessageContaining("canceled");
    assertThat(directory.state()).isEqualTo(Server.DataDirectory.VALID);
  }

  @ParameterizedTest
  @CsvSource({"false, VALID", "true, UNFINISHED"})
  void a_canceled_rewind_leaves_its_mark_only_if_it_began_to_write(
      boolean writes, Server.DataDirectory state) throws IOException {
    Path begun = folder.resolve("begun");
    tool("pg_rewind", writes ? WRITES : DIVERGED, "touch " + begun, "exec sleep 60");
    var cancellation = new Cancellation();
    parts
        .world()
        .group("operator")
        .spawn(
            "cancel",
            () -> {
              for (int tries = 0; tries < 6000 && Files.notExists(begun); tries++) {
                parts.world().sleep(Duration.ofMillis(10));
              }
              cancellation.request();
            });
    cancellation.applyTo(() -> assertRewindFails("canceled"));
    assertThat(directory.state()).isEqualTo(state);
  }

  /** The first format of the mark does not identify the files. */
  @Test
  void marked_data_of_unknown_origin_is_neither_started_nor_deleted() throws IOException {
    Files.writeString(folder.resolve("data.unfinished"), "a copy\n");
    assertThat(directory.state()).isEqualTo(Server.DataDirectory.UNFINISHED);
    tool("pg_isready");
    tool("pg_basebackup");
    replicaCreation.copyFrom(Servers.member("node2", Map.of()));
    assertThat(folder.resolve("data.kept-1/PG_VERSION")).hasContent("17");
  }

  /** A server disconnects a standby that sends no reply for a few seconds. */
  @Test
  void a_copy_has_a_longer_sender_timeout_than_a_standby() throws IOException {
    tool("pg_isready");
    tool(
        "pg_basebackup",
        "echo \"$4\" >" + folder.resolve("source"),
        "cd \"${1#--pgdata=}\"; mkdir global; touch PG_VERSION global/pg_control");
    replicaCreation.copyFrom(Servers.member("node2", Map.of()));
    assertThat(folder.resolve("source"))
        .content()
        .startsWith("--dbname=")
        .contains(" options=-cwal_sender_timeout=10min ");
    parts.configuration().use(DynamicReader.of(waitsForever(), ReadingLocal.minimal()));
    replicaCreation.copyFrom(Servers.member("node2", Map.of()));
    assertThat(folder.resolve("source")).content().doesNotContain("wal_sender_timeout");
  }

  private static Map<String, Object> waitsForever() {
    return Map.of("postgresql", Map.of("parameters", Map.of("wal_sender_timeout", 0)));
  }

  /** A method that copies a tree to the path of the data directory, which must not exist yet. */
  private CustomMethod treeCopyMethod(boolean noLeader) throws IOException {
    Path tree = folder.resolve("backup");
    Files.createDirectories(tree.resolve("global"));
    Files.writeString(tree.resolve("global/pg_control"), "");
    Files.writeString(tree.resolve("PG_VERSION"), "17\n");
    tool(
        "copy-tree",
        "to=${3#--datadir=}",
        "[ ! -e \"$to\" ] || { echo 'error: File exists'; exit 1; }",
        "echo \"$@\" > " + folder.resolve("told"),
        "cp -r " + tree + " \"$to\"");
    return new CustomMethod(
        "tree",
        folder.resolve("bin/copy-tree").toString(),
        false,
        false,
        noLeader,
        false,
        new TreeMap<>(),
        List.of());
  }

  private ReplicaCreation replicaCreationWith(CustomMethod... methods) {
    var local = LocalServer.of(RealWorld.of(1), Servers.in(folder, NOTHING, List.of(methods)));
    return new ReplicaCreation(local.installation(), local.parts());
  }

  @Test
  void the_data_directory_is_deleted_before_a_custom_method_runs() throws IOException {
    replicaCreationWith(treeCopyMethod(false)).copyFrom(Servers.member("node2", Map.of()));
    assertThat(directory.state()).isEqualTo(Server.DataDirectory.VALID);
    assertThat(folder.resolve("told")).content().contains("--role=replica", "host=node2");
  }

  @Test
  void a_method_with_keep_data_finds_the_old_files() throws IOException {
    String delta = "test -e " + directory.path().resolve("PG_VERSION");
    var method =
        new CustomMethod("delta", delta, true, true, false, false, new TreeMap<>(), List.of());
    replicaCreationWith(method).copyFrom(Servers.member("node2", Map.of()));
    assertThat(directory.state()).isEqualTo(Server.DataDirectory.VALID);
  }

  /** Patroni's {@code reinit --from-leader}: the backup of the own method may be too old. */
  @Test
  void a_base_backup_on_request_runs_no_custom_method() throws IOException {
    tool("pg_isready");
    tool(
        "pg_basebackup", "cd \"${1#--pgdata=}\"; mkdir global; touch PG_VERSION global/pg_control");
    replicaCreationWith(treeCopyMethod(false)).baseBackupFrom(Servers.member("node2", Map.of()));
    assertThat(directory.state()).isEqualTo(Server.DataDirectory.VALID);
    assertThat(folder.resolve("told")).doesNotExist();
  }

  @Test
  void without_a_leader_only_methods_that_need_none_are_tried() throws IOException {
    Member backup = Member.unknown("a backup");
    ReplicaCreation needsLeader = replicaCreationWith(treeCopyMethod(false));
    assertThat(needsLeader.worksWithoutLeader()).isFalse();
    assertThatThrownBy(() -> needsLeader.copyFrom(backup)).hasMessageContaining("no usable method");
    assertThat(directory.state()).isEqualTo(Server.DataDirectory.VALID);
    ReplicaCreation needsNone = replicaCreationWith(treeCopyMethod(true));
    assertThat(needsNone.worksWithoutLeader()).isTrue();
    needsNone.copyFrom(backup);
    assertThat(folder.resolve("told")).content().endsWith("--connstring=\n");
  }
}
