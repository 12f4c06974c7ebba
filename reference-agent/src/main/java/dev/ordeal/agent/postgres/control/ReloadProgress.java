package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.postgres.connection.SyncRepProcess;
import dev.ordeal.agent.postgres.connection.SyncRepProcess.Checkpointer;
import dev.ordeal.agent.postgres.connection.SyncRepProcess.Sender;
import dev.ordeal.names.Lsn;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Which processes have acted on a SIGHUP. PostgreSQL does not report that. A process has reloaded
 * once it sleeps again, or has completed work that it began after its next check for a reload.
 *
 * <p>The postmaster forwards SIGHUP before it accepts another connection. Commits wait only once
 * the checkpointer has set a shared flag ({@code SyncRepUpdateSyncStandbysDefined}), and it does
 * not reload in an immediate or late checkpoint, or while it syncs files. Each WAL sender releases
 * commits by its own copy of the names ({@code SyncRepReleaseWaiters}); reading WAL delays its
 * reload.
 */
final class ReloadProgress {
  /** The last one before the signal, one that was in progress, and one that began afterwards. */
  private static final int CHECKPOINTS = 3;

  private final Set<Lsn> checkpoints = new HashSet<>();
  private boolean awaitsCheckpointer;
  private List<Sender> awaitedSenders;

  /**
   * @param signaled as seen after the signal was delivered; later processes inherit the settings
   */
  ReloadProgress(List<SyncRepProcess> signaled, boolean awaitsCheckpointer) {
    this.awaitsCheckpointer = awaitsCheckpointer;
    this.awaitedSenders = senders(signaled);
  }

  /**
   * Records an observation, and returns whether the signal must be repeated: the checkpointer of
   * PostgreSQL 14 can go to sleep after a checkpoint without acting on a signal from that time.
   *
   * @param beforeSignal as seen before the last signal was sent
   */
  boolean update(List<SyncRepProcess> beforeSignal, List<SyncRepProcess> now) {
    awaitedSenders =
        awaitedSenders.stream()
            .filter(then -> senders(now).stream().anyMatch(sender -> isAwaited(then, sender)))
            .toList();
    Optional<Checkpointer> checkpointer = checkpointer(now);
    if (checkpointer.isEmpty()) {
      return false;
    }
    Lsn last = checkpointer.get().checkpoint();
    checkpoints.add(last);
    boolean sameCheckpoint =
        checkpointer(beforeSignal).map(Checkpointer::checkpoint).equals(Optional.of(last));
    if (checkpoints.size() >= CHECKPOINTS || (sameCheckpoint && checkpointer.get().asleep())) {
      awaitsCheckpointer = false;
    }
    return awaitsCheckpointer && !sameCheckpoint;
  }

  boolean isComplete() {
    return !awaitsCheckpointer && awaitedSenders.isEmpty();
  }

  private static boolean isAwaited(Sender then, Sender now) {
    return now.pid() == then.pid() && !now.asleep() && now.flushed().compareTo(then.sent()) <= 0;
  }

  private static Optional<Checkpointer> checkpointer(List<SyncRepProcess> all) {
    return all.stream()
        .filter(Checkpointer.class::isInstance)
        .map(Checkpointer.class::cast)
        .findFirst();
  }

  private static List<Sender> senders(List<SyncRepProcess> all) {
    return all.stream().filter(Sender.class::isInstance).map(Sender.class::cast).toList();
  }
}
