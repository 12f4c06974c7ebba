package dev.ordeal.agent.policy.model;

import dev.ordeal.names.Lsn;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The leader's last published WAL positions, key {@code status}.
 *
 * @param optime flushed WAL position of the leader
 * @param slots the confirmed position of each replication slot
 * @param retainSlots slots of members; that of an absent member is kept for a while
 */
public record ClusterStatus(
    Optional<Lsn> optime, SortedMap<String, Lsn> slots, SortedSet<String> retainSlots) {
  public static final ClusterStatus UNKNOWN =
      new ClusterStatus(Optional.empty(), Map.of(), Set.of());

  public ClusterStatus {
    slots = Collections.unmodifiableSortedMap(new TreeMap<>(slots));
    retainSlots = Collections.unmodifiableSortedSet(new TreeSet<>(retainSlots));
  }

  public ClusterStatus(Optional<Lsn> optime, Map<String, Lsn> slots, Set<String> retainSlots) {
    this(optime, new TreeMap<>(slots), new TreeSet<>(retainSlots));
  }

  /**
   * This status after the leader's shutdown, its WAL ending at {@code end}.
   *
   * @param own the leader's own slot
   */
  public ClusterStatus endingAt(Lsn end, String own) {
    SortedMap<String, Lsn> at = new TreeMap<>(slots);
    at.computeIfPresent(own, (name, before) -> end);
    return new ClusterStatus(Optional.of(end), at, retainSlots);
  }

  /**
   * Whether it differs from {@code before} only in positions, and the leader's has not gone back.
   */
  public boolean onlyAdvances(ClusterStatus before) {
    return optime.isPresent()
        && before.optime.filter(earlier -> earlier.compareTo(optime.get()) <= 0).isPresent()
        && slots.keySet().equals(before.slots.keySet())
        && retainSlots.equals(before.retainSlots);
  }

  public ClusterStatus withSlots(Map<String, Lsn> newer) {
    SortedMap<String, Lsn> all = new TreeMap<>(slots);
    all.putAll(newer);
    return new ClusterStatus(optime, all, retainSlots);
  }

  public static ClusterStatus at(Lsn optime) {
    return new ClusterStatus(Optional.of(optime), Map.of(), Set.of());
  }
}
