package dev.ordeal.analysis;

import dev.ordeal.evidence.Event;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A time in which an alert was seen to be pending or firing.
 *
 * @param toNs empty if it still was at the last reading
 */
public record AlertSpan(
    String name, String labels, boolean isFiring, long fromNs, Optional<Long> toNs) {
  /** In the order of their beginning. */
  public static List<AlertSpan> of(Run run) {
    List<AlertSpan> spans = new ArrayList<>();
    Map<List<String>, Integer> open = new HashMap<>();
    for (Event.AlertChanged change : run.evidence().list(Event.AlertChanged.class)) {
      List<String> alert = List.of(change.name(), change.labels());
      Integer index = open.remove(alert);
      if (index != null) {
        AlertSpan last = spans.get(index);
        spans.set(
            index,
            new AlertSpan(
                last.name, last.labels, last.isFiring, last.fromNs, Optional.of(change.atNs())));
      }
      if (change.state() != Event.AlertChanged.State.INACTIVE) {
        open.put(alert, spans.size());
        spans.add(
            new AlertSpan(
                change.name(),
                change.labels(),
                change.state() == Event.AlertChanged.State.FIRING,
                change.atNs(),
                Optional.empty()));
      }
    }
    return spans;
  }

  public boolean includes(long atNs) {
    return fromNs <= atNs && atNs < toNs.orElse(Long.MAX_VALUE);
  }

  /** In the notation of Prometheus. */
  public String words() {
    return labels.isEmpty() ? name : name + "{" + labels + "}";
  }
}
