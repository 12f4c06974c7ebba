package dev.ordeal.simulation.agent;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.ClusterRecord;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.postgres.control.DataFiles;
import dev.ordeal.agent.postgres.storage.ControlData;
import dev.ordeal.agent.postgres.storage.TimelineFiles;
import dev.ordeal.agent.postgres.storage.WalFolder;
import dev.ordeal.names.Lsn;
import dev.ordeal.simulation.delays.DelaySampler;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.postgres.SimulatedServer;
import dev.ordeal.world.SimulatedWorld;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** The data directory of a simulated server. */
record SimulatedDataFiles(
    SimulatedWorld world, SimulatedServer server, WalFolder wal, DelaySampler delays)
    implements DataFiles {
  @Override
  public Server.DataDirectory state() {
    if (server.data().isUnfinished()) {
      return Server.DataDirectory.UNFINISHED;
    }
    return server.data().hasCluster() ? Server.DataDirectory.VALID : Server.DataDirectory.EMPTY;
  }

  @Override
  public Optional<ControlData> control() {
    if (server.data().hasCluster()) {
      world.sleep(Duration.ofNanos(delays.nanos(Delays::tool)));
    }
    return server.data().control();
  }

  /** The reserve is back as soon as the disk is freed. */
  @Override
  public void growReserve() {}

  @Override
  public void installSlotCopies() {
    server.data().logicalSlots().install();
  }

  @Override
  public void probeWalDisk() {
    world.sleep(Duration.ofNanos(server.disk().slowerFsyncNanos()));
  }

  @Override
  public boolean isDiskFull() {
    return server.disk().isFull();
  }

  @Override
  public void releaseReserveIfFull() {
    server.disk().useReserveIfFull();
  }

  @Override
  public boolean hasStandbySignal() {
    return server.data().files().hasStandbySignal();
  }

  @Override
  public void writeStandbySignal(boolean wanted) {
    server.data().files().setStandbySignal(wanted);
  }

  @Override
  public void removePromoteSignal() {
    server.cancelPromotion();
  }

  @Override
  public Optional<Lsn> shutdownCheckpoint() {
    return server.data().control().filter(ControlData::isShutDown).map(ControlData::checkpoint);
  }

  @Override
  public TimelineFiles timelineFiles() {
    return new TimelineFiles(wal);
  }

  @Override
  public boolean hasUnarchivedWal() {
    return server.data().awaitsArchiver();
  }

  @Override
  public void keep(Map<String, Object> configuration) {
    server.data().files().keep(configuration);
  }

  @Override
  public Optional<Map<String, Object>> kept() {
    return server.data().files().kept();
  }

  @Override
  public void saveRecord(ClusterRecord record) {
    world.sleep(Duration.ofNanos(server.disk().slowerFsyncNanos()));
    if (isDiskFull()) {
      throw new PortFailure.Refused("could not save the cluster record: No space left on device");
    }
    server.disk().saveRecord(Optional.of(record));
  }

  @Override
  public Optional<ClusterRecord> savedRecord() {
    return server.disk().record();
  }
}
