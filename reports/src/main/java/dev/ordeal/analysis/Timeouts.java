package dev.ordeal.analysis;

import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Reach;
import dev.ordeal.evidence.Views;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the times in which a node's state is unknown because the requests of its sensors timed out.
 * Timeouts of a node under a fault are not among them, nor those of the first five seconds after
 * the healing: a node that is powered off, frozen or booting is silent, and does nothing else
 * either.
 */
public final class Timeouts {
  private static final long BOOT_NS = 5_000_000_000L;

  /**
   * A kubelet's report that takes longer may have been held up, while another server ran unseen.
   */
  private static final long REMOVAL_NS = 15_000_000_000L;

  /** Allows for one unanswered sample. */
  private static final long AGENT_GAP_NS = 2_000_000_000L;

  private Timeouts() {}

  /**
   * Whether the server of {@code node} left its sensor without any answer or refusal for longer
   * than {@code maxNs} within the span, while it was under no fault.
   */
  public static boolean hideServer(Run run, Span span, long maxNs) {
    return betweenFaults(run, span).stream().anyMatch(part -> isSilent(run, part, maxNs));
  }

  private static boolean isSilent(Run run, Span span, long maxNs) {
    List<Long> answers =
        Views.map(
            Views.filter(
                run.serverSamples(span.node(), span.fromNs(), span.toNs()),
                sample -> sample.reach() != Reach.SILENT),
            Event::atNs);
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
   * writes: every test write timed out, and so did the server sensor. A server that answers queries
   * but not commits waits for a synchronous standby.
   */
  public static List<Span> hidingCommits(Run run, String node, long maxNs) {
    List<Event.CommitProbe> probes =
        Views.filter(run.evidence().list(Event.CommitProbe.class), p -> p.node().equals(node));
    List<Span> found = new ArrayList<>();
    int first = 0;
    while (first < probes.size()) {
      int end = first;
      while (is(probes, end, CommitResult.SILENT)) {
        end++;
      }
      if (end > first && !isExplained(run, probes, first, end, maxNs)) {
        var silence = new Span(node, probes.get(first).sentNs(), probes.get(end - 1).atNs());
        betweenFaults(run, silence).stream()
            .filter(part -> isSilent(run, part, maxNs))
            .forEach(found::add);
      }
      first = end + 1;
    }
    return found;
  }

  /**
   * Whether the answers before and after the silent probes from {@code first} to {@code end}
   * exclude a commit.
   */
  private static boolean isExplained(
      Run run, List<Event.CommitProbe> probes, int first, int end, long maxNs) {
    if (first == 0 || end == probes.size()) {
      return false;
    }
    Event.CommitProbe before = probes.get(first - 1);
    var span = new Span(before.node(), before.sentNs(), probes.get(end).atNs());
    // Behind a cut, a server can start and stop unseen.
    boolean isReachable =
        run.faults().stream()
            .noneMatch(fault -> fault.fault().equals("cut") && fault.concerns(span.node()));
    if (is(probes, end, CommitResult.READ_ONLY)) {
      int lastOther = first - 1;
      while (is(probes, lastOther, CommitResult.FAILED)) {
        lastOther--;
      }
      // It was a standby throughout, or was starting as one.
      return before.result() == CommitResult.READ_ONLY
          || (is(probes, lastOther, CommitResult.REFUSED)
              && isReachable
              && span.toNs() - probes.get(lastOther).sentNs() <= BOOT_NS);
    }
    // In the last stage of a shutdown, PostgreSQL leaves new connections unanswered.
    boolean isShutdown = before.result() == CommitResult.FAILED && isStopping(run, span, maxNs);
    // A pod loses its address before its kubelet reports its end.
    boolean isRemoval =
        before.result() == CommitResult.REFUSED
            && isReachable
            && span.lengthNs() <= REMOVAL_NS
            && isBeingDeleted(run, span.node(), span.fromNs());
    return is(probes, end, CommitResult.REFUSED) && (isShutdown || isRemoval);
  }

  /**
   * Whether the agent reported a stop from before the span until its end. A replica can reach the
   * last stage between two samples, so its first report may be up to {@code maxNs} late.
   */
  private static boolean isStopping(Run run, Span span, long maxNs) {
    long knownUntilNs = span.fromNs();
    for (var sample : run.evidence().list(Event.AgentSample.class)) {
      long delayNs = sample.role().equals(Optional.of("replica")) ? maxNs : 0;
      if (sample.node().equals(span.node())
          && sample.state().equals(Optional.of("stopping"))
          && sample.atNs() <= Math.max(knownUntilNs, span.fromNs() + delayNs)) {
        knownUntilNs = Math.max(knownUntilNs, sample.atNs() + AGENT_GAP_NS);
      }
    }
    return span.toNs() <= knownUntilNs;
  }

  private static boolean isBeingDeleted(Run run, String node, long atNs) {
    return run.evidence()
        .of(Event.KubernetesChange.class)
        .filter(change ->
            change.aspect() == Event.KubernetesChange.Aspect.DELETION
                && change.object().equals(node)
                && change.atNs() <= atNs)
        .reduce((_, last) -> last)
        .filter(change -> change.nodes().contains(node))
        .isPresent();
  }

  private static boolean is(List<Event.CommitProbe> probes, int index, CommitResult result) {
    return 0 <= index && index < probes.size() && probes.get(index).result() == result;
  }

  /** The parts of {@code span} that no fault on its node explains, in order. */
  private static List<Span> betweenFaults(Run run, Span span) {
    List<Span> parts = new ArrayList<>();
    long from = span.fromNs();
    for (FaultSpan fault : run.faults()) {
      // On a user's cluster, a server may go on committing behind a cut, and until its eviction.
      boolean mayHide =
          List.of("cut", "cut-api", "drain").contains(fault.fault())
              && run.evidence().run().world().equals("existing");
      if (fault.askedNs() <= span.toNs() && fault.concerns(span.node()) && !mayHide) {
        if (from < fault.askedNs()) {
          parts.add(new Span(span.node(), from, fault.askedNs()));
        }
        from = Math.max(from, fault.healedNs().map(at -> at + BOOT_NS).orElse(Long.MAX_VALUE));
      }
    }
    if (from < span.toNs()) {
      parts.add(new Span(span.node(), from, span.toNs()));
    }
    return parts;
  }
}
