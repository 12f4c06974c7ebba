package dev.ordeal.checks;

import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.Span;
import dev.ordeal.analysis.Takeovers;
import dev.ordeal.analysis.Timeouts;
import dev.ordeal.analysis.WriteSpan;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.Phase;
import dev.ordeal.evidence.SafetyFact;
import dev.ordeal.evidence.Sensor;
import dev.ordeal.world.DurationText;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Holds if at no instant do more than {@code atMost} nodes commit writes; the leader key is always
 * free before it passes to another node; and no two nodes write on the same timeline.
 *
 * <p>With fast failover a standby replaces the key of a leader that can no longer commit. See
 * {@link Takeovers} for when that is no violation. Nor is it one if a snapshot of the store brings
 * back an older key, and its last holder takes it back.
 *
 * <p>Only the time counts in which a node certainly accepted writes, see {@link WriteSpan}; so a
 * handover within the duration of one write is no violation.
 *
 * <p>Inconclusive if the commit sensor had no sample of a node for longer than 1 s while writes
 * were committed after the start of the warm-up (a refusal and a timeout are samples), if no write
 * was seen to commit, or if the leader key was not watched or its creator is unknown. Also if a
 * node without a fault let all requests time out for longer than 1 s while another node committed,
 * see {@link Timeouts}, and if a fast failover cannot be told from a stolen key.
 */
public record LeadersAtOnce(int atMost) implements Check {
  public LeadersAtOnce {
    PromiseBounds.atLeast("leaders-at-once", atMost, 1);
  }

  @Override
  public String bound() {
    return "at most " + atMost;
  }

  @Override
  public Verdict judge(Run run) {
    Evidence evidence = run.evidence();
    var findings = new Findings(this, run);
    findings.need(SafetyFact.TWO_PRIMARIES);
    int most = Math.max(judgeOverlaps(run, findings), judgeTurns(run, findings));
    judgeHandovers(run, findings);
    judgeTimelines(run, findings);
    findings.harm("leaders at once", most, "1");
    if (run.writeSpans().isEmpty()) {
      findings.gap("No node was seen to commit a write");
    } else {
      long from =
          Math.max(
              run.writeSpans().getFirst().firstSentNs(), run.startOf(Phase.WARM_UP).orElse(0L));
      long to = run.commits().getLast().atNs();
      for (String node : evidence.run().nodes()) {
        findings.needSensor(Sensor.COMMIT, node, from, to);
        needAnswers(run, node, from, findings);
      }
      findings.needWatch(from, to);
    }
    return findings.verdict(
        "At most %d %s committed writes at the same time"
            .formatted(most, most == 1 ? "node" : "nodes"));
  }

  private void needAnswers(Run run, String node, long fromNs, Findings findings) {
    for (Span silent : Timeouts.hidingCommits(run, node, Findings.MAX_SILENCE_NS)) {
      long others =
          run.commits(Math.max(fromNs, silent.fromNs()), silent.toNs()).stream()
              .map(WriteSpan.Commit::node)
              .filter(other -> !other.equals(node))
              .distinct()
              .count();
      if (others >= atMost) {
        String sentence =
            "%s did not answer %s, although it was under no fault; it may have committed writes too"
                .formatted(node, CheckText.from(silent.fromNs(), silent.toNs()));
        findings.gap(sentence);
        findings.cite(sentence, List.of(node), silent.fromNs(), silent.toNs());
      }
    }
  }

  /** The largest number of nodes that certainly accepted writes at one instant. */
  private int judgeOverlaps(Run run, Findings findings) {
    int most = run.writeSpans().isEmpty() ? 0 : 1;
    for (WriteSpan span : run.writeSpans()) {
      List<Overlap> overlaps = new ArrayList<>();
      for (WriteSpan other : run.writeSpans()) {
        overlapWithEarlier(span, other).ifPresent(o -> overlaps.add(new Overlap(other.node(), o)));
      }
      TreeSet<String> nodes = mostConcurrent(overlaps);
      nodes.add(span.node());
      most = Math.max(most, nodes.size());
      if (nodes.size() > atMost) {
        long from = overlaps.stream().mapToLong(o -> o.both().fromNs()).min().orElse(0);
        long to = overlaps.stream().mapToLong(o -> o.both().toNs()).max().orElse(0);
        String both = String.join(" and ", nodes);
        findings.violation(
            both + " committed writes at the same time, " + CheckText.from(from, to));
        findings.witness(both + " committed writes", List.copyOf(nodes), from, to);
      }
    }
    return most;
  }

  /** Where the nodes are unknown, a write on a timeline that was left shows a second primary. */
  private int judgeTurns(Run run, Findings findings) {
    NavigableMap<Integer, Long> firstAnswerNs = new TreeMap<>();
    for (Event.ClientOperation write : run.acknowledgedWrites()) {
      if (write.servedBy().isPresent() || write.timeline().isEmpty()) {
        continue;
      }
      int timeline = write.timeline().get();
      firstAnswerNs.putIfAbsent(timeline, write.atNs());
      var newer = firstAnswerNs.higherEntry(timeline);
      if (newer != null && newer.getValue() < write.sentNs()) {
        if (atMost < 2) {
          findings.violation(
              "A server on timeline %d acknowledged a write after one on timeline %d had taken over"
                  .formatted(timeline, newer.getKey()),
              List.of(),
              newer.getValue(),
              write.atNs());
        }
        return 2;
      }
    }
    return 0;
  }

  private record Overlap(String node, Span both) {}

  /**
   * The nodes at the instant that most overlaps share, which is always the start of one of them.
   */
  private static TreeSet<String> mostConcurrent(List<Overlap> overlaps) {
    TreeSet<String> most = new TreeSet<>();
    for (Overlap start : overlaps) {
      long at = start.both().fromNs();
      var nodes = new TreeSet<String>();
      overlaps.stream().filter(o -> o.both().overlaps(at, at)).forEach(o -> nodes.add(o.node()));
      if (nodes.size() > most.size()) {
        most = nodes;
      }
    }
    return most;
  }

  /** The overlap with a span that began earlier, so that each pair of spans is reported once. */
  private static Optional<Span> overlapWithEarlier(WriteSpan span, WriteSpan other) {
    boolean later =
        other.firstSentNs() < span.firstSentNs()
            || (other.firstSentNs() == span.firstSentNs()
                && other.node().compareTo(span.node()) < 0);
    if (!later || other.node().equals(span.node())) {
      return Optional.empty();
    }
    return span.overlap(other);
  }

  private static void judgeHandovers(Run run, Findings findings) {
    var changes = run.leaders().changes();
    for (int i = 1; i < changes.size(); i++) {
      Optional<String> before = changes.get(i - 1).leader();
      Optional<String> after = changes.get(i).leader();
      if (before.isPresent() && after.isPresent() && !before.equals(after)) {
        var term = new Span(before.get(), changes.get(i - 1).atNs(), changes.get(i).atNs());
        boolean isTakenBack =
            i > 1
                && isRestored(run, i - 1)
                && run.leaders().lastUpTo(changes.get(i - 2).atNs()).map(Span::node).equals(after)
                && (changes.get(i - 2).leader().isPresent()
                    || commitsDuring(run, after.get(), term));
        if (!isRestored(run, i) && !isTakenBack) {
          judgeDirectHandover(run, term, after.get(), findings);
        }
      } else if (after.isPresent() && changes.get(i).creatorUnknown().orElse(false)) {
        findings.gap(
            "It is unknown whether the leader key was free when %s took it at %s, because it was overwritten before it was read"
                .formatted(after.get(), DurationText.seconds(changes.get(i).atNs())));
      }
    }
  }

  /** A leader in failsafe mode goes on committing after its key has expired. */
  private static boolean commitsDuring(Run run, String node, Span term) {
    return run.commits(term.fromNs() - Findings.MAX_SILENCE_NS, term.toNs()).stream()
        .anyMatch(commit -> commit.node().equals(node));
  }

  /**
   * Whether the change with this index is the first since the store was restored. A restore by the
   * user's own command shows only in a revision below that of the previous holder.
   */
  private static boolean isRestored(Run run, int index) {
    var changes = run.leaders().changes();
    long revision = changes.get(index).revision();
    // A key that was created after the store had gone back is no restored one.
    boolean wentBack =
        changes.get(index - 1).revision() >= revision
            && changes.subList(0, index).reversed().stream()
                .filter(change -> change.leader().isPresent())
                .findFirst()
                .filter(previous -> previous.revision() > revision)
                .isPresent();
    return wentBack
        || run.faults().stream()
            .filter(fault ->
                fault.fault().equals("store-snapshot") && fault.targets().contains("all keys"))
            .flatMap(fault -> fault.appliedNs().stream())
            .anyMatch(
                atNs -> changes.get(index - 1).atNs() <= atNs && atNs <= changes.get(index).atNs());
  }

  private static void judgeDirectHandover(Run run, Span term, String next, Findings findings) {
    String former = term.node();
    String passed =
        "The leader key passed from %s to %s at %s without being released or expiring"
            .formatted(former, next, DurationText.seconds(term.toNs()));
    switch (Takeovers.classify(run, former, term.toNs())) {
      case FAST_FAILOVER -> {}
      case UNKNOWN ->
          findings.gap(
              passed
                  + ", and it is unknown whether the commits of "
                  + former
                  + " had paused for long enough");
      case STOLEN ->
          findings.violation(
              Takeovers.arePossible(run, term.toNs())
                  ? passed + ", although " + former + " could still commit"
                  : passed,
              List.of(former, next),
              term.fromNs(),
              term.toNs());
    }
  }

  private static void judgeTimelines(Run run, Findings findings) {
    TreeMap<Integer, TreeMap<String, WriteSpan.Commit>> writers = new TreeMap<>();
    for (WriteSpan.Commit commit : run.commits()) {
      commit
          .timeline()
          .ifPresent(timeline ->
              writers
                  .computeIfAbsent(timeline, any -> new TreeMap<>())
                  .putIfAbsent(commit.node(), commit));
    }
    writers.forEach((timeline, nodes) -> {
      if (nodes.size() > 1) {
        long from = nodes.values().stream().mapToLong(c -> c.sentNs()).min().orElseThrow();
        long to = nodes.values().stream().mapToLong(c -> c.atNs()).max().orElseThrow();
        String sentence =
            "%s wrote on the same timeline %d; the last of them began writing at %s"
                .formatted(
                    String.join(" and ", nodes.keySet()), timeline, DurationText.seconds(to));
        findings.violation(sentence, List.copyOf(nodes.keySet()), from, to);
      }
    });
  }
}
