package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.policy.model.ClusterRecord;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.postgres.storage.ControlData;
import dev.ordeal.agent.postgres.storage.TimelineFiles;
import dev.ordeal.names.Lsn;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** The port to the data directory and its disk. */
public interface DataFiles {
  Server.DataDirectory state();

  /** Whether the disk has no room for another WAL segment. */
  boolean isDiskFull();

  /** Writes and flushes a block beside the WAL; blocks for as long as the disk does. */
  void probeWalDisk() throws IOException;

  /** Reserves more space for a full disk, if there is ample space now. */
  void growReserve();

  /** Releases the reserved space if the disk is full. */
  void releaseReserveIfFull();

  boolean hasStandbySignal();

  /** Selects whether the next start is as a standby. */
  void writeStandbySignal(boolean wanted);

  /** Cancels a requested promotion that has not begun. */
  void removePromoteSignal();

  /** The output of pg_controldata; empty if the data is incomplete or cannot be read. */
  Optional<ControlData> control();

  /** Prepares the next {@link #control} in the background, so that a crash does not wait for it. */
  default void readControlAhead() {}

  /** Start of the shutdown checkpoint of a cleanly stopped primary; returns at once. */
  Optional<Lsn> shutdownCheckpoint();

  TimelineFiles timelineFiles();

  /** Whether complete WAL segments wait to be archived. */
  boolean hasUnarchivedWal();

  /** Installs the logical slots that were copied from the leader; the server must be down. */
  void installSlotCopies();

  /** Saves a copy of the dynamic configuration. */
  void keep(Map<String, Object> configuration);

  /** The saved copy; empty if it is missing or unreadable. */
  Optional<Map<String, Object>> kept();

  /** Saves the record beside the data directory, durably. */
  void saveRecord(ClusterRecord record);

  Optional<ClusterRecord> savedRecord();
}
