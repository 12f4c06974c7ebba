package dev.ordeal.checks;

import java.util.List;

/**
 * The result of a check.
 *
 * @param words the explanation in one or more sentences, with nodes and instants
 * @param witnesses the events that prove it
 * @param figures the measured numbers; tables and pages show these and compute none of their own
 */
public record Verdict(
    String promise,
    String bound,
    Outcome outcome,
    String words,
    List<Witness> witnesses,
    List<Figure> figures) {
  public Verdict {
    witnesses = List.copyOf(witnesses);
    figures = List.copyOf(figures);
  }

  /** A stored bound as checks word it; stored results may spell a maximum of zero differently. */
  public static String normalBound(String stored) {
    return stored.equals("exactly 0") ? "at most 0" : stored;
  }
}
