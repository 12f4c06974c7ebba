package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.policy.model.DynamicSettings.StandbyCluster;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.postgres.slots.LogicalSlotAccess;
import java.util.Optional;

/**
 * The port to work that PostgreSQL's programs or the user's do. A method without a comment is that
 * of {@code Postgres} with the same name.
 */
public interface ServerTools {
  void bootstrap();

  void abandonBootstrap();

  void copyFrom(Member source);

  void baseBackupFrom(Member source);

  boolean canCopyBeside(boolean keepOld);

  void copyBeside(Member source, boolean keepOld);

  /** Prepares a start as a standby; saves unarchived WAL if it will follow another server. */
  void beforeStandby(Optional<Upstream> source);

  /**
   * Whether a running standby can get an upstream without losing unarchived WAL; ask again if not.
   */
  boolean isSafeToFollow(Upstream source);

  boolean copiesWithoutLeader();

  void copyFromRemote(StandbyCluster remote);

  void rewind(Upstream leader);

  void archiveLastSegment();

  /** The port to the logical slots. */
  LogicalSlotAccess logicalSlots();

  /** The archive as this node reaches it. */
  WalArchive archive();
}
