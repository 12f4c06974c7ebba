package dev.ordeal.agent.policy.model;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * The key {@code timeline}, which only reference agents use: the newest timeline claimed for a
 * promotion. PostgreSQL numbers a new timeline by its local history files. A replica that does not
 * know its leader's timeline yet would reuse the same number, and neither pg_rewind nor streaming
 * could tell the two timelines apart.
 *
 * @param timeline 0 before the first claim
 * @param revision of the key; 0 while it is absent
 */
public record TimelineClaim(int timeline, long revision) {
  public static final TimelineClaim NONE = new TimelineClaim(0, 0);

  /**
   * The claim that has to precede a promotion: greater than all timelines claimed before, in the
   * key {@code history}, and of any member or the server itself.
   */
  public static TimelineClaim next(Observation seen) {
    return next(seen, seen.store());
  }

  /**
   * As {@link #next(Observation)}.
   *
   * @param store a newer read of the store
   */
  public static TimelineClaim next(Observation seen, StoreView store) {
    // A claim that is unreadable, or was deleted with all other keys, may be that of a promotion
    // which nothing else shows yet.
    boolean mayBeLost =
        store.isUnreadable(UnreadableKey.TIMELINE)
            || (store.timelines().claim().equals(NONE) && store.configuration().value().isEmpty());
    return new TimelineClaim(
        newestKnown(seen, store) + (mayBeLost ? 2 : 1), store.timelines().claim().revision());
  }

  /** The newest timeline that the store, a member or the server shows; 0 if none does. */
  static int newestKnown(Observation seen, StoreView store) {
    return Stream.of(
            store.members().values().stream().map(member -> member.replication().timeline()),
            seen.answers().stream().map(PeerAnswer::timeline),
            seen.answers().stream().map(answer -> Optional.of(answer.record().timeline())),
            Stream.of(seen.server().wal().timeline(), Optional.of(seen.record().timeline())))
        .flatMap(timelines -> timelines.flatMap(Optional::stream))
        .reduce(Math.max(store.timeline(), store.timelines().claim().timeline()), Math::max);
  }

  /**
   * The claim made in the request that gave this node the leader key. Empty if it was seen in an
   * earlier cycle: the server may have been promoted to that timeline since. Also empty without
   * {@link StoreCapability#SHARED_REVISIONS}; a further timeline is then claimed.
   */
  public static Optional<TimelineClaim> withKey(Observation seen) {
    TimelineClaim claim = seen.store().timelines().claim();
    boolean isNew =
        seen.memory()
            .lastRead()
            .filter(read -> read.claimRevision() != claim.revision())
            .isPresent();
    return seen.store()
        .leader()
        .filter(key -> isNew && key.name().equals(seen.me()))
        .filter(_ -> seen.storeHas(StoreCapability.SHARED_REVISIONS))
        .filter(key -> key.modRevision() == claim.revision())
        .map(_ -> claim);
  }
}
