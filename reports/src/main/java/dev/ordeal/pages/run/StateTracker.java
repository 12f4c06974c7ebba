package dev.ordeal.pages.run;

import dev.ordeal.pages.run.Stretch.Kind;
import java.util.ArrayList;
import java.util.List;

/**
 * Turns the samples of a sensor into the bars of the timeline, by joining successive samples of the
 * same state. A state lasts until the request that found another one; without samples for long, the
 * state is unknown.
 */
final class StateTracker {
  /** As for the checks, a sensor may be silent for so long. */
  private static final long GAP_NS = 1_000_000_000;

  private final long gapNs;
  private final List<Stretch> ended = new ArrayList<>();
  private long fromNs = -1;
  private long toNs;
  private Kind kind = Kind.SILENT;
  private String text = "";

  StateTracker() {
    this(GAP_NS);
  }

  /**
   * @param gapNs the state is unknown after so long without a sample
   */
  StateTracker(long gapNs) {
    this.gapNs = gapNs;
  }

  /** The state was seen at {@code atNs}, by a sample that was requested at {@code sentNs}. */
  void add(long sentNs, long atNs, Kind seen, String seenText) {
    boolean known = fromNs >= 0 && sentNs - toNs <= gapNs;
    if (known && kind == seen && text.equals(seenText)) {
      toNs = Math.max(toNs, atNs);
      return;
    }
    if (known) {
      toNs = Math.max(toNs, sentNs);
    }
    end();
    fromNs = known ? toNs : sentNs;
    toNs = Math.max(fromNs, atNs);
    kind = seen;
    text = seenText;
  }

  private void end() {
    if (fromNs >= 0) {
      ended.add(Stretch.of(fromNs, toNs, kind, text));
    }
  }

  List<Stretch> all() {
    end();
    fromNs = -1;
    return List.copyOf(ended);
  }
}
