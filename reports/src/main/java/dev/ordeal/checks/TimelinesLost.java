package dev.ordeal.checks;

import dev.ordeal.analysis.FinalLeaderRows;
import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.Span;
import dev.ordeal.analysis.Timeouts;
import dev.ordeal.analysis.WriteSpan;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.OperationKind;
import dev.ordeal.evidence.Sensor;
import dev.ordeal.evidence.Views;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * Holds if at most {@code atMost} timelines are missing from the history of later ones. A timeline
 * is missing if 10 or more appends were acknowledged on it, none of them is present at the end, and
 * the next node that acknowledged writes was never observed on it: an outdated node became leader
 * with old data. That is worse than the last transactions that asynchronous replication may lose.
 *
 * <p>Timelines on which writes were acknowledged for less than {@code lasting} do not count: until
 * a leader has written {@code history}, nodes that it cannot reach do not know of its timeline, and
 * a leader without access to the store continues until its lease expires (at most the ttl after the
 * last renewal).
 *
 * <p>The rows are those of the last holder of the leader key after all faults were healed.
 *
 * <p>Inconclusive if no node held the key at the end, if the final rows of a writer are missing, if
 * the timeline of an acknowledged append is unknown, if fewer than 100 appends were acknowledged,
 * if a server was never sampled, or if that next node was not observed while the timeline lasted.
 */
public record TimelinesLost(long atMost, Duration lasting) implements Check {
  public TimelinesLost {
    PromiseBounds.atLeast("timelines-lost", atMost, 0);
    PromiseBounds.notNegative("timelines-lost", lasting);
  }

  private static final long LEAST_APPENDS = 100;
  private static final int LEAST_APPENDS_OF_A_TIMELINE = 10;

  @Override
  public String bound() {
    return "at most "
        + atMost
        + (lasting.isZero() ? "" : " of " + DurationText.of(lasting) + " or longer");
  }

  @Override
  public Verdict judge(Run run) {
    var findings = new Findings(this, run);
    List<Event.ClientOperation> acknowledged =
        Views.filter(
            run.operations(),
            o -> o.kind() == OperationKind.APPEND && o.outcome() == ClientOutcome.OK);
    findings.needAtLeast(LEAST_APPENDS, acknowledged.size(), "writes were acknowledged");
    Optional<FinalLeaderRows> end = FinalLeaderRows.of(run);
    if (end.isEmpty()) {
      findings.gap("No node held the leader key at the end of the run");
      return findings.verdict("");
    }
    FinalLeaderRows held = end.get();
    List<Event.ClientOperation> known =
        Views.filter(acknowledged, append -> append.timeline().isPresent() && held.knows(append));
    SortedMap<Integer, List<Event.ClientOperation>> byTimeline =
        Views.group(known, append -> append.timeline().orElseThrow());
    long unknown = acknowledged.size() - known.size();
    if (unknown > 0) {
      findings.gap(
          "It is unknown whether %d acknowledged writes survived: their timeline was not recorded, or the rows could not be read at the end"
              .formatted(unknown));
    }
    run.evidence().run().nodes().stream()
        .filter(node ->
            run.evidence()
                .of(Event.ServerSample.class)
                .noneMatch(sample -> sample.node().equals(node)))
        .forEach(node -> findings.gap("No answer from %s was recorded".formatted(node)));
    int lost = judge(run, byTimeline, held, findings);
    return findings.verdict(
        "%d of %d timelines are missing on %s".formatted(lost, byTimeline.size(), held.leader()));
  }

  /** The number of lost timelines. */
  private int judge(
      Run run,
      SortedMap<Integer, List<Event.ClientOperation>> byTimeline,
      FinalLeaderRows held,
      Findings findings) {
    List<String> lost = new ArrayList<>();
    byTimeline.forEach((timeline, appends) -> {
      long from = appends.getFirst().atNs();
      long to = appends.getLast().atNs();
      boolean counts =
          appends.size() >= LEAST_APPENDS_OF_A_TIMELINE && to - from >= lasting.toNanos();
      Optional<String> next = nextLeader(timeline, run);
      if (!counts
          || appends.stream().anyMatch(held::has)
          || next.filter(node -> wasOn(timeline, node, run)).isPresent()) {
        return;
      }
      if (next.filter(node -> isUnobserved(run, new Span(node, from, to))).isPresent()) {
        findings.gap(
            "The writes of timeline %d are missing, but whether %s was on that timeline is unknown"
                .formatted(timeline, next.get()));
      } else {
        var nodes =
            new TreeSet<>(appends.stream().flatMap(append -> append.servedBy().stream()).toList());
        String sentence =
            "None of the %d writes that %s acknowledged on timeline %d, %s, is present on %s"
                .formatted(
                    appends.size(),
                    String.join(" and ", nodes),
                    timeline,
                    CheckText.from(from, to),
                    held.leader());
        lost.add(sentence);
        List<String> concerned = new ArrayList<>(nodes);
        concerned.add(held.leader());
        findings.witness(sentence, concerned, from, to);
      }
    });
    findings.harm("timelines lost", lost.size(), "1");
    if (lost.size() > atMost) {
      lost.forEach(findings::violation);
    }
    return lost.size();
  }

  /** The first node that wrote on a later timeline. */
  private static Optional<String> nextLeader(int timeline, Run run) {
    return run.commits().stream()
        .filter(commit -> commit.timeline().filter(later -> later > timeline).isPresent())
        .map(WriteSpan.Commit::node)
        .findFirst();
  }

  private static boolean isUnobserved(Run run, Span span) {
    long most = Findings.MAX_SILENCE_NS;
    return run.silences()
            .of(Sensor.SERVER, span.node(), span.fromNs(), span.toNs(), most)
            .isPresent()
        || Timeouts.hideServer(run, span, most);
  }

  private static boolean wasOn(int timeline, String node, Run run) {
    Optional<Integer> wanted = Optional.of(timeline);
    return run.evidence()
            .of(Event.ServerSample.class)
            .anyMatch(sample -> sample.node().equals(node) && sample.timeline().equals(wanted))
        || run.commits().stream()
            .anyMatch(commit -> commit.node().equals(node) && commit.timeline().equals(wanted));
  }
}
