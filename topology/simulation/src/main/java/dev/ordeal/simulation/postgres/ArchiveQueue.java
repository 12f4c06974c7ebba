package dev.ordeal.simulation.postgres;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The files that wait to be archived, with their content as in {@link SimulatedArchive}. */
public final class ArchiveQueue {
  private final SortedMap<String, String> files =
      new TreeMap<>(
          Comparator.comparing((String name) -> !name.endsWith(".history"))
              .thenComparing(Comparator.naturalOrder()));

  private String lastSegment = "";

  /** The last one that was archived; empty before the first. */
  public String lastSegment() {
    return lastSegment;
  }

  /** In the order of the archiver: history files first, then the oldest first. */
  public List<String> names() {
    return List.copyOf(files.keySet());
  }

  public Optional<String> get(String name) {
    return Optional.ofNullable(files.get(name));
  }

  public void add(String name, String content) {
    files.put(name, content);
  }

  public void remove(String name) {
    files.remove(name);
  }

  /** Archives a file if it still waits; false if the archive refuses it. */
  public boolean send(String name, SimulatedArchive archive) {
    boolean sent = get(name).map(content -> archive.put(name, content)).orElse(true);
    if (sent) {
      remove(name);
      lastSegment = name.endsWith(".history") ? lastSegment : name;
    }
    return sent;
  }

  void clear() {
    files.clear();
  }
}
