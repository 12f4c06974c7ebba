package dev.ordeal.checks;

import dev.ordeal.analysis.CoverageNotes;
import dev.ordeal.analysis.FaultSpan;
import dev.ordeal.analysis.OutageAtHealing;
import dev.ordeal.analysis.Overload;
import dev.ordeal.analysis.PriorFailover;
import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.WritePause;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Phase;
import dev.ordeal.evidence.SafetyFact;
import dev.ordeal.evidence.Sensor;
import dev.ordeal.evidence.Views;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Collects what a check finds: violations, gaps in the evidence, witnesses and figures. A violation
 * gives FAIL, otherwise a gap gives INCONCLUSIVE, otherwise the verdict is PASS. An aborted run and
 * a fault that could not be applied are gaps for every check.
 */
final class Findings {
  /** The longest gap between samples of a sensor that leaves a check conclusive. */
  static final long MAX_SILENCE_NS = 1_000_000_000;

  /** Two intervals of the lowest rate of writes by which pauses are measured. */
  private static final long MAX_SCHEDULE_GAP_NS = 200_000_000;

  /** One such interval, with room for rounding. */
  private static final long MAX_MEAN_INTERVAL_NS = 105_000_000;

  private static final long MAX_ALERT_SILENCE_NS = 3_000_000_000L;

  private final Check check;
  private final Run run;

  /** So many of the gaps are refused operations, which hide nothing from the sensors. */
  private final long refusals;

  private final List<String> violations = new ArrayList<>();
  private final List<String> gaps = new ArrayList<>();
  private final Map<Silence, List<String>> silent = new LinkedHashMap<>();
  private final List<Witness> witnesses = new ArrayList<>();
  private final List<Witness> withinBounds = new ArrayList<>();
  private final List<Figure> figures = new ArrayList<>();
  private final Set<String> harms = new HashSet<>();
  private final List<Boolean> excusedByOverload = new ArrayList<>();

  /** A period without samples; all targets with the same period share a sentence. */
  private record Silence(Sensor sensor, long fromNs, long toNs) {}

  Findings(Check check, Run run) {
    this.check = check;
    this.run = run;
    run.ended()
        .ifPresentOrElse(
            ended -> {
              if (!ended.completed()) {
                gap(
                    "The run was aborted at "
                        + DurationText.seconds(ended.atNs())
                        + ": "
                        + ended.reason());
              }
            },
            () ->
                gap(
                    "The run did not finish; its evidence stops at "
                        + DurationText.seconds(run.endNs())));
    refusals = run.faults().stream().filter(FaultSpan::wasRefused).count();
    for (FaultSpan fault : run.faults()) {
      fault
          .failure()
          .ifPresent(why ->
              gap(
                  "%s at %s failed: %s"
                      .formatted(fault.words(), DurationText.seconds(fault.askedNs()), why)));
    }
  }

  void violation(String sentence) {
    violations.add(sentence);
  }

  /** A violation that is also its own witness. */
  void violation(String sentence, List<String> nodes, long fromNs, long toNs) {
    violation(sentence);
    cite(sentence, nodes, fromNs, toNs);
  }

  /**
   * Says that the violations are a time of {@code measuredNs}, which a shortage of CPUs may
   * explain.
   */
  void tooSlow(long measuredNs, Duration bound) {
    excusedByOverload.add(
        Overload.of(run).filter(overload -> overload.mayExplain(measuredNs, bound)).isPresent());
  }

  void gap(String reason) {
    gaps.add(reason);
  }

  /** An observation that was measured, whether or not it breaks the promise. */
  void witness(String sentence, List<String> nodes, long fromNs, long toNs) {
    witnesses.add(new Witness(sentence, nodes, fromNs, toNs, false));
  }

  /**
   * An observation that keeps its part of the promise. A broken verdict omits it, since its
   * witnesses are shown as the violations.
   */
  void withinBound(String sentence, List<String> nodes, long fromNs, long toNs) {
    withinBounds.add(new Witness(sentence, nodes, fromNs, toNs, false));
  }

  /** The observation behind a violation or a gap. */
  void cite(String sentence, List<String> nodes, long fromNs, long toNs) {
    witnesses.add(new Witness(sentence, nodes, fromNs, toNs));
  }

  void figure(String name, double value, String unit) {
    figures.add(new Figure(name, value, unit));
  }

  /** A figure that more evidence could only raise, so that any gap makes it a lower bound. */
  void harm(String name, double value, String unit) {
    harms.add(name);
    figure(name, value, unit);
  }

  void harmSeconds(String name, long nanos) {
    harm(name, nanos / 1e9, "s");
  }

  /** Notes why the run cannot show the fact, if it says so. */
  void need(SafetyFact fact) {
    CoverageNotes.obstacles(fact, run.evidence())
        .forEach(reason -> gap("This cannot be observed: " + reason));
  }

  void seconds(String name, long nanos) {
    figure(name, nanos / 1e9, "s");
  }

  /**
   * Notes a gap if the leader key was not watched from {@code fromNs} to {@code toNs}, or never
   * held.
   */
  void needWatch(long fromNs, long toNs) {
    run.silences()
        .ofTheWatch(fromNs, toNs)
        .ifPresent(off ->
            gap("The leader key was not watched " + CheckText.from(off.fromNs(), off.toNs())));
    if (run.leaders().spans().isEmpty()) {
      gap("No node was seen to hold the leader key");
    }
  }

  /**
   * Notes a gap if {@code sensor} had no sample of {@code target} for longer than {@link
   * #MAX_SILENCE_NS} between {@code fromNs} and {@code toNs}.
   */
  void needSensor(Sensor sensor, String target, long fromNs, long toNs) {
    run.silences()
        .of(sensor, target, fromNs, toNs, MAX_SILENCE_NS)
        .ifPresent(span ->
            silent
                .computeIfAbsent(
                    new Silence(sensor, span.fromNs(), span.toNs()), any -> new ArrayList<>())
                .add(target));
  }

  /** Missing samples matter only if there is no violation. */
  private void addSilencesAsGaps() {
    silent.forEach((silence, targets) -> {
      String sentence =
          "No %s %s was recorded"
              .formatted(
                  switch (silence.sensor()) {
                    case COMMIT -> "test write on";
                    case AGENT -> "answer from the agent of";
                    case SERVER, STORE, PROXY, LEADER_KEY, ADDRESS -> "answer from";
                  },
                  CheckText.either(targets));
      gap(sentence + " " + CheckText.from(silence.fromNs(), silence.toNs()));
      cite(sentence, targets, silence.fromNs(), silence.toNs());
    });
  }

  /**
   * Notes a gap unless the alerts were read regularly from {@code fromNs} to {@code toNs}; returns
   * whether they were.
   */
  boolean needAlerts(long fromNs, long toNs) {
    long lastNs = fromNs;
    Optional<String> error = Optional.empty();
    List<Event.AlertsRead> reads = run.evidence().list(Event.AlertsRead.class);
    long nextNs = Long.MAX_VALUE;
    for (Event.AlertsRead read : reads) {
      error = read.error().isPresent() ? read.error() : error;
      if (read.error().isEmpty() && read.atNs() > lastNs) {
        if (read.atNs() - lastNs > MAX_ALERT_SILENCE_NS || read.atNs() >= toNs) {
          nextNs = read.atNs();
          break;
        }
        lastNs = read.atNs();
      }
    }
    boolean wereRead =
        nextNs != Long.MAX_VALUE && Math.min(nextNs, toNs) - lastNs <= MAX_ALERT_SILENCE_NS;
    if (!wereRead) {
      gap(
          reads.isEmpty()
              ? "The alerts are read only if the scenario has `alerts`"
              : "The alerts were not read "
                  + CheckText.from(lastNs, Math.min(nextNs, toNs))
                  + error.map(": "::concat).orElse(""));
    }
    return wereRead;
  }

  void needAtLeast(long floor, long found, String what) {
    if (found < floor) {
      gap("Only %d %s; at least %d are needed for a verdict".formatted(found, what, floor));
    }
  }

  /** Notes a gap unless one of the inspections was made after the environment had settled. */
  void needFinal(List<? extends Event> inspections) {
    if (!inspections.isEmpty()
        && inspections.stream().allMatch(each -> each.atNs() < run.settledNs())) {
      gap(
          "The inspection was not repeated after the steps, because the environment did not"
              + " settle");
    }
  }

  /** Notes a gap if no fault was applied, or a failover had begun before it. */
  void needFault() {
    if (run.faults().stream().noneMatch(fault -> fault.appliedNs().isPresent())) {
      gap("No fault was applied");
    }
    PriorFailover.of(run).map(PriorFailover::words).ifPresent(this::gap);
  }

  /**
   * Notes a gap unless writes were scheduled often enough to measure pauses by, and resumed by
   * themselves.
   *
   * @return their pauses, except those after a fault could not be healed
   */
  List<WritePause> needWrites() {
    needFault();
    List<WritePause> pauses = WritePause.of(run);
    long lastNs = run.startOf(Phase.FAULTS).orElse(0L);
    for (WritePause pause : pauses) {
      if (pause.fromNs() - lastNs > MAX_SCHEDULE_GAP_NS) {
        gap(
            "No write was scheduled "
                + CheckText.from(lastNs, pause.fromNs())
                + "; at least 10/s are needed");
        break;
      }
      lastNs = pause.fromNs();
    }
    if (pauses.size() > 1
        && pauses.getLast().fromNs() - pauses.getFirst().fromNs()
            > MAX_MEAN_INTERVAL_NS * (pauses.size() - 1)) {
      gap("Fewer than 10 writes per second were scheduled");
    }
    if (pauses.isEmpty()) {
      gap("No write was scheduled after the first step");
    } else if (!pauses.getLast().ended()) {
      gap("Writes had not resumed at the end of the run");
    }
    OutageAtHealing.explain(run, _ -> true).map(CheckText::sentence).ifPresent(this::gap);
    long unhealedNs = run.unhealedNs().orElse(Long.MAX_VALUE);
    return Views.filter(pauses, pause -> pause.toNs() < unhealedNs);
  }

  /** The verdict; {@code held} is the explanation of a pass. */
  Verdict verdict(String held) {
    boolean isComplete = gaps.size() == refusals && silent.isEmpty();
    if (!excusedByOverload.isEmpty() && !excusedByOverload.contains(false)) {
      gaps.addFirst(Overload.EXCUSE);
      gaps.addAll(1, violations);
      violations.clear();
    }
    if (violations.isEmpty()) {
      addSilencesAsGaps();
    }
    Outcome outcome =
        !violations.isEmpty() ? Outcome.FAIL : gaps.isEmpty() ? Outcome.PASS : Outcome.INCONCLUSIVE;
    List<String> sentences =
        switch (outcome) {
          case FAIL -> violations;
          case INCONCLUSIVE -> gaps;
          case PASS -> List.of(held);
        };
    return new Verdict(
        check.promise(),
        check.bound(),
        outcome,
        sentences(sentences),
        outcome == Outcome.FAIL
            ? witnesses
            : Stream.concat(witnesses.stream(), withinBounds.stream()).toList(),
        figures.stream()
            .map(each -> isComplete || !harms.contains(each.name()) ? each : each.asLowerBound())
            .toList());
  }

  private static String sentences(List<String> sentences) {
    int shown = Math.min(sentences.size(), 5);
    String text = String.join(". ", sentences.subList(0, shown)) + ".";
    return sentences.size() == shown
        ? text
        : text + " And %d more.".formatted(sentences.size() - shown);
  }
}
