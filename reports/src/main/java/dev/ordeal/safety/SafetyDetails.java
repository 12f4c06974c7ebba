package dev.ordeal.safety;

import dev.ordeal.analysis.CoverageNotes;
import dev.ordeal.analysis.Outage;
import dev.ordeal.analysis.Overload;
import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.WriteSpan;
import dev.ordeal.analysis.WritersAtOnce;
import dev.ordeal.checks.AcknowledgedWritesLost;
import dev.ordeal.checks.ApplicationWrites;
import dev.ordeal.checks.Check;
import dev.ordeal.checks.Judge;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.checks.WritesOut;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.SafetyFact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The safety facts of a run beyond the two verdicts of {@link Safety}.
 *
 * @param outage the longest time without writes, in seconds; if inconclusive, a lower limit or no
 *     value
 * @param applicationLoss the verdict of {@code application-writes-lost: { exactly: 0 }}; empty
 *     without an application
 * @param splitSeconds how long several nodes certainly accepted writes at once
 * @param notObserved the reason for each fact that the run cannot establish
 * @param notTested the parts of a real system that the run left out
 * @param overload empty if the machine showed none
 */
public record SafetyDetails(
    Found outage,
    Optional<Found> applicationLoss,
    double splitSeconds,
    SortedMap<SafetyFact, String> notObserved,
    List<String> notTested,
    Optional<Overload> overload) {

  private static final Check ANY_OUTAGE = new WritesOut(Duration.ofDays(365));

  public SafetyDetails {
    notObserved = new TreeMap<>(notObserved);
    notTested = List.copyOf(notTested);
  }

  /**
   * @param lost the verdict on the writes of Ordeal's clients
   */
  static SafetyDetails of(Run run, Verdict lost, Verdict leaders) {
    Evidence evidence = run.evidence();
    Optional<Verdict> application =
        evidence
            .of(Event.ApplicationCall.class)
            .findAny()
            .map(_ -> Judge.judge(new ApplicationWrites(ApplicationWrites.Kind.LOST, 0, 0), run));
    Run measured = withStartOfMeasurement(run);
    Verdict outage = Judge.judge(ANY_OUTAGE, measured);

    SortedMap<SafetyFact, String> reasons = new TreeMap<>();
    for (SafetyFact fact : SafetyFact.values()) {
      CoverageNotes.obstacles(fact, evidence)
          .forEach(reason -> reasons.merge(fact, reason, (one, next) -> one + "; " + next));
    }
    Found time =
        reasons.containsKey(SafetyFact.TIME_WITHOUT_WRITES) ? Found.UNKNOWN : Found.of(outage);
    if (run.operations().stream().anyMatch(each -> WriteSpan.isWrite(each.kind()))) {
      addGap(SafetyFact.TIME_WITHOUT_WRITES, outage, reasons);
      addGap(
          SafetyFact.LOST_WRITES,
          unbounded(lost, new AcknowledgedWritesLost(0, Long.MAX_VALUE), run),
          reasons);
    } else {
      String reason = "Ordeal's clients did not write";
      reasons.putIfAbsent(
          SafetyFact.TIME_WITHOUT_WRITES, reason + "; add `writes: 20/s` to the workload");
      if (application.isEmpty()) {
        reasons.putIfAbsent(SafetyFact.LOST_WRITES, reason);
      }
    }
    application
        .map(verdict ->
            unbounded(
                verdict,
                new ApplicationWrites(ApplicationWrites.Kind.LOST, 0, Long.MAX_VALUE),
                run))
        .ifPresent(verdict -> addGap(SafetyFact.LOST_WRITES, verdict, reasons));
    addGap(SafetyFact.TWO_PRIMARIES, leaders, reasons);

    List<String> notTested = new ArrayList<>(CoverageNotes.untestedParts(evidence));
    notTested.add(
        evidence.run().world().equals("existing")
            ? "other clients, and their drivers and timeouts"
            : evidence.run().world().equals("simulated")
                ? "real servers, disks and networks"
                : evidence.run().versions().containsKey(CoverageNotes.STORAGE)
                    ? "torn pages, separate disks and real networks"
                    : "real disks and networks");
    return new SafetyDetails(
        time,
        application.map(Found::of),
        WritersAtOnce.lengthNs(run) / 1e9,
        reasons,
        notTested,
        Overload.of(run));
  }

  /** Where the time without writes lies in the run; empty if no write was scheduled. */
  public static Optional<Outage> outageOf(Run run) {
    return Outage.longest(withStartOfMeasurement(run));
  }

  /**
   * Outages count from the first fault. The start of the steps stands in if there is none, or if
   * the longest outage began before it.
   */
  private static Run withStartOfMeasurement(Run run) {
    return run.faults().isEmpty() || Outage.beforeFirstFault(run).isPresent()
        ? run.fromFirstStep()
        : run;
  }

  private static void addGap(SafetyFact fact, Verdict verdict, Map<SafetyFact, String> reasons) {
    if (verdict.outcome() == Outcome.INCONCLUSIVE) {
      String first = verdict.words().replaceFirst("(?s)\\.( .*)?$", "");
      reasons.putIfAbsent(fact, Character.toLowerCase(first.charAt(0)) + first.substring(1));
    } else if (Found.of(verdict).isLowerBound()) {
      reasons.putIfAbsent(fact, "the evidence has gaps");
    }
  }

  /** A broken verdict does not say why its figure is a lower bound; one without a bound does. */
  private static Verdict unbounded(Verdict verdict, Check anyNumber, Run run) {
    return verdict.outcome() == Outcome.FAIL && Found.of(verdict).isLowerBound()
        ? Judge.judge(anyNumber, run)
        : verdict;
  }

  /** The same with what happened in another attempt of the trial. */
  SafetyDetails withViolationsOf(SafetyDetails other) {
    Optional<Found> loss =
        other
            .applicationLoss
            .filter(found -> found.outcome() == Outcome.FAIL)
            .map(found -> applicationLoss.orElse(found).withViolationOf(found))
            .or(() -> applicationLoss);
    return new SafetyDetails(
        outage, loss, Math.max(splitSeconds, other.splitSeconds), notObserved, notTested, overload);
  }
}
