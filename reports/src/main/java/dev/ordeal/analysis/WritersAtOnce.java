package dev.ordeal.analysis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The times in which two nodes certainly accepted writes at once. */
public final class WritersAtOnce {
  private WritersAtOnce() {}

  /** One for each pair of nodes, in order of time. */
  public static List<Span> of(Run run) {
    List<WriteSpan> spans = run.writeSpans();
    List<Span> found = new ArrayList<>();
    for (int i = 0; i < spans.size(); i++) {
      for (WriteSpan later : spans.subList(i + 1, spans.size())) {
        if (!later.node().equals(spans.get(i).node())) {
          spans.get(i).overlap(later).ifPresent(found::add);
        }
      }
    }
    found.sort(Comparator.comparingLong(Span::fromNs));
    return found;
  }

  /** How long that was altogether. */
  public static long lengthNs(Run run) {
    long length = 0;
    long end = 0;
    for (Span span : of(run)) {
      length += Math.max(0, span.toNs() - Math.max(end, span.fromNs()));
      end = Math.max(end, span.toNs());
    }
    return length;
  }
}
