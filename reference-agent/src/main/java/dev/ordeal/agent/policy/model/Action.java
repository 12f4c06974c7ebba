package dev.ordeal.agent.policy.model;

import dev.ordeal.agent.policy.model.DynamicSettings.StandbyCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One step of a decision. Actions run in order; the first that fails or is refused ends the
 * decision, and the next cycle observes again.
 */
public sealed interface Action {
  // ---- the store

  /**
   * Creates the leader key, and claims the next timeline with it where a promotion is to follow.
   * Refused when it exists.
   */
  record TakeLeaderKey() implements Action {}

  /** Puts the leader key, which names this node, under this node's lease. */
  record MoveLeaderKey() implements Action {}

  /** Deletes the leader key where it names this node. */
  record ReleaseLeaderKey() implements Action {}

  record CreateInitialize(String value) implements Action {}

  /** Overwrites {@code initialize}. */
  record WriteInitialize(String value) implements Action {}

  /** Writes the last valid {@code config} again where the key is absent or invalid. */
  record RestoreConfiguration() implements Action {}

  /** Writes {@code failover}: a switchover to any eligible member. */
  record AskForSwitchover() implements Action {}

  record ClearFailover(long revision) implements Action {}

  /** Writes {@code sync} where it is still of the revision in {@code state}. */
  record WriteSync(SyncState state) implements Action {}

  record DeleteSync(long revision) implements Action {}

  /**
   * Writes {@code history} from the server's history file, keeping times and names already in the
   * key.
   */
  record WriteHistory() implements Action {}

  record WriteFailsafe(Map<String, String> addresses) implements Action {}

  /** Writes {@code status} from the server's positions. */
  record WriteStatus() implements Action {}

  /** Writes {@code epoch}, while the leader key names {@code leader}: the other keys are right. */
  record BeginEpoch(String leader) implements Action {}

  /** Writes {@code unfenced}, unless the leader key has changed. */
  record MarkUnfenced() implements Action {}

  /** Deletes {@code unfenced}, unless that key or {@code config} has changed. */
  record ClearUnfenced() implements Action {}

  // ---- fast failover

  /** Creates {@code ballot}, unless it exists or the leader key has changed. */
  record OpenBallot() implements Action {}

  /** Stops the WAL receiver, and then writes the end of the WAL, if the ballot is still open. */
  record Vote(long priority) implements Action {}

  record CloseBallot() implements Action {}

  /**
   * Replaces the leader key, writes {@code sync}, claims the next timeline and closes the ballot,
   * all at once. Refused if any of these keys or {@code config} has changed.
   */
  record TakeOver(SyncState sync) implements Action {}

  // ---- the server

  /** Sets {@code synchronous_standby_names} and reloads. */
  record SetSynchronousNames(String names) implements Action {}

  /** Terminates the sessions that may hold up replay, if it waits for one. */
  record EndRecoveryConflict() implements Action {}

  /** Changes the upstream of a running replica. */
  record Follow(Optional<Upstream> upstream) implements Action {}

  /** Ends the script, checkpoint or fast shutdown that the running job waits for. */
  record InterruptJob() implements Action {}

  /** Ends the programs of the running copy or rewind, which then fails. */
  record CancelCopy() implements Action {}

  /** Starts the next cycle at once. */
  record WakeUp() implements Action {}

  /** Requests a restart, which is dropped if the replica is promoted first. */
  record RequestRestartOfReplica() implements Action {}

  // ---- the guardian and the watchdog

  /** Has the server killed at the deadline of {@code lease}, and activates the watchdog. */
  record GuardServer(LeaseId lease) implements Action {}

  /** Lets the server outlive the lease. */
  record ReleaseServer() implements Action {}

  /** Has the guardian kill the released standby if it is promoted without this agent. */
  record ForbidPromotion() implements Action {}

  /** Renewals of this node's lease no longer mean that it leads. */
  record StopFeedingWatchdog() implements Action {}

  /** Moves the deadline as if the lease was renewed when the members were asked to agree. */
  record ExtendByFailsafe() implements Action {}

  // ---- long work, run as a job

  record Bootstrap() implements Action {}

  /** Copies the data directory from the remote primary, as the first node of a standby cluster. */
  record BootstrapFromRemote(StandbyCluster remote) implements Action {}

  /**
   * Copies the data directory from {@code source}, then starts as a replica of the leader.
   *
   * @param baseBackup whether by pg_basebackup, whatever methods are configured
   */
  record Clone(Member source, Optional<Upstream> upstream, boolean baseBackup) implements Action {
    public Clone(Member source, Optional<Upstream> upstream) {
      this(source, upstream, false);
    }
  }

  /** Replaces data that nobody has asked to delete; it stays until the copy is complete. */
  record ReplaceData(Clone copy, Old old) implements Action {
    /** What happens to the old data. */
    public enum Old {
      /** It is kept, since it has commits that the copy lacks. */
      SET_ASIDE,
      DELETED_AFTERWARDS,
      /** The same, but the configuration allows to delete it first if it cannot stay. */
      MAY_BE_DELETED_FIRST
    }
  }

  /** Starts a server that was the primary before it went down as the primary again. */
  record StartAsPrimary() implements Action {}

  /** Starts as a replica; rewinds first where its WAL has diverged from the leader's. */
  record Rejoin(Optional<Upstream> upstream) implements Action {}

  record Promote() implements Action {}

  /** Stops a server whose promotion does not finish, and leaves it down for the next cycle. */
  record AbortPromotion() implements Action {}

  /**
   * Gives up leadership: checkpoint, fast stop, key released once {@code candidates} have all WAL,
   * start as a replica.
   */
  record HandOver(List<String> candidates) implements Action {}

  /**
   * Stops a primary that has lost the right to lead, and leaves it down for the next cycle.
   *
   * @param release whether the leader key is deleted once it has stopped
   * @param serveReads whether it starts as a replica at once, if the store is still unreachable
   */
  record Demote(StopMode mode, boolean release, boolean serveReads) implements Action {
    public Demote(StopMode mode, boolean release) {
      this(mode, release, false);
    }
  }

  /**
   * Stops a primary whose cluster becomes a standby cluster, and leaves it down for the next cycle.
   *
   * @param archive whether the last WAL segment goes to the archive, where the remote primary may
   *     need it
   */
  record DemoteCluster(boolean archive) implements Action {}

  /**
   * Stops the server if it runs, and starts it.
   *
   * @param primary whether it starts as a primary
   * @param upstream upstream of a replica
   */
  record Restart(boolean primary, Optional<Upstream> upstream) implements Action {}

  /** Ends the agent. */
  record Exit(int code) implements Action {}
}
