package dev.ordeal.analysis;

import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Reach;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the times in which a node's state is unknown because the requests of its sensors timed out.
 * Timeouts of a node that a fault has affected are not among them: a node that is powered off or
 * frozen is silent, and does nothing else either.
 */
public final class Timeouts {
  private Timeouts() {}

  /**
   * Whether the server of {@code node}, which no fault had affected, left its sensor without any
   * answer or refusal for longer than {@code maxNs} within the span.
   */
  public static boolean hideServer(Run run, Span span, long maxNs) {
    if (wasAffected(run, span)) {
      return false;
    }
    List<Long> answers =
        run.evidence()
            .of(Event.ServerSample.class)
            .filter(sample -> sample.node().equals(span.node()) && sample.reach() != Reach.SILENT)
            .map(Event::atNs)
            .filter(at -> span.overlaps(at, at))
            .toList();
    long last = span.fromNs();
    for (long at : answers) {
      if (at - last > maxNs) {
        return true;
      }
      last = at;
    }
    return span.toNs() - last > maxNs;
  }

  /**
   * The times longer than {@code maxNs} in which it is unknown whether {@code node} committed
   * writes: every test write timed out, and so did the server sensor. A server that was read-only
   * before and afterwards was a standby in between; one that answers queries but not commits waits
   * for a synchronous standby.
   */
  public static List<Span> hidingCommits(Run run, String node, long maxNs) {
    List<Event.CommitProbe> probes =
        run.evidence().of(Event.CommitProbe.class).filter(p -> p.node().equals(node)).toList();
    List<Span> found = new ArrayList<>();
    int first = 0;
    while (first < probes.size()) {
      int end = first;
      while (is(probes, end, CommitResult.SILENT)) {
        end++;
      }
      boolean isStandby =
          is(probes, first - 1, CommitResult.READ_ONLY) && is(probes, end, CommitResult.READ_ONLY);
      if (end > first && !isStandby) {
        Optional.of(new Span(node, probes.get(first).sentNs(), probes.get(end - 1).atNs()))
            .filter(span -> span.lengthNs() > maxNs && hideServer(run, span, maxNs))
            .ifPresent(found::add);
      }
      first = end + 1;
    }
    return found;
  }

  private static boolean is(List<Event.CommitProbe> probes, int index, CommitResult result) {
    return 0 <= index && index < probes.size() && probes.get(index).result() == result;
  }

  private static boolean wasAffected(Run run, Span span) {
    return run.faults().stream()
        .anyMatch(fault -> fault.askedNs() <= span.toNs() && fault.concerns(span.node()));
  }
}
