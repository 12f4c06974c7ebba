package dev.ordeal.calibration;

import dev.ordeal.checks.Judge;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.checks.WritesOut;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.FaultMark;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Compares outages of known length with the results of the check {@code writes-out}. The run is
 * split into one piece for each outage, since the check reports only the longest one.
 */
public record Calibration(List<Row> rows) {
  /** The allowed difference between a measured and a planted outage. */
  public static final Duration TOLERANCE = Duration.ofMillis(15);

  private static final long BEFORE_NS = 1_000_000_000;
  private static final Duration ANY = Duration.ofMinutes(1);
  private static final String FIGURE = "writes out";

  /**
   * One outage.
   *
   * @param outcome PASS unless the check was inconclusive or could not measure
   */
  public record Row(Duration planted, Duration measured, Outcome outcome) {
    public Duration error() {
      return measured.minus(planted);
    }

    boolean isGood() {
      return outcome == Outcome.PASS && error().abs().compareTo(TOLERANCE) <= 0;
    }
  }

  public Calibration {
    rows = List.copyOf(rows);
  }

  /**
   * @param planted the actual lengths in the order of the outages
   * @throws IllegalArgumentException if the evidence has another number of outages
   */
  static Calibration of(Evidence evidence, List<Duration> planted) {
    List<Event.FaultMarked> requested =
        evidence
            .of(Event.FaultMarked.class)
            .filter(mark -> mark.mark() == FaultMark.ASKED)
            .toList();
    if (requested.size() != planted.size()) {
      throw new IllegalArgumentException(
          "requested " + requested.size() + " outages, but recorded " + planted.size());
    }
    List<Row> rows = new ArrayList<>();
    for (int i = 0; i < requested.size(); i++) {
      long from = requested.get(i).atNs() - BEFORE_NS;
      long to = i + 1 < requested.size() ? requested.get(i + 1).atNs() - BEFORE_NS : Long.MAX_VALUE;
      rows.add(row(piece(evidence, from, to), planted.get(i)));
    }
    return new Calibration(rows);
  }

  /** The events of a period, with an added end of run unless it is the last one. */
  private static Evidence piece(Evidence evidence, long fromNs, long toNs) {
    List<Event> events = new ArrayList<>();
    for (Event event : evidence.events()) {
      if (fromNs <= event.atNs() && event.atNs() < toNs) {
        events.add(event);
      }
    }
    if (toNs != Long.MAX_VALUE) {
      events.add(new Event.RunEnded(toNs, true, ""));
    }
    return new Evidence(evidence.run(), events);
  }

  private static Row row(Evidence piece, Duration planted) {
    Verdict verdict = Judge.judge(new WritesOut(ANY), piece);
    long measured =
        verdict.figures().stream()
            .filter(figure -> figure.name().equals(FIGURE))
            .mapToLong(figure -> Math.round(figure.value() * 1e9))
            .findFirst()
            .orElse(0);
    return new Row(planted, Duration.ofNanos(measured), verdict.outcome());
  }

  /** The error with the largest absolute value. */
  public Duration worst() {
    return rows.stream()
        .map(Row::error)
        .max(Comparator.comparing(Duration::abs))
        .orElse(Duration.ZERO);
  }

  /** Whether every outage was measured within the tolerance; false if there was none. */
  public boolean isGood() {
    return !rows.isEmpty() && rows.stream().allMatch(Row::isGood);
  }
}
