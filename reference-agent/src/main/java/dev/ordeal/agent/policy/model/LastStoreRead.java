package dev.ordeal.agent.policy.model;

import dev.ordeal.world.Moment;
import java.util.Optional;

/**
 * State of the store at the last read, to detect later changes of the leader.
 *
 * @param leaderLease lease of the leader key; 0 if the key was free
 * @param claimRevision of the key {@code timeline}, which changes before every promotion
 * @param released revision at which a reference agent last released the leader key
 * @param leaderKey of this read or, if the key was free, of an earlier one
 */
public record LastStoreRead(
    Moment at,
    long leaderLease,
    long claimRevision,
    long released,
    Optional<NewestLeaderKey> leaderKey) {

  public static LastStoreRead of(Observation seen) {
    StoreView store = seen.store();
    return new LastStoreRead(
        seen.now(),
        store.leader().map(LeaderKey::lease).orElse(0L),
        store.timelines().claim().revision(),
        store.released(),
        NewestLeaderKey.after(seen));
  }
}
