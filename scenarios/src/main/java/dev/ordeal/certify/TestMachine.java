package dev.ordeal.certify;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The machine of a trial, and the versions of what ran on it.
 *
 * @param versions as in {@code run.json}
 * @param machine CPUs, memory, kernel; as in {@code run.json}
 * @param agentTimingSeconds {@code ttl}, {@code loop_wait}, {@code retry_timeout}
 */
public record TestMachine(
    SortedMap<String, String> versions,
    SortedMap<String, String> machine,
    SortedMap<String, Double> agentTimingSeconds) {
  /** Begins the name of a version that is the hash of the files from which an image was built. */
  static final String INPUTS = "image inputs of ";

  public TestMachine {
    versions = new TreeMap<>(versions);
    machine = new TreeMap<>(machine);
    agentTimingSeconds = new TreeMap<>(agentTimingSeconds);
  }

  /** The parts of another version than on {@code other}: {@code postgresql 17.5, not 17.4}. */
  public List<String> otherVersionsThan(TestMachine other) {
    return versions.entrySet().stream()
        .filter(part -> isComparable(part.getKey(), other.versions))
        .filter(part -> !part.getValue().equals(other.versions.get(part.getKey())))
        .map(part ->
            "%s %s, not %s"
                .formatted(
                    part.getKey(),
                    part.getValue(),
                    other.versions.getOrDefault(part.getKey(), "none")))
        .toList();
  }

  /**
   * Whether a difference in this part of the versions matters. Ordeal's own images are built on
   * each machine, so their digests differ and their labels and their inputs are compared instead.
   * An image of the user's is known by its digest alone; one that was built for a copy has another
   * name each time.
   */
  public static boolean isComparable(String part, Map<String, String> otherVersions) {
    return !part.startsWith("image ")
        || (!part.startsWith("image ordeal/") && otherVersions.containsKey(part));
  }
}
