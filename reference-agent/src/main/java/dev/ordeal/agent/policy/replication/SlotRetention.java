package dev.ordeal.agent.policy.replication;

import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Until when the slot of each member is kept in its absence: {@code member_slots_ttl} after it was
 * last present. Pure.
 *
 * @param until by slot name
 */
public record SlotRetention(SortedMap<String, Moment> until) {
  /** Before the store was first read. */
  public static final SlotRetention UNKNOWN = new SlotRetention(new TreeMap<>());

  public SlotRetention {
    until = Collections.unmodifiableSortedMap(new TreeMap<>(until));
  }

  /**
   * The retention after {@code seen}. A node that is not the leader, or whose agent has just
   * started, adopts the leader's {@code retain_slots}; a running leader wrote them itself.
   */
  public SlotRetention after(Observation seen) {
    Duration keep = seen.settings().slots().memberTtl();
    if (keep.isZero()) {
      return UNKNOWN;
    }
    SortedMap<String, Moment> next = new TreeMap<>(until);
    if (!seen.isNamedLeader() || until.isEmpty()) {
      seen.store().status().retainSlots().forEach(name -> next.put(name, seen.now().plus(keep)));
    }
    present(seen.store(), seen.me()).forEach(name -> next.put(name, seen.now().plus(keep)));
    next.values().removeIf(end -> !seen.now().isBefore(end));
    next.remove(SlotNames.of(seen.me()));
    return new SlotRetention(next);
  }

  /**
   * The {@code retain_slots} that the leader publishes: the slots of all members, including its
   * own, which the next leader needs. Permanent slots are kept anyway.
   */
  public SortedSet<String> published(Observation seen) {
    if (seen.settings().slots().memberTtl().isZero()) {
      return new TreeSet<>();
    }
    SortedSet<String> all = new TreeSet<>(until.keySet());
    if (!seen.tags().noStream()) {
      all.add(SlotNames.of(seen.me()));
    }
    all.removeAll(seen.settings().slots().permanent().keySet());
    return all;
  }

  /** The slots of absent members. */
  public SortedSet<String> absent(StoreView store, String me) {
    SortedSet<String> absent = new TreeSet<>(until.keySet());
    absent.removeAll(present(store, me));
    return absent;
  }

  private static SortedSet<String> present(StoreView store, String me) {
    SortedSet<String> present = new TreeSet<>();
    store.membersBut(me).stream()
        .filter(member -> !member.tags().noStream())
        .forEach(member -> present.add(SlotNames.of(member.name())));
    return present;
  }
}
