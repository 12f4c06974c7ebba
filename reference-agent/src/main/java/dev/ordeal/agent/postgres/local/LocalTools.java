package dev.ordeal.agent.postgres.local;

import dev.ordeal.agent.policy.model.DynamicSettings.StandbyCluster;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.postgres.control.ServerComponents;
import dev.ordeal.agent.postgres.control.ServerOperations;
import dev.ordeal.agent.postgres.control.ServerTools;
import dev.ordeal.agent.postgres.control.WalArchive;
import dev.ordeal.agent.postgres.creation.BootstrapProcedure;
import dev.ordeal.agent.postgres.creation.ReplicaCreation;
import dev.ordeal.agent.postgres.creation.ServerInstallation;
import dev.ordeal.agent.postgres.slots.LogicalSlotAccess;
import dev.ordeal.agent.postgres.storage.ArchiveCommand;
import dev.ordeal.agent.postgres.storage.ControlData;
import java.util.Optional;

/** PostgreSQL's programs and the user's methods on this machine. */
final class LocalTools implements ServerTools {
  private final ServerInstallation installation;
  private final ServerComponents parts;
  private final BootstrapProcedure bootstrap;
  private final ReplicaCreation replicas;

  LocalTools(ServerInstallation installation, ServerOperations operations) {
    this.installation = installation;
    parts = operations.parts();
    bootstrap = new BootstrapProcedure(installation, operations);
    replicas = new ReplicaCreation(installation, parts);
    replicas.resume();
  }

  @Override
  public void bootstrap() {
    bootstrap.bootstrap();
  }

  @Override
  public void abandonBootstrap() {
    bootstrap.abandon();
  }

  @Override
  public void copyFrom(Member source) {
    replicas.copyFrom(source);
  }

  @Override
  public void baseBackupFrom(Member source) {
    replicas.baseBackupFrom(source);
  }

  @Override
  public boolean canCopyBeside(boolean keepOld) {
    return replicas.canCopyBeside(keepOld);
  }

  @Override
  public void copyBeside(Member source, boolean keepOld) {
    replicas.copyBeside(source, keepOld);
  }

  @Override
  public void beforeStandby(Optional<Upstream> source) {
    replicas.beforeStandby(source);
  }

  @Override
  public boolean isSafeToFollow(Upstream source) {
    return replicas.isSafeToFollow(source);
  }

  @Override
  public boolean copiesWithoutLeader() {
    return replicas.worksWithoutLeader();
  }

  @Override
  public void copyFromRemote(StandbyCluster remote) {
    replicas.copyFrom(remote);
  }

  @Override
  public LogicalSlotAccess logicalSlots() {
    return new JdbcLogicalSlots(installation);
  }

  @Override
  public void rewind(Upstream leader) {
    parts.postmaster().cleanUpAfterCrash(parts.configuration().socketLocks());
    replicas.rewind(leader);
  }

  @Override
  public void archiveLastSegment() {
    parts
        .directory()
        .control()
        .filter(ControlData::isShutDown)
        .ifPresent(end ->
            ArchiveCommand.run(
                archiveCommand(), installation.directory().path(), end.checkpointSegment()));
  }

  @Override
  public WalArchive archive() {
    return replicas.archive();
  }

  private String archiveCommand() {
    return parts.configuration().parameter("archive_command").orElse("");
  }
}
