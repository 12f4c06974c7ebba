package dev.ordeal.agent.policy.model;

import dev.ordeal.world.Moment;
import java.util.Optional;

/**
 * The leader key that this agent read last. Revisions only grow, so a key with a lower revision
 * than its predecessor shows that the store has been restored from a snapshot.
 *
 * @param restored set if the key is older than its predecessor and names another member
 */
public record NewestLeaderKey(LeaderKey key, Optional<Restored> restored) {
  /**
   * The restore that brought a key back.
   *
   * @param noticed when the key was first read again
   * @param lastLeader the holder of the key before the restore
   */
  public record Restored(Moment noticed, String lastLeader) {}

  /** The last key after {@code seen}; empty if there has never been one. */
  public static Optional<NewestLeaderKey> after(Observation seen) {
    Optional<NewestLeaderKey> before = seen.memory().lastRead().flatMap(LastStoreRead::leaderKey);
    // A node that has won an election in an emptied store holds a key with a lower revision too.
    boolean leads = seen.isNamedLeader() && seen.server().isPrimary();
    return seen.store()
        .leader()
        .map(key ->
            before
                .map(known -> known.followedBy(key, seen.now()))
                .orElseGet(() -> new NewestLeaderKey(key, Optional.empty())))
        .or(() -> before)
        .map(known -> leads ? new NewestLeaderKey(known.key, Optional.empty()) : known);
  }

  private NewestLeaderKey followedBy(LeaderKey next, Moment now) {
    if (next.equals(key)) {
      return this;
    }
    boolean outdated = next.modRevision() < key.modRevision() && !next.name().equals(key.name());
    return new NewestLeaderKey(
        next, outdated ? Optional.of(new Restored(now, key.name())) : Optional.empty());
  }
}
