package dev.ordeal.agent.policy.model;

import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.Optional;

/**
 * What the agent knows about the store beyond its last read.
 *
 * @param outdatedSince since when the record has been ahead of the store
 * @param reachableSince since when the store has been read without a failure or a long gap
 * @param keyInherited whether this node has found its name in the leader key after such a gap, and
 *     has not asked the other members since: the key may come from a snapshot
 */
public record StoreMemory(
    ClusterRecord record,
    Optional<Moment> outdatedSince,
    Optional<Moment> reachableSince,
    boolean keyInherited) {

  /** The memory of an agent that has just started. */
  public static StoreMemory of(ClusterRecord saved) {
    return new StoreMemory(saved, Optional.empty(), Optional.empty(), false);
  }

  public static StoreMemory after(Observation seen) {
    StoreMemory before = seen.memory().store();
    ClusterRecord record = ClusterRecord.after(seen);
    if (!seen.storeReachable()) {
      return new StoreMemory(record, before.outdatedSince, Optional.empty(), before.keyInherited);
    }
    return new StoreMemory(
        record,
        before.outdatedSince.or(() -> Optional.of(seen.now())).filter(_ -> seen.isStoreOutdated()),
        Optional.of(reachableSince(seen)),
        isKeyInherited(seen) && seen.answers().isEmpty());
  }

  /** As the component of that name, including {@code seen}. */
  public static Moment reachableSince(Observation seen) {
    return seen.memory().store().reachableSince.filter(_ -> !followsGap(seen)).orElse(seen.now());
  }

  /** As the component of that name, including {@code seen}. */
  public static boolean isKeyInherited(Observation seen) {
    return seen.isNamedLeader()
        && !seen.server().isPrimary()
        && (seen.memory().store().keyInherited || followsGap(seen));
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
