package dev.ordeal.simulation.postgres;

import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The WAL archive that all nodes share. Not simulated: the replay of its segments; a standby gets
 * their WAL from its upstream.
 */
public final class SimulatedArchive {
  private final SortedMap<String, String> files = new TreeMap<>();

  /** The text of a history file, or a digest of a segment; empty if it is not archived. */
  public Optional<String> get(String name) {
    return Optional.ofNullable(files.get(name));
  }

  public Set<String> names() {
    return new TreeSet<>(files.keySet());
  }

  /** Returns false if the file is archived already, with other content. */
  public boolean put(String name, String content) {
    return files.computeIfAbsent(name, _ -> content).equals(content);
  }
}
