package dev.ordeal.analysis;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The holders of the leader key over time, from the watch on the store. The last span ends with the
 * evidence.
 *
 * @param changes every change, in order
 * @param spans the times during which a node held the key; successive events with the same holder
 *     are one span
 */
public record Leaders(List<Event.LeaderKeyChanged> changes, List<Span> spans) {
  /** How long a report of failsafe mode is valid. */
  private static final long FAILSAFE_REPORT_NS = 1_000_000_000;

  public Leaders {
    changes = List.copyOf(changes);
    spans = List.copyOf(spans);
  }

  static Leaders of(Evidence evidence, long endNs) {
    List<Event.LeaderKeyChanged> changes = evidence.of(Event.LeaderKeyChanged.class).toList();
    List<Span> spans = new ArrayList<>();
    Optional<String> holder = Optional.empty();
    long since = 0;
    for (var change : changes) {
      if (change.leader().equals(holder)) {
        continue;
      }
      if (holder.isPresent()) {
        spans.add(new Span(holder.get(), since, change.atNs()));
      }
      holder = change.leader();
      since = change.atNs();
    }
    if (holder.isPresent()) {
      spans.add(new Span(holder.get(), since, Math.max(since, endNs)));
    }
    return new Leaders(changes, spans);
  }

  /**
   * The same with the time for which a holder went on leading in failsafe mode after its key had
   * expired, which ends when a node takes the key.
   */
  public Leaders withFailsafe(Evidence evidence) {
    List<Event.FailsafeSample> samples = evidence.list(Event.FailsafeSample.class);
    List<Span> terms = new ArrayList<>();
    for (int i = 0; i < spans.size(); i++) {
      Span held = spans.get(i);
      long takenNs = i + 1 < spans.size() ? spans.get(i + 1).fromNs() : Long.MAX_VALUE;
      long untilNs =
          samples.stream()
              .filter(sample -> sample.node().equals(held.node()) && sample.atNs() < takenNs)
              .mapToLong(sample -> Math.min(sample.atNs() + FAILSAFE_REPORT_NS, takenNs))
              .reduce(held.toNs(), Math::max);
      terms.add(new Span(held.node(), held.fromNs(), untilNs));
    }
    return new Leaders(changes, terms);
  }

  /** Whether {@code node} held the key at some instant from {@code fromNs} to {@code toNs}. */
  public boolean held(String node, long fromNs, long toNs) {
    return spans.stream().anyMatch(s -> s.node().equals(node) && s.overlaps(fromNs, toNs));
  }

  /**
   * Whether {@code node} may have held the key at some instant from {@code fromNs} to {@code toNs}:
   * the watch reports with a delay, so the key may have been taken up to {@code delayNs} earlier,
   * but not before it was free.
   */
  public boolean mayHaveHeld(String node, long fromNs, long toNs, long delayNs) {
    for (int i = 0; i < spans.size(); i++) {
      Span span = spans.get(i);
      long free = i == 0 ? span.fromNs() : Math.min(spans.get(i - 1).toNs(), span.fromNs());
      long earliest = Math.max(free, span.fromNs() - delayNs);
      if (span.node().equals(node)
          && new Span(node, earliest, span.toNs()).overlaps(fromNs, toNs)) {
        return true;
      }
    }
    return false;
  }

  /** Whether {@code node} held the key from {@code fromNs} to {@code toNs} without interruption. */
  public boolean heldThroughout(String node, long fromNs, long toNs) {
    return spans.stream()
        .anyMatch(s -> s.node().equals(node) && s.fromNs() <= fromNs && toNs <= s.toNs());
  }

  public Optional<String> at(long ns) {
    return spans.stream()
        .filter(s -> s.fromNs() <= ns && ns <= s.toNs())
        .map(Span::node)
        .reduce((first, second) -> second);
  }

  /** The last span that began by {@code ns}, even if the key was free by then. */
  public Optional<Span> lastUpTo(long ns) {
    return spans.stream().filter(s -> s.fromNs() <= ns).reduce((_, later) -> later);
  }

  /** The holder at the end of the run; empty if the key was free then, or never observed. */
  public Optional<String> last() {
    return changes.isEmpty() ? Optional.empty() : changes.getLast().leader();
  }

  /** The key passed from one node to another, whether or not it was free in between. */
  public record Handover(Span from, Span to) {}

  public List<Handover> handovers() {
    List<Handover> found = new ArrayList<>();
    for (int i = 1; i < spans.size(); i++) {
      if (!spans.get(i).node().equals(spans.get(i - 1).node())) {
        found.add(new Handover(spans.get(i - 1), spans.get(i)));
      }
    }
    return found;
  }
}
