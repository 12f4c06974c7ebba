package dev.ordeal.agent.postgres.slots;

import dev.ordeal.agent.postgres.process.FileFailure;
import dev.ordeal.agent.postgres.storage.DataDirectory;
import dev.ordeal.agent.postgres.storage.FileTree;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.AtomicFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Copies logical slots from the leader to a replica. No SQL function creates a slot at an earlier
 * position, but PostgreSQL reads the slots in the data directory at startup.
 *
 * <p>A slot also needs the WAL since its {@code restart_lsn}, which a recent copy lacks, and the
 * leader's snapshot of that position: without it, decoding skips the transactions that commit until
 * it has built another.
 */
public final class SlotCopies {
  /** pg_basebackup and pg_rewind do not copy a folder with this prefix. */
  private static final String STAGING = "pgsql_tmp.ordeal-slots";

  private static final String WAL = "pg_wal";
  private static final String SLOTS = "pg_replslot";
  private static final List<String> DECODING =
      List.of("pg_logical/snapshots", "pg_logical/mappings");

  /** Offset of {@code restart_lsn} in PostgreSQL's {@code ReplicationSlotOnDisk}. */
  private static final int RESTART_AT = 96;

  private static final int MOST_ROUNDS = 5;

  /** The leader's data directory; paths are relative to it. */
  public interface Source {
    List<String> list(String folder) throws SQLException;

    /** Returns false if the file does not exist. */
    boolean copy(String file, Path target) throws SQLException, IOException;
  }

  /**
   * @param restart the oldest WAL that the slots need
   * @param localFrom the WAL from here on was not fetched
   */
  private record Fetched(Lsn restart, Lsn localFrom) {}

  private final DataDirectory directory;
  private final Path staging;
  private Optional<Fetched> fetched = Optional.empty();
  private boolean accepted;

  /** Counts the calls of {@link #forget}, which cannot wait for a fetch. */
  private long discarded;

  public SlotCopies(DataDirectory directory) {
    this.directory = directory;
    this.staging = directory.path().resolve(STAGING);
  }

  /** Fetches the slots, and the segments that they need before the one with {@code replayed}. */
  public void fetch(Source leader, List<String> names, Lsn replayed) throws SQLException {
    long attempt = discard();
    try {
      Files.createDirectory(staging, FileTree.PRIVATE);
      Lsn restart = Collections.min(fetchSlots(leader, names));
      fetchWal(leader, directory.segmentsBetween(leader.list(WAL), restart, replayed));
      hold(attempt, new Fetched(restart, Collections.max(List.of(restart, replayed))));
    } catch (IOException e) {
      throw FileFailure.of("copy the logical slots from the leader", e);
    } finally {
      removeUnlessHeld();
    }
  }

  /**
   * Returns the {@code restart_lsn} of each slot. The leader may remove the snapshot and mappings
   * of a position once the slot has left it, so no slot may do that while they are fetched.
   */
  private List<Lsn> fetchSlots(Source leader, List<String> names) throws SQLException, IOException {
    List<Lsn> before = fetchStates(leader, names);
    for (int round = 0; round < MOST_ROUNDS; round++) {
      for (String folder : DECODING) {
        for (String file : leader.list(folder)) {
          if (!file.endsWith(".tmp")) {
            stage(leader, folder + "/" + file);
          }
        }
      }
      List<Lsn> after = fetchStates(leader, names);
      if (after.equals(before)) {
        return after;
      }
      before = after;
    }
    throw new IOException("they advance faster than their snapshots can be fetched");
  }

  private List<Lsn> fetchStates(Source leader, List<String> names)
      throws SQLException, IOException {
    List<Lsn> restarts = new ArrayList<>();
    for (String name : names) {
      byte[] state = Files.readAllBytes(require(leader, SLOTS + "/" + name + "/state"));
      restarts.add(
          new Lsn(ByteBuffer.wrap(state).order(ByteOrder.nativeOrder()).getLong(RESTART_AT)));
    }
    return restarts;
  }

  /** Also those that exist here: the restart that installs the slots may remove them. */
  private void fetchWal(Source leader, List<String> segments) throws SQLException, IOException {
    if (!directory.hasRoomFor(2L * segments.size())) {
      throw new IOException(
          "too little space for the " + segments.size() + " WAL segments that they need");
    }
    for (String segment : segments) {
      require(leader, WAL + "/" + segment);
    }
  }

  private Path require(Source leader, String file) throws SQLException, IOException {
    return stage(leader, file).orElseThrow(() -> new IOException("it has removed " + file));
  }

  private Optional<Path> stage(Source leader, String file) throws SQLException, IOException {
    Path target = staging.resolve(file);
    if (!Files.isDirectory(staging)) {
      throw new IOException("the copy was discarded");
    }
    Files.createDirectories(target.resolveSibling(""), FileTree.PRIVATE);
    if (!leader.copy(file, target)) {
      Files.deleteIfExists(target);
      return Optional.empty();
    }
    AtomicFile.fsync(target);
    return Optional.of(target);
  }

  private synchronized void hold(long attempt, Fetched slots) {
    fetched = Optional.of(slots).filter(_ -> attempt == discarded);
  }

  /** Lets {@link #install} use the fetched slots; false if there are none. */
  public synchronized boolean accept() {
    accepted = fetched.isPresent();
    return accepted;
  }

  /** Discards the fetched slots, which do not match a replaced data directory. */
  public void forget() {
    discard();
  }

  private synchronized long discard() {
    fetched = Optional.empty();
    accepted = false;
    removeUnlessHeld();
    return ++discarded;
  }

  private synchronized void removeUnlessHeld() {
    try {
      if (fetched.isEmpty()) {
        FileTree.delete(staging);
      }
    } catch (IOException e) {
      throw FileFailure.of("remove " + staging, e);
    }
  }

  /** Moves the accepted slots into place; the server must be down. */
  public synchronized void install() {
    try {
      Fetched slots = fetched.filter(_ -> accepted).orElse(null);
      if (slots == null || !directory.hasWal(slots.localFrom)) {
        return;
      }
      for (String segment : missing(WAL)) {
        // The leader archives it.
        AtomicFile.write(
            directory.path().resolve(WAL + "/archive_status/" + segment + ".done"), "");
        moveIn(WAL, segment);
      }
      for (String folder : DECODING) {
        for (String file : missing(folder)) {
          moveIn(folder, file);
        }
      }
      if (directory.hasWal(slots.restart)) {
        for (String name : missing(SLOTS)) {
          moveIn(SLOTS, name);
        }
      }
    } catch (IOException e) {
      throw FileFailure.of("install the logical slots copied from the leader", e);
    } finally {
      forget();
    }
  }

  private List<String> missing(String folder) throws IOException {
    Path from = staging.resolve(folder);
    try (Stream<Path> files = Files.exists(from) ? Files.list(from) : Stream.empty()) {
      return files
          .map(file -> String.valueOf(file.getFileName()))
          .filter(name -> Files.notExists(directory.path().resolve(folder).resolve(name)))
          .toList();
    }
  }

  /**
   * In two steps, since {@code pg_wal} may be on another disk. PostgreSQL ignores {@code *.tmp}.
   */
  private void moveIn(String folder, String name) throws IOException {
    Path to = directory.path().resolve(folder);
    Path temporary = to.resolve(name + ".tmp");
    FileTree.delete(temporary);
    AtomicFile.fsync(Files.move(staging.resolve(folder).resolve(name), temporary));
    Files.move(temporary, to.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    AtomicFile.fsync(to);
  }
}
