package dev.ordeal.agent.policy.model;

import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.Optional;

/**
 * What the agent knows about the store beyond its last read.
 *
 * @param outdatedSince since when the record has been ahead of the store
 * @param reachableSince since when the store has been read without a failure or a long gap
 * @param keyOrigin how this node came to hold the leader key
 */
public record StoreMemory(
    ClusterRecord record,
    Optional<Moment> outdatedSince,
    Optional<Moment> reachableSince,
    KeyOrigin keyOrigin) {

  /** Whether a leader key with this node's name can come from a snapshot. */
  public enum KeyOrigin {
    /** No: this agent has created it. */
    WON,
    /** Yes, unnoticed: it was there after a gap, and the server has not been a primary since. */
    INHERITED,
    /** Only if this node's record shows it; also while the key names no or another node. */
    OBSERVED
  }

  /** The memory of an agent that has just started. */
  public static StoreMemory of(ClusterRecord saved) {
    return new StoreMemory(saved, Optional.empty(), Optional.empty(), KeyOrigin.OBSERVED);
  }

  public StoreMemory withKeyWon() {
    return new StoreMemory(record, outdatedSince, reachableSince, KeyOrigin.WON);
  }

  public static StoreMemory after(Observation seen) {
    StoreMemory before = seen.memory().store();
    ClusterRecord record = ClusterRecord.after(seen);
    if (!seen.storeReachable()) {
      return new StoreMemory(record, before.outdatedSince, Optional.empty(), before.keyOrigin);
    }
    return new StoreMemory(
        record,
        before.outdatedSince.or(() -> Optional.of(seen.now())).filter(_ -> seen.isStoreOutdated()),
        Optional.of(reachableSince(seen)),
        keyOrigin(seen));
  }

  /** As the component of that name, including {@code seen}. */
  public static Moment reachableSince(Observation seen) {
    return seen.memory().store().reachableSince.filter(_ -> !followsGap(seen)).orElse(seen.now());
  }

  /** As the component of that name, including {@code seen}. */
  public static KeyOrigin keyOrigin(Observation seen) {
    KeyOrigin before = followsGap(seen) ? KeyOrigin.INHERITED : seen.memory().store().keyOrigin;
    boolean isConfirmed = before == KeyOrigin.INHERITED && seen.server().isPrimary();
    return seen.isNamedLeader() && !isConfirmed ? before : KeyOrigin.OBSERVED;
  }

  /** Whether another member may have led since the previous read. */
  private static boolean followsGap(Observation seen) {
    Duration timeToLive = seen.settings().timing().timeToLive();
    return seen.memory()
        .lastRead()
        .filter(read -> seen.now().isBefore(read.at().plus(timeToLive)))
        .isEmpty();
  }
}
