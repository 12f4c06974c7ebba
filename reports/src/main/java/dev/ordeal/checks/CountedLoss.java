package dev.ordeal.checks;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.Views;
import java.util.List;
import java.util.Optional;

/**
 * The lost writes of a run, grouped by the mode of replication in which they were acknowledged.
 *
 * @param counted those that the promise covers
 * @param asynchronous how many were acknowledged without synchronous replication
 * @param unknown how many were acknowledged in an unknown mode
 */
record CountedLoss<T extends Event>(List<T> counted, int asynchronous, int unknown) {
  /**
   * @param onlySynchronous whether the promise covers only synchronous replication
   */
  static <T extends Event> CountedLoss<T> of(
      List<T> lost, Evidence evidence, boolean onlySynchronous) {
    if (!onlySynchronous) {
      return new CountedLoss<>(lost, 0, 0);
    }
    List<Event.ReplicationChanged> modes = evidence.list(Event.ReplicationChanged.class);
    List<T> counted = Views.filter(lost, write -> wasSynchronous(write, modes).orElse(false));
    int unknown = Views.filter(lost, write -> wasSynchronous(write, modes).isEmpty()).size();
    return new CountedLoss<>(counted, lost.size() - counted.size() - unknown, unknown);
  }

  private static Optional<Boolean> wasSynchronous(
      Event write, List<Event.ReplicationChanged> modes) {
    int before = Views.countUpTo(modes, Event::atNs, write.atNs());
    return before == 0 ? Optional.empty() : modes.get(before - 1).synchronous();
  }

  void needModes(Findings findings) {
    if (unknown > 0) {
      findings.gap(
          "It is unknown whether %d lost writes were acknowledged with synchronous replication"
              .formatted(unknown));
    }
  }

  /** The explanation of a pass; {@code usual} if the promise covers every lost write. */
  String held(String usual) {
    return asynchronous == 0
        ? usual
        : ("All %d lost writes were acknowledged without synchronous replication, which the default"
                + " promise does not cover")
            .formatted(asynchronous);
  }
}
