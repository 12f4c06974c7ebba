package dev.ordeal.simulation.agent;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.DynamicSettings.StandbyCluster;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.postgres.control.ServerOperations;
import dev.ordeal.agent.postgres.control.ServerTools;
import dev.ordeal.agent.postgres.control.WalArchive;
import dev.ordeal.agent.postgres.slots.LogicalSlotAccess;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.simulation.delays.DelaySampler;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.postgres.SimulatedServer;
import dev.ordeal.world.SimulatedWorld;
import java.time.Duration;
import java.util.Optional;

/** initdb, pg_basebackup and pg_rewind on a simulated node. */
record SimulatedTools(
    SimulatedWorld world,
    SimulatedServer server,
    DelaySampler delays,
    SimulatedReplicaCreation copies,
    LogicalSlotAccess logicalSlots,
    ServerOperations operations,
    SimulatedBacklog backlog,
    WalArchive archive)
    implements ServerTools {
  private static final Duration START_LIMIT = Duration.ofSeconds(60);

  @Override
  public void bootstrap() {
    operations.parts().state().become(ServerState.INITIALIZING);
    world.sleep(Duration.ofNanos(delays.nanos(Delays::initdb)));
    int suffix = delays.random().nextInt(1_000_000_000);
    server.data().initialize(Long.toString(7_000_000_000_000_000_000L + suffix));
    operations.start().asPrimary(START_LIMIT, () -> true);
  }

  @Override
  public void abandonBootstrap() {
    if (server.isAlive()) {
      operations.stop().halt(StopMode.IMMEDIATE, Duration.ZERO);
    }
    server.data().empty();
    operations.parts().state().become(ServerState.INITDB_FAILED);
  }

  @Override
  public void baseBackupFrom(Member source) {
    creatingReplica(source, false);
  }

  @Override
  public boolean canCopyBeside(boolean keepOld) {
    return !server.disk().isFull();
  }

  @Override
  public void copyBeside(Member source, boolean keepOld) {
    creatingReplica(source, true);
  }

  @Override
  public void beforeStandby(Optional<Upstream> source) {
    if (source.isPresent()) {
      backlog.save(source);
    }
  }

  @Override
  public boolean isSafeToFollow(Upstream source) {
    backlog.save(Optional.of(source));
    return true;
  }

  private void creatingReplica(Member source, boolean beside) {
    backlog.save(
        Optional.of(
            new Upstream(source.name(), source.name(), ServicePorts.POSTGRESQL, Optional.empty())));
    operations.parts().state().creatingReplica();
    try {
      copies.baseBackup(source, beside);
    } finally {
      operations.parts().state().become(ServerState.STOPPED);
    }
  }

  @Override
  public void copyFromRemote(StandbyCluster remote) {
    throw new PortFailure.Refused("copying from another cluster is not supported in simulation");
  }

  @Override
  public void archiveLastSegment() {}

  @Override
  public void copyFrom(Member source) {
    baseBackupFrom(source);
  }

  @Override
  public boolean copiesWithoutLeader() {
    return false;
  }

  @Override
  public void rewind(Upstream leader) {
    backlog.save(Optional.of(leader));
    copies.rewind(leader);
  }
}
