package dev.ordeal.simulation.postgres;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** The physical replication slots of a data directory, with the positions that they retain. */
public final class ReplicationSlots {
  private final SortedMap<String, Long> slots = new TreeMap<>();

  SortedMap<String, Long> positions() {
    return Collections.unmodifiableSortedMap(slots);
  }

  boolean contains(String name) {
    return slots.containsKey(name);
  }

  void create(String name, long position) {
    slots.putIfAbsent(name, position);
  }

  /** A slot never moves back. */
  public void advance(String name, long position) {
    slots.computeIfPresent(name, (_, before) -> Math.max(before, position));
  }

  /** The oldest position that a slot retains; the greatest number without slots. */
  long oldest() {
    return slots.values().stream().min(Long::compare).orElse(Long.MAX_VALUE);
  }

  public void drop(String name) {
    slots.remove(name);
  }

  void clear() {
    slots.clear();
  }
}
