package dev.ordeal.agent.postgres.local;

import dev.ordeal.agent.policy.model.ClusterRecord;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.postgres.configuration.KeptConfiguration;
import dev.ordeal.agent.postgres.control.DataFiles;
import dev.ordeal.agent.postgres.slots.SlotCopies;
import dev.ordeal.agent.postgres.storage.ControlData;
import dev.ordeal.agent.postgres.storage.ControlFile;
import dev.ordeal.agent.postgres.storage.DataDirectory;
import dev.ordeal.agent.postgres.storage.DiskReserve;
import dev.ordeal.agent.postgres.storage.RecordFile;
import dev.ordeal.agent.postgres.storage.TimelineFiles;
import dev.ordeal.agent.postgres.storage.UnarchivedSegments;
import dev.ordeal.agent.postgres.storage.WalDiskProbe;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.TaskGroup;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** The data directory on this machine. */
record LocalDataFiles(
    DataDirectory directory,
    DiskReserve reserve,
    RecordFile recordFile,
    ControlFile controlFile,
    SlotCopies slotCopies,
    TaskGroup group)
    implements DataFiles {
  @Override
  public Server.DataDirectory state() {
    return directory.state();
  }

  @Override
  public boolean isDiskFull() {
    return directory.isDiskFull();
  }

  @Override
  public void probeWalDisk() throws IOException {
    new WalDiskProbe(directory.path()).flush();
  }

  @Override
  public void growReserve() {
    reserve.grow();
  }

  @Override
  public void releaseReserveIfFull() {
    reserve.releaseIfFull();
  }

  @Override
  public boolean hasStandbySignal() {
    return directory.hasStandbySignal();
  }

  @Override
  public void writeStandbySignal(boolean wanted) {
    directory.writeStandbySignal(wanted);
  }

  @Override
  public void removePromoteSignal() {
    directory.removePromoteSignal();
  }

  @Override
  public Optional<ControlData> control() {
    return controlFile.read();
  }

  @Override
  public void readControlAhead() {
    controlFile.readAhead(group);
  }

  @Override
  public Optional<Lsn> shutdownCheckpoint() {
    return directory.shutdownCheckpoint();
  }

  @Override
  public TimelineFiles timelineFiles() {
    return directory.timelineFiles();
  }

  @Override
  public boolean hasUnarchivedWal() {
    return new UnarchivedSegments(directory.path()).isAny();
  }

  @Override
  public void installSlotCopies() {
    slotCopies.install();
  }

  @Override
  public void keep(Map<String, Object> configuration) {
    new KeptConfiguration(directory.path()).write(configuration);
  }

  @Override
  public Optional<Map<String, Object>> kept() {
    return new KeptConfiguration(directory.path()).read();
  }

  @Override
  public void saveRecord(ClusterRecord record) {
    recordFile.write(record);
  }

  @Override
  public Optional<ClusterRecord> savedRecord() {
    return recordFile.read();
  }
}
