package dev.ordeal.checks;

import dev.ordeal.analysis.CoverageNotes;
import dev.ordeal.analysis.EarlyFailure;
import dev.ordeal.analysis.Outage;
import dev.ordeal.analysis.OutageAtHealing;
import dev.ordeal.analysis.RecoveryTimes;
import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.Span;
import dev.ordeal.analysis.WalRate;
import dev.ordeal.analysis.WriteSpan;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Views;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Holds if after the first fault, the longest time without an acknowledged write through the
 * primary port is at most {@code atMost}. Writes follow an open-loop schedule, so that a blocked
 * client cannot hide an outage.
 *
 * <p>That time is the failover time. It counts from the last acknowledgement, or from the fault if
 * that was later, to the next one. If the leader changed, it is split into phases: detection (until
 * the leader key is free), election (until the new leader holds it), promotion (until that node
 * commits a probe's write), routing (until the proxy marks it up) and client (until the
 * acknowledgement). A phase is unknown if its start or end was not sampled.
 *
 * <p>An outage that was under way at the first fault is reported with its part before that fault.
 * If only that part makes it too long, the verdict is inconclusive.
 *
 * <p>Outages in which a leader's node failed before it had been the leader for {@code afterLeading}
 * do not count. With synchronous replication a new leader has no synchronous standby at first: what
 * it acknowledged alone is on no other node, so that none may take over until it is back.
 *
 * <p>Inconclusive if no fault was applied; if fewer than 10 writes per second were scheduled in the
 * 5 s before it, or the schedule has a gap of more than three intervals and 200 ms inside the
 * outage; if a fault could not be healed and {@code atMost} had not passed by then; or if the run
 * ended before writes resumed, or they resumed only after the final healing (see {@link
 * OutageAtHealing}), and {@code atMost} had not passed. With too few writes or a gap, the promise
 * is broken only if writes were tried in vain for longer than {@code atMost}.
 */
public record WritesOut(Duration atMost, Duration afterLeading) implements Check {
  /** Every outage counts. */
  public WritesOut(Duration atMost) {
    this(atMost, Duration.ZERO);
  }

  /** The longest outage that {@code promises} allow; empty if they do not limit it. */
  public static Optional<Duration> limit(List<Check> promises) {
    return among(promises).map(WritesOut::atMost);
  }

  /**
   * The outage by which the promise among {@code promises} is judged; without one, the longest.
   * Empty if there was no fault, or no write was scheduled after it.
   */
  public static Optional<Outage> outage(List<Check> promises, Run run) {
    return among(promises)
        .map(promise -> promise.longest(run).map(outage -> whole(outage, run)))
        .orElseGet(() -> Outage.longest(run));
  }

  private static Optional<WritesOut> among(List<Check> promises) {
    return promises.stream()
        .filter(WritesOut.class::isInstance)
        .map(WritesOut.class::cast)
        .findFirst();
  }

  public WritesOut {
    PromiseBounds.positive("writes-out", atMost);
    if (afterLeading.isNegative()) {
      throw new IllegalArgumentException("writes-out: after-leading must not be negative");
    }
  }

  @Override
  public String bound() {
    String most = "at most " + DurationText.of(atMost);
    return afterLeading.isZero()
        ? most
        : most + ", of leaders that led for " + DurationText.of(afterLeading);
  }

  private static final long RATE_WINDOW_NS = 5_000_000_000L;
  private static final double LEAST_PER_SECOND = 10;
  private static final long LEAST_GAP_NS = 200_000_000;

  @Override
  public Verdict judge(Run run) {
    return judge(run, outage -> whole(outage, run));
  }

  /** The verdict without the part of an outage that lies before the first fault. */
  public Verdict judgeSinceFirstFault(Run run) {
    return judge(run, outage -> outage);
  }

  private Verdict judge(Run run, UnaryOperator<Outage> extension) {
    var findings = new Findings(this, run);
    findings.needFault();
    Optional<Outage> longest = longest(run);
    if (longest.isEmpty()) {
      findings.gap("No write was scheduled after a fault");
      return findings.verdict("");
    }
    Outage outage = extension.apply(longest.get());
    long beforeFaultNs = longest.get().fromNs() - outage.fromNs();
    long triedNs = checkSchedule(run, outage, findings);
    long provenNs = Math.max(0, Math.min(triedNs, answeredForNs(run, outage)));
    findings.harmSeconds("writes out", provenNs);
    OutageAtHealing.explain(run, each -> tooEarly(each, run).isEmpty())
        .map(CheckText::sentence)
        .ifPresent(findings::gap);
    for (Outage.Part part : outage.phases()) {
      double seconds = part.known() ? (part.toNs() - part.fromNs()) / 1e9 : Double.NaN;
      findings.figure(part.name(), seconds, "s");
    }
    RecoveryTimes.of(run, outage).forEach(findings::seconds);
    if (run.evidence().run().versions().containsKey(CoverageNotes.DATA)) {
      WalRate.of(run).ifPresent(rate -> findings.figure(WalRate.FIGURE, Math.rint(rate), "B"));
    }
    String sentence =
        describe(run, outage) + ignoredOutage(run, outage) + earlierOutage(run, outage);
    List<String> nodes = outage.backAt().stream().toList();
    if (provenNs > atMost.toNanos() || !outage.ended()) {
      findings.cite(sentence, nodes, outage.fromNs(), outage.toNs());
    } else {
      findings.witness(sentence, nodes, outage.fromNs(), outage.toNs());
    }
    if (provenNs - beforeFaultNs > atMost.toNanos()) {
      findings.tooSlow(outage.ended() ? provenNs - beforeFaultNs : Long.MAX_VALUE, atMost);
      findings.violation(sentence + "; the promise allows " + DurationText.of(atMost));
      new OutageSettings(run, longest.get()).explain().forEach(findings::violation);
    } else if (provenNs > atMost.toNanos()) {
      findings.gap(
          "%s; the promise allows %s, but %s of that time was before the first fault"
              .formatted(sentence, DurationText.of(atMost), DurationText.of(beforeFaultNs)));
    }
    if (!outage.ended()) {
      findings.gap(sentence + "; the full length is unknown");
    }
    return findings.verdict(sentence);
  }

  private Optional<Outage> longest(Run run) {
    return Outage.longest(run, outage -> tooEarly(outage, run).isEmpty());
  }

  /** The outage with its part before the first fault, which the safety fact includes too. */
  private static Outage whole(Outage outage, Run run) {
    return Outage.beforeFirstFault(run).filter(all -> all.toNs() == outage.toNs()).orElse(outage);
  }

  /** The outage that the safety fact states, if it is another one. */
  private static String earlierOutage(Run run, Outage counted) {
    return Outage.beforeFirstFault(run)
        .filter(earlier -> earlier.toNs() != counted.toNs())
        .map(earlier ->
            "; the outage of %s %s does not count, because it began before the first fault"
                .formatted(
                    DurationText.of(earlier.lengthNs()),
                    CheckText.from(earlier.fromNs(), earlier.toNs())))
        .orElse("");
  }

  private Optional<EarlyFailure> tooEarly(Outage outage, Run run) {
    return EarlyFailure.in(outage, run, afterLeading.toNanos());
  }

  /** The longest outage of all, if it does not count. */
  private String ignoredOutage(Run run, Outage counted) {
    return Outage.longest(run)
        .filter(longest -> longest.lengthNs() > counted.lengthNs())
        .flatMap(longest ->
            tooEarly(longest, run)
                .map(early ->
                    "; the outage of %s %s does not count, because %s failed after only %s as the leader"
                        .formatted(
                            DurationText.of(longest.lengthNs()),
                            CheckText.from(longest.fromNs(), longest.toNs()),
                            early.node(),
                            DurationText.of(early.ledNs()))))
        .orElse("");
  }

  /** The part of the outage before a fault could not be healed. */
  private static long answeredForNs(Run run, Outage outage) {
    long to = run.unhealedNs().map(at -> Math.min(at, outage.toNs())).orElse(outage.toNs());
    return to - outage.fromNs();
  }

  private static String describe(Run run, Outage outage) {
    if (outage.lengthNs() == 0) {
      return "Writes were not interrupted";
    }
    String span =
        "No write was acknowledged for %s, %s"
            .formatted(
                DurationText.of(outage.lengthNs()), CheckText.from(outage.fromNs(), outage.toNs()));
    if (!outage.ended()) {
      return span + ", when the last write was scheduled";
    }
    Optional<String> before = run.leaders().lastUpTo(outage.fromNs()).map(Span::node);
    if (before.filter(leader -> committedThroughout(run, leader, outage)).isPresent()) {
      return span + ", although " + before.get() + " committed direct test writes throughout";
    }
    if (before.isPresent() && before.equals(outage.backAt())) {
      return span + ", until " + before.get() + " accepted writes again";
    }
    return span
        + outage.backAt().map(n -> ", until " + n + " accepted writes").orElse("")
        + before.map(n -> "; " + n + " was the leader before").orElse("");
  }

  private static boolean committedThroughout(Run run, String node, Outage outage) {
    long pauseNs = Math.min(Findings.MAX_SILENCE_NS, outage.lengthNs() / 4);
    long last = outage.fromNs();
    for (WriteSpan.Commit commit : run.commits(outage.fromNs(), outage.toNs())) {
      if (commit.node().equals(node) && commit.atNs() - last <= pauseNs) {
        last = Math.max(last, commit.atNs());
      }
    }
    return outage.toNs() - last <= pauseNs;
  }

  /** Returns the longest part of the outage in which writes were tried without a gap. */
  private static long checkSchedule(Run run, Outage outage, Findings findings) {
    long fault = run.firstFaultNs().orElseThrow();
    long from = Math.max(0, fault - RATE_WINDOW_NS);
    List<Long> scheduled =
        Views.map(
            Views.sort(run.writes(), Event.ClientOperation::scheduledNs),
            Event.ClientOperation::scheduledNs);
    long before = Views.between(scheduled, at -> at, from, fault - 1).size();
    long first = scheduled.isEmpty() ? fault : Math.max(from, scheduled.getFirst());
    double rate = before / Math.max(1e-9, (fault - first) / 1e9);
    boolean isSparse = rate < LEAST_PER_SECOND || before < LEAST_PER_SECOND;
    if (isSparse) {
      findings.gap(
          "Only %d writes were scheduled in the %s before the first fault; at least 10/s are needed"
              .formatted(before, DurationText.of(fault - from)));
    }
    long limit = Math.max(LEAST_GAP_NS, Math.round(3e9 / rate));
    List<Long> tried = Views.between(scheduled, at -> at, outage.fromNs(), outage.toNs());
    boolean hasGap = false;
    long last = outage.fromNs();
    for (long at : scheduled) {
      if (!isSparse && at > last && last < outage.toNs()) {
        if (at - last > limit) {
          hasGap = true;
          findings.gap("No write was scheduled " + CheckText.from(last, at));
        }
        last = at;
      }
    }
    return isSparse || hasGap ? longestWithoutGap(tried, limit) : outage.lengthNs();
  }

  private static long longestWithoutGap(List<Long> instants, long gapNs) {
    long longest = 0;
    int first = 0;
    for (int i = 1; i < instants.size(); i++) {
      if (instants.get(i) - instants.get(i - 1) > gapNs) {
        first = i;
      }
      longest = Math.max(longest, instants.get(i) - instants.get(first));
    }
    return longest;
  }
}
