package dev.ordeal.agent.postgres.slots;

import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.names.Lsn;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;

/** The port to the logical slots of the local server and of its leader. Calls may take long. */
public interface LogicalSlotAccess {
  /** The slots of a primary, with its timeline at that time. */
  record OfLeader(int timeline, List<PhysicalSlots.Slot> slots) {}

  /** The replication origins that begin with {@link LogicalSlots#ORIGIN_PREFIX}. */
  Set<String> origins() throws SQLException;

  void createOrigin(String name) throws SQLException;

  void dropOrigin(String name) throws SQLException;

  /**
   * Creates a slot in place of any other with its name. Waits for running transactions.
   *
   * @param record runs once the creation is known to be possible, before a consumer can use the
   *     slot
   */
  void create(LogicalSlots.Wanted slot, Recording record) throws SQLException;

  /** Records that a slot exists. */
  interface Recording {
    void run() throws SQLException;
  }

  void advance(LogicalSlots.Wanted slot, Lsn to) throws SQLException;

  /** Fails if the server is not a primary. */
  OfLeader read(Upstream leader) throws SQLException;

  /**
   * Fetches slots with all that they need, in place of those fetched earlier.
   *
   * @param replayed the WAL before this position is fetched too, as far as the slots need it
   * @return the leader's slots after that; no copy is ahead of them
   */
  OfLeader fetch(Upstream leader, List<String> names, Lsn replayed) throws SQLException;

  /** Lets the next start as a replica install the fetched slots; false if there are none. */
  boolean installAtNextStart();

  /** Deletes the fetched slots. */
  void discard();
}
