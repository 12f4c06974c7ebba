package dev.ordeal.analysis;

import dev.ordeal.evidence.Event;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The samples of one kind, for looking up what a sensor or a client saw at an instant. */
final class Readings<T extends Event> {
  /** The slowest sensor samples every 3 s. */
  private static final long VALID_NS = 4_000_000_000L;

  private final Map<String, NavigableMap<Long, T>> byTarget = new HashMap<>();

  Readings(Stream<T> samples, Function<T, String> target, Function<T, Long> sentNs) {
    samples.forEach(sample ->
        byTarget
            .computeIfAbsent(target.apply(sample), _ -> new TreeMap<>())
            .put(sentNs.apply(sample), sample));
  }

  /**
   * Whether the latest sample that was requested by {@code atNs} matches; false without a recent
   * one.
   */
  boolean show(String target, long atNs, Predicate<T> condition) {
    return Optional.ofNullable(byTarget.get(target))
        .map(samples -> samples.floorEntry(atNs))
        .map(Map.Entry::getValue)
        .filter(sample -> atNs - sample.atNs() <= VALID_NS)
        .filter(condition)
        .isPresent();
  }
}
