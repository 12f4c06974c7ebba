package dev.ordeal.analysis;

import dev.ordeal.evidence.Event;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the consumer of a logical slot has received in this trial.
 *
 * @param places for each writer and number, its place in the order of first arrivals
 * @param duplicates the arrivals of changes that had arrived before
 * @param instants when new changes arrived, ascending
 */
public record Arrivals(
    Map<String, Map<Long, Integer>> places, long duplicates, List<Long> instants) {
  public static Arrivals of(Run run) {
    Map<String, Map<Long, Integer>> places = new HashMap<>();
    List<Long> instants = new ArrayList<>();
    long duplicates = 0;
    int place = 0;
    for (Event.ChangesArrived batch : run.evidence().list(Event.ChangesArrived.class)) {
      if (batch.afterEmptying()) {
        places.clear();
        instants.clear();
        duplicates = 0;
      }
      int before = place;
      for (int i = 0; i < batch.writers().size(); i++) {
        if (places
                .computeIfAbsent(batch.writers().get(i), _ -> new HashMap<>())
                .putIfAbsent(batch.numbers().get(i), place)
            == null) {
          place++;
        } else {
          duplicates++;
        }
      }
      if (place > before) {
        instants.add(batch.atNs());
      }
    }
    return new Arrivals(places, duplicates, instants);
  }

  /** Empty if the append has not arrived. */
  public Optional<Integer> placeOf(Event.ClientOperation append) {
    return append.value().map(number -> places.getOrDefault(append.key(), Map.of()).get(number));
  }

  /** The longest time without a new change, after {@code sinceNs} and before the last arrival. */
  public Span longestPause(long sinceNs) {
    var longest = new Span("", sinceNs, sinceNs);
    long lastNs = sinceNs;
    for (long atNs : instants) {
      if (atNs - lastNs > longest.lengthNs()) {
        longest = new Span("", lastNs, atNs);
      }
      lastNs = Math.max(lastNs, atNs);
    }
    return longest;
  }
}
