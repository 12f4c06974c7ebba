package dev.ordeal.pages.run;

import java.util.ArrayList;
import java.util.List;

/**
 * One horizontal band of a run's timeline chart, with the states of a part of the environment over
 * time.
 *
 * @param rows states that can be in force at the same time are in separate rows
 */
record Lane(String name, List<List<Stretch>> rows) {
  /** A row with more states would make the page of a long run too large to open. */
  private static final int MOST_STATES = 2000;

  Lane {
    rows = rows.stream().map(Lane::drawable).toList();
  }

  /** Joins successive short states of a crowded row into one bar, which says how many they are. */
  private static List<Stretch> drawable(List<Stretch> row) {
    if (row.size() <= MOST_STATES) {
      return List.copyOf(row);
    }
    double shortest = 2 * (row.getLast().to() - row.getFirst().from()) / MOST_STATES;
    List<Stretch> bars = new ArrayList<>();
    int first = 0;
    for (int next = 1; next <= row.size(); next++) {
      Stretch last = row.get(next - 1);
      if (next == row.size() || Math.max(row.get(next).to(), last.to()) - last.from() > shortest) {
        bars.add(
            next - first == 1
                ? last
                : new Stretch(
                    row.get(first).from(),
                    last.to(),
                    Stretch.Kind.CHANGING,
                    (next - first) + " states, too short to draw; see events.jsonl"));
        first = next;
      }
    }
    return List.copyOf(bars);
  }
}
