package dev.ordeal.simulation.postgres;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The WAL archive that all nodes share, with its history files. Not simulated: its segments; a
 * standby gets their WAL from its upstream.
 */
public final class SimulatedArchive {
  private final SortedMap<Integer, String> histories = new TreeMap<>();

  /** The history file of {@code timeline}; empty if it is not archived. */
  public Optional<String> history(int timeline) {
    return Optional.ofNullable(histories.get(timeline));
  }

  /** A file that exists is never replaced. */
  void put(int timeline, String history) {
    histories.putIfAbsent(timeline, history);
  }
}
