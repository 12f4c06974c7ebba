package dev.ordeal.analysis;

import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.OperationKind;
import dev.ordeal.evidence.Views;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A sequence of committed writes of one node, not interrupted by a probe that did not commit. Each
 * commit happened between the sending and the answer of its write. So the node certainly accepted
 * writes from the first answer to the last sending; for a single write the instant is unknown.
 *
 * @param firstSentNs when the first of them was sent
 * @param firstAtNs when the first of them was answered
 * @param lastSentNs when the last of them was sent
 * @param lastAtNs when the last of them was answered
 */
public record WriteSpan(
    String node, long firstSentNs, long firstAtNs, long lastSentNs, long lastAtNs, int writes) {

  /** An acknowledged write of a probe or a client; {@code timeline} if known. */
  public record Commit(String node, long sentNs, long atNs, Optional<Integer> timeline) {}

  static List<Commit> commits(Evidence evidence) {
    List<Commit> ofProbes =
        Views.map(
            Views.filter(
                evidence.list(Event.CommitProbe.class),
                probe -> probe.result() == CommitResult.COMMITTED),
            p -> new Commit(p.node(), p.sentNs(), p.atNs(), p.timeline()));
    List<Commit> ofClients =
        Views.map(
            Views.filter(
                evidence.list(Event.ClientOperation.class),
                o ->
                    o.outcome() == ClientOutcome.OK
                        && isWrite(o.kind())
                        && o.servedBy().isPresent()),
            o -> new Commit(o.servedBy().orElseThrow(), o.sentNs(), o.atNs(), o.timeline()));
    return Views.sort(Views.concat(ofProbes, ofClients), Commit::atNs);
  }

  /** Whether the operation changes data. */
  public static boolean isWrite(OperationKind kind) {
    return switch (kind) {
      case APPEND, REGISTER_WRITE, COMPARE_AND_SET -> true;
      case READ_LATEST, REGISTER_READ -> false;
    };
  }

  static List<WriteSpan> of(Evidence evidence, List<Commit> commits) {
    List<Event.CommitProbe> failures =
        Views.sort(
            Views.filter(
                evidence.list(Event.CommitProbe.class),
                probe -> probe.result() != CommitResult.COMMITTED),
            Event::atNs);
    List<WriteSpan> spans = new ArrayList<>();
    Map<String, WriteSpan> open = new TreeMap<>();
    int next = 0;
    for (Commit commit : commits) {
      while (next < failures.size() && failures.get(next).atNs() < commit.atNs()) {
        Optional.ofNullable(open.remove(failures.get(next++).node())).ifPresent(spans::add);
      }
      open.merge(
          commit.node(),
          new WriteSpan(
              commit.node(), commit.sentNs(), commit.atNs(), commit.sentNs(), commit.atNs(), 1),
          WriteSpan::followedBy);
    }
    spans.addAll(open.values());
    spans.sort(Comparator.comparingLong(WriteSpan::firstSentNs).thenComparing(WriteSpan::node));
    return spans;
  }

  private WriteSpan followedBy(WriteSpan later) {
    return new WriteSpan(
        node,
        Math.min(firstSentNs, later.firstSentNs),
        firstAtNs,
        Math.max(lastSentNs, later.lastSentNs),
        later.lastAtNs,
        writes + later.writes);
  }

  /** Whether there is an instant at which the node certainly accepted writes. */
  public boolean isSure() {
    return firstAtNs <= lastSentNs;
  }

  /** The time during which both nodes certainly accepted writes; empty if that cannot be proved. */
  public Optional<Span> overlap(WriteSpan other) {
    if (isSure() && other.isSure()) {
      return intersection(firstAtNs, lastSentNs, other.firstAtNs, other.lastSentNs);
    }
    if (isSure()) {
      return other.isWithin(this)
          ? Optional.of(new Span(node, other.firstSentNs, other.lastAtNs))
          : Optional.empty();
    }
    return other.isSure() && isWithin(other)
        ? Optional.of(new Span(node, firstSentNs, lastAtNs))
        : Optional.empty();
  }

  private Optional<Span> intersection(long from, long to, long otherFrom, long otherTo) {
    long start = Math.max(from, otherFrom);
    long end = Math.min(to, otherTo);
    return start < end ? Optional.of(new Span(node, start, end)) : Optional.empty();
  }

  private boolean isWithin(WriteSpan certain) {
    return certain.firstAtNs < firstSentNs && lastAtNs < certain.lastSentNs;
  }
}
