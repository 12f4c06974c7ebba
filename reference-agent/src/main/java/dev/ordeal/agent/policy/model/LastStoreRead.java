package dev.ordeal.agent.policy.model;

import dev.ordeal.world.Moment;

/**
 * State of the store at the last read, to detect later changes of the leader.
 *
 * @param leaderLease lease of the leader key; {@link LeaseId#NONE} if the key was free
 * @param ledByPatroni whether the leader was known to be no reference agent
 * @param claimRevision of the key {@code timeline}, which changes before every promotion
 * @param acquired revision at which a reference agent last took the leader key without a promotion
 * @param released revision at which a reference agent last released the leader key
 * @param renewalRevision of the key {@code renewed}; 0 if it was absent
 */
public record LastStoreRead(
    Moment at,
    LeaseId leaderLease,
    boolean ledByPatroni,
    long claimRevision,
    long acquired,
    long released,
    long renewalRevision) {

  public static LastStoreRead of(Observation seen) {
    StoreView store = seen.store();
    return new LastStoreRead(
        seen.now(),
        store.leader().map(LeaderKey::lease).orElse(LeaseId.NONE),
        store
            .leader()
            .flatMap(key -> store.member(key.name()))
            .filter(leader -> !leader.isReferenceAgent())
            .isPresent(),
        store.timelines().claim().revision(),
        store.acquired(),
        store.released(),
        RecordedRenewal.revision(store));
  }
}
