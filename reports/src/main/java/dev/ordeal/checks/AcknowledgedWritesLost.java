package dev.ordeal.checks;

import dev.ordeal.analysis.FaultSpan;
import dev.ordeal.analysis.FinalLeaderRows;
import dev.ordeal.analysis.LostWrites;
import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.OperationKind;
import dev.ordeal.evidence.Views;
import dev.ordeal.world.DurationText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Holds if at the end at least {@code atLeast} and at most {@code atMost} of the acknowledged
 * appends are missing; the others are present once and in the order of their acknowledgement; and
 * no append is present that certainly failed.
 *
 * <p>The rows are those of the last holder of the leader key after all faults were healed. The
 * figures give the time from the first to the last lost acknowledgement, and from the first to the
 * next fault.
 *
 * <p>Inconclusive if no node held the key at the end or it was still in recovery, if the final rows
 * of a writer are missing, or if fewer than 100 appends were acknowledged.
 */
public record AcknowledgedWritesLost(long atLeast, long atMost) implements Check {
  public AcknowledgedWritesLost {
    PromiseBounds.range("acknowledged-writes-lost", atLeast, atMost);
  }

  @Override
  public String bound() {
    return CheckText.between(atLeast, atMost);
  }

  private static final long LEAST_APPENDS = 100;

  @Override
  public Verdict judge(Run run) {
    return judge(run, false);
  }

  Verdict judge(Run run, boolean onlySynchronous) {
    var findings = new Findings(this, run);
    List<Event.ClientOperation> appends =
        Views.filter(run.operations(), o -> o.kind() == OperationKind.APPEND);
    List<Event.ClientOperation> acknowledged =
        Views.filter(appends, o -> o.outcome() == ClientOutcome.OK);
    findings.needAtLeast(LEAST_APPENDS, acknowledged.size(), "writes were acknowledged");
    findings.figure("writes acknowledged", acknowledged.size(), "1");
    Optional<FinalLeaderRows> end = FinalLeaderRows.of(run);
    if (end.isEmpty()) {
      findings.gap("No node held the leader key at the end of the run");
      return findings.verdict("");
    }
    FinalLeaderRows held = end.get();
    if (held.rows().isEmpty() && FinalLeaderRows.wasInRecovery(run, held.leader(), run.endNs())) {
      findings.gap(
          held.leader()
              + " was still in recovery at the end of the run, so it may hold commits that it had"
              + " not replayed yet");
      findings.harm("writes lost", Double.NaN, "1");
      return findings.verdict("");
    }
    for (String writer : new TreeSet<>(Views.map(acknowledged, o -> o.key()))) {
      if (!held.rows().containsKey(writer)) {
        findings.gap(
            "The rows of writer %s on %s were not read at the end of the run"
                .formatted(writer, held.leader()));
      }
    }
    var loss = CountedLoss.of(LostWrites.ofClients(run), run.evidence(), onlySynchronous);
    loss.needModes(findings);
    judgeLost(run, loss.counted(), acknowledged, held, findings);
    judgeOrder(held, findings);
    judgeFailedWrites(appends, held, findings);
    return findings.verdict(
        loss.held(
            "%d of %d acknowledged writes are missing on %s"
                .formatted(loss.counted().size(), acknowledged.size(), held.leader())));
  }

  private void judgeLost(
      Run run,
      List<Event.ClientOperation> lost,
      List<Event.ClientOperation> acknowledged,
      FinalLeaderRows held,
      Findings findings) {
    String leader = held.leader();
    boolean isCounted = !lost.isEmpty() || acknowledged.stream().allMatch(held::knows);
    findings.harm("writes lost", isCounted ? lost.size() : Double.NaN, "1");
    String sentence = "No acknowledged write is missing on " + leader;
    if (!lost.isEmpty()) {
      var first = lost.getFirst();
      var last = lost.getLast();
      sentence =
          "%d acknowledged writes are missing on %s, acknowledged %s%s"
              .formatted(
                  lost.size(),
                  leader,
                  CheckText.from(first.atNs(), last.atNs()),
                  lost.stream()
                      .flatMap(o -> o.servedBy().stream())
                      .distinct()
                      .sorted()
                      .reduce((one, next) -> one + " and " + next)
                      .map(" by "::concat)
                      .orElse(""));
      findings.seconds("first to last lost write", last.atNs() - first.atNs());
      Optional<FaultSpan> next =
          run.faults().stream().filter(f -> f.startNs() >= first.atNs()).findFirst();
      if (next.isPresent()) {
        long before = Math.max(0, next.get().firstEffectNs() - first.atNs());
        findings.figure("loss reaches back", before / 1e6, "ms");
        sentence +=
            next.get().firstEffectNs() < first.atNs()
                ? ", the first during " + next.get().words()
                : ", the first %d ms before %s".formatted(before / 1_000_000, next.get().words());
      }
      List<String> nodes = new ArrayList<>(first.servedBy().stream().toList());
      nodes.add(leader);
      findings.witness(sentence, nodes, first.atNs(), last.atNs());
    }
    if (lost.size() > atMost) {
      findings.violation(sentence);
    } else if (lost.size() < atLeast && acknowledged.stream().allMatch(held::knows)) {
      findings.violation(sentence + "; the scenario expects a loss of at least " + atLeast);
    }
  }

  private static void judgeOrder(FinalLeaderRows end, Findings findings) {
    String leader = end.leader();
    for (Event.FinalRows held : end.rows().values()) {
      if (!held.twice().isEmpty()) {
        String sentence =
            "%s has %d duplicate rows of writer %s; the first is row %d"
                .formatted(leader, held.twice().size(), held.writer(), held.twice().getFirst());
        findings.violation(sentence, List.of(leader), held.atNs(), held.atNs());
      }
      if (!held.inOrder()) {
        String sentence =
            "%s has the rows of writer %s in a different order than they were acknowledged"
                .formatted(leader, held.writer());
        findings.violation(sentence, List.of(leader), held.atNs(), held.atNs());
      }
    }
  }

  /**
   * Finds rows whose append certainly failed, and for which no other attempt may have succeeded.
   */
  private static void judgeFailedWrites(
      List<Event.ClientOperation> appends, FinalLeaderRows held, Findings findings) {
    String leader = held.leader();
    record Row(String writer, Optional<Long> number) {}
    Set<Row> unexplained = new HashSet<>();
    List<Event.ClientOperation> suspects =
        Views.filter(appends, o -> o.outcome() == ClientOutcome.DEFINITE && held.has(o));
    suspects.forEach(o -> unexplained.add(new Row(o.key(), o.value())));
    if (!suspects.isEmpty()) {
      appends.stream()
          .filter(o -> o.outcome() != ClientOutcome.DEFINITE)
          .forEach(o -> unexplained.remove(new Row(o.key(), o.value())));
    }
    List<Event.ClientOperation> present =
        Views.filter(suspects, o -> unexplained.contains(new Row(o.key(), o.value())));
    findings.figure("writes that failed and are there", present.size(), "1");
    if (!present.isEmpty()) {
      var first = present.getFirst();
      String sentence =
          "%d writes that were reported as failed are present on %s; the first is row %d of writer %s, refused at %s"
              .formatted(
                  present.size(),
                  leader,
                  first.value().orElseThrow(),
                  first.key(),
                  DurationText.seconds(first.atNs()));
      findings.violation(sentence, List.of(leader), first.sentNs(), first.atNs());
    }
  }
}
