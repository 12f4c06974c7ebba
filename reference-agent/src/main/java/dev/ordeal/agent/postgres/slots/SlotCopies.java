package dev.ordeal.agent.postgres.slots;

import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.postgres.connection.Connections;
import dev.ordeal.agent.postgres.process.FileFailure;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.agent.postgres.storage.DataDirectory;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * Copies logical slots from the leader to a replica. No SQL function creates a slot at an earlier
 * position, but PostgreSQL reads the slots in the data directory at startup.
 */
public final class SlotCopies {
  private static final String READ =
      "SELECT slot_name, restart_lsn::text,"
          + " pg_read_binary_file('pg_replslot/' || slot_name || '/state')"
          + " FROM pg_replication_slots WHERE slot_type = 'logical' AND NOT temporary"
          + " AND confirmed_flush_lsn IS NOT NULL AND slot_name = ANY (?)";

  private final ServerSettings settings;
  private final DataDirectory directory;
  private SortedMap<String, byte[]> fetched = new TreeMap<>();

  public SlotCopies(ServerSettings settings, DataDirectory directory) {
    this.settings = settings;
    this.directory = directory;
  }

  /**
   * Fetches the slots for the next start as a replica, except those that need WAL no longer
   * available here.
   *
   * @return whether any slot was fetched
   */
  public boolean fetch(Upstream leader, SortedSet<String> names) throws SQLException {
    SortedMap<String, byte[]> found = new TreeMap<>();
    try (Connection connection = Connections.open(settings, leader);
        PreparedStatement statement = connection.prepareStatement(READ)) {
      Array wanted = connection.createArrayOf("text", names.toArray());
      statement.setArray(1, wanted);
      try (ResultSet rows = statement.executeQuery()) {
        while (rows.next()) {
          if (directory.hasWal(Lsn.parse(rows.getString(2)))) {
            found.put(rows.getString(1), rows.getBytes(3));
          }
        }
      }
    }
    hold(found);
    return !found.isEmpty();
  }

  /**
   * @param states content of the slots' state files by name
   */
  public synchronized void hold(SortedMap<String, byte[]> states) {
    fetched = states;
  }

  /** Discards the fetched slots, which do not match a replaced data directory. */
  public void forget() {
    hold(new TreeMap<>());
  }

  /** Writes the slots into the data directory; the server must be down. */
  public synchronized void install() {
    try {
      for (var slot : fetched.entrySet()) {
        Path folder = directory.path().resolve("pg_replslot").resolve(slot.getKey());
        if (!Files.exists(folder)) {
          // The server refuses to start with a slot that has no state, but removes any *.tmp.
          Path temporary = folder.resolveSibling(slot.getKey() + ".tmp");
          Files.createDirectories(
              temporary,
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
          AtomicFile.write(temporary.resolve("state"), slot.getValue());
          Files.move(temporary, folder);
          AtomicFile.fsync(folder.resolveSibling(""));
        }
      }
    } catch (IOException e) {
      throw FileFailure.of("install the logical slots copied from the leader", e);
    } finally {
      forget();
    }
  }
}
