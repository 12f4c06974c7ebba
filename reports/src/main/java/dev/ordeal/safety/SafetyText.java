package dev.ordeal.safety;

import dev.ordeal.analysis.Overload;
import dev.ordeal.checks.Figure;
import dev.ordeal.checks.FigureStatistics;
import dev.ordeal.checks.Outcome;
import dev.ordeal.safety.ObservedFact.State;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Puts safety facts into words. The texts of {@link #ofRuns} are part of signed pages, so those for
 * released data cannot change.
 */
public final class SafetyText {

  private static final String LOSS = "acknowledged writes were lost";
  private static final String DAMAGE = "duplicate rows, rows out of order or rows of failed writes";
  private static final String BRIEF_DAMAGE = "the data was inconsistent";
  private static final String SPLIT = "more than one node acted as the primary";
  private static final String BRIEF_SPLIT = "there was split brain";
  private static final String UNKNOWN_OUTAGE = "how long writes can be out";

  private SafetyText() {}

  static List<SafetyFinding> ofRun(RunSafety run) {
    List<RunSafety> runs = List.of(run);
    List<SafetyFinding> all = new ArrayList<>();
    ObservedFact outage = run.outage();
    if (outage.state() != State.NOT_RECORDED) {
      all.add(
          new SafetyFinding(
              SafetyFinding.OUTAGE,
              outage.outcome(),
              length(outage) + outage.gap().map(gap -> ": " + gap).orElse(""),
              unknown(List.of(outage), UNKNOWN_OUTAGE)));
    }
    String permission = permission(runs, RunSafety::isLossForbidden);
    all.add(
        run.hasDamagedRows()
            ? new SafetyFinding(
                SafetyFinding.LOST_WRITES,
                Outcome.FAIL,
                "there were " + DAMAGE + permission,
                BRIEF_DAMAGE)
            : single(
                SafetyFinding.LOST_WRITES,
                run.lostWrites(),
                lossWithCertainty(runs) + permission,
                LOSS));
    all.add(
        single(
            SafetyFinding.SPLIT_BRAIN,
            run.primaries(),
            split(run) + permission(runs, RunSafety::isSplitForbidden),
            BRIEF_SPLIT));
    notTested(runs).ifPresent(all::add);
    run.overload().ifPresent(found -> all.add(overload(found, "")));
    return asRecorded(all, runs);
  }

  public static List<SafetyFinding> ofRuns(List<RunSafety> runs) {
    return ofRuns(runs, SafetyText::range);
  }

  /** As on pages that were signed before version 4 of the certificate. */
  public static List<SafetyFinding> ofRunsBeforeCertainty(List<RunSafety> runs) {
    return ofRuns(runs, SafetyText::rangeOfValues);
  }

  private static List<SafetyFinding> ofRuns(
      List<RunSafety> runs, Function<List<ObservedFact>, List<String>> range) {
    List<SafetyFinding> all = new ArrayList<>();
    if (runs.stream().anyMatch(run -> run.outage().state() != State.NOT_RECORDED)) {
      all.add(outages(runs.stream().map(RunSafety::outage).toList(), range));
    }
    all.add(lostWrites(runs));
    double split = runs.stream().mapToDouble(RunSafety::splitSeconds).max().orElse(0);
    all.add(
        several(
            SafetyFinding.SPLIT_BRAIN,
            runs.stream().map(RunSafety::primaries).toList(),
            SPLIT,
            (split > 0 ? ", for up to " + time(split) : "")
                + permission(runs, RunSafety::isSplitForbidden),
            BRIEF_SPLIT));
    degradedService(runs).ifPresent(all::add);
    notTested(runs).ifPresent(all::add);
    List<Overload> overloads = runs.stream().flatMap(run -> run.overload().stream()).toList();
    overloads.stream()
        .min(Comparator.comparingLong(Overload::delayNs))
        .ifPresent(least -> all.add(overload(least, share(overloads.size(), runs.size()))));
    return asRecorded(all, runs);
  }

  /** The signed headlines of older releases mention only violations. */
  private static List<SafetyFinding> asRecorded(List<SafetyFinding> all, List<RunSafety> runs) {
    boolean hasDetails = runs.stream().anyMatch(run -> run.measured().details().isPresent());
    return all.stream()
        .map(each ->
            hasDetails || each.outcome() == Outcome.FAIL
                ? each
                : new SafetyFinding(each.name(), each.outcome(), each.text(), ""))
        .toList();
  }

  private static SafetyFinding single(String name, ObservedFact fact, String what, String brief) {
    String separator = fact.state() == State.VIOLATED ? "; not fully observed: " : ": ";
    return new SafetyFinding(
        name,
        fact.outcome(),
        fact.text(what, "none") + fact.gap().map(gap -> separator + gap).orElse(""),
        brief(List.of(fact), brief));
  }

  private static SafetyFinding several(
      String name, List<ObservedFact> facts, String what, String detail, String brief) {
    long violated = count(facts, State.VIOLATED);
    long clear = count(facts, State.CLEAR);
    if (count(facts, State.NOT_RECORDED) == facts.size()) {
      return new SafetyFinding(name, Outcome.INCONCLUSIVE, "not recorded", "");
    }
    List<String> parts = new ArrayList<>();
    if (violated > 0) {
      parts.add(what + share(violated, facts.size()) + detail);
    }
    parts.addAll(gaps(facts));
    if (violated == 0 && clear > 0) {
      parts.add(
          (clear == facts.size() ? "none in %s trials" : "none in the other %s").formatted(clear));
    }
    return new SafetyFinding(name, worst(facts), String.join("; ", parts), brief(facts, brief));
  }

  private static String brief(List<ObservedFact> facts, String violation) {
    return worst(facts) == Outcome.FAIL ? violation : unknown(facts, "whether " + violation);
  }

  private static String unknown(List<ObservedFact> facts, String what) {
    long gaps = facts.stream().filter(ObservedFact::isIncomplete).count();
    return gaps == 0 ? "" : gaps == facts.size() ? what : what + share(gaps, facts.size());
  }

  /** How many observations are incomplete, each kind with the reason of its first trial. */
  private static List<String> gaps(List<ObservedFact> facts) {
    Map<String, List<ObservedFact>> kinds = new LinkedHashMap<>();
    facts.stream()
        .filter(ObservedFact::isIncomplete)
        .sorted(Comparator.comparing(ObservedFact::state))
        .forEach(fact ->
            kinds
                .computeIfAbsent(
                    fact.value().isPresent() ? "not fully observed" : fact.text("", ""),
                    _ -> new ArrayList<>())
                .add(fact));
    List<String> parts = new ArrayList<>();
    kinds.forEach((kind, found) -> {
      List<String> reasons =
          found.stream().flatMap(fact -> fact.gap().stream()).distinct().toList();
      parts.add(
          kind
              + share(found.size(), facts.size())
              + (reasons.isEmpty()
                  ? ""
                  : (reasons.size() == 1 ? " (" : " (in the first, ") + reasons.getFirst() + ")"));
    });
    return parts;
  }

  /** The least and the greatest time without writes; empty if none was measured. */
  private static List<String> range(List<ObservedFact> facts) {
    List<Figure> measured =
        facts.stream().map(OutageFigures::figure).filter(Figure::hasValue).toList();
    if (measured.isEmpty()) {
      return List.of();
    }
    var all = new FigureStatistics(measured);
    return List.of(all.min().text(), all.max().text());
  }

  private static List<String> rangeOfValues(List<ObservedFact> facts) {
    List<String> measured =
        facts.stream()
            .filter(fact -> fact.value().isPresent())
            .sorted(Comparator.comparingDouble(fact -> fact.value().orElseThrow()))
            .map(SafetyText::length)
            .toList();
    return measured.isEmpty() ? measured : List.of(measured.getFirst(), measured.getLast());
  }

  private static SafetyFinding outages(
      List<ObservedFact> facts, Function<List<ObservedFact>, List<String>> range) {
    List<String> parts = new ArrayList<>();
    range.apply(facts).stream()
        .distinct()
        .reduce((min, max) -> min + " to " + max)
        .ifPresent(parts::add);
    parts.addAll(gaps(facts));
    return new SafetyFinding(
        SafetyFinding.OUTAGE,
        worst(facts),
        String.join("; ", parts),
        unknown(facts, UNKNOWN_OUTAGE));
  }

  /** The time without writes of one run. */
  public static String length(ObservedFact outage) {
    return outage.value().isEmpty()
        ? outage.text("", "")
        : (outage.state() == State.CLEAR ? "" : "at least ") + time(outage.value().getAsDouble());
  }

  private static SafetyFinding lostWrites(List<RunSafety> runs) {
    List<ObservedFact> facts = runs.stream().map(RunSafety::lostWrites).toList();
    long most = facts.stream().mapToLong(ObservedFact::count).max().orElse(0);
    SafetyFinding finding =
        several(
            SafetyFinding.LOST_WRITES,
            facts,
            loss(runs),
            ", up to %s in one".formatted(most) + permission(runs, RunSafety::isLossForbidden),
            LOSS);
    long damaged = runs.stream().filter(RunSafety::hasDamagedRows).count();
    return damaged == 0
        ? finding
        : new SafetyFinding(
            finding.name(),
            Outcome.FAIL,
            "%s; %s had %s".formatted(finding.text(), damaged, DAMAGE),
            most > 0 ? LOSS : BRIEF_DAMAGE);
  }

  /** The findings of {@code runs}, in whose headlines a loss has its number, as on signed pages. */
  public static List<SafetyFinding> counted(List<SafetyFinding> findings, List<RunSafety> runs) {
    return counted(findings, loss(runs));
  }

  /** The same with {@code loss} as the headline of a loss. */
  static List<SafetyFinding> counted(List<SafetyFinding> findings, String loss) {
    return findings.stream()
        .map(each ->
            each.brief().equals(LOSS)
                ? new SafetyFinding(each.name(), each.outcome(), each.text(), loss)
                : each)
        .toList();
  }

  static String lossWithCertainty(List<RunSafety> runs) {
    return (runs.stream().anyMatch(run -> run.lostWrites().isLowerBound()) ? "at least " : "")
        + loss(runs);
  }

  private static String loss(List<RunSafety> runs) {
    long lost = runs.stream().mapToLong(run -> run.lostWrites().count()).sum();
    long application = runs.stream().mapToLong(RunSafety::lostByApplication).sum();
    String whose =
        application == 0
            ? ""
            : application == lost
                ? " of the application"
                : ", %s of them the application's,".formatted(application);
    return (lost == 1 ? "%s acknowledged write%s was lost" : "%s acknowledged writes%s were lost")
        .formatted(lost, whose);
  }

  private static String split(RunSafety run) {
    if (run.splitSeconds() > 0) {
      return "%s primaries accepted writes at once for %s"
          .formatted(run.primaries().count() > 2 ? "several" : "two", time(run.splitSeconds()));
    }
    return run.primaries().count() > 1
        ? SPLIT
        : "a node took the leader key or the timeline of another; no concurrent writes were seen";
  }

  /** Empty unless it happened. */
  private static Optional<SafetyFinding> degradedService(List<RunSafety> trials) {
    DoubleSummaryStatistics seconds =
        trials.stream()
            .flatMap(trial -> trial.measured().degradedSeconds().stream())
            .mapToDouble(each -> each)
            .summaryStatistics();
    String brief = "service was degraded much longer than writes were out";
    return seconds.getCount() == 0
        ? Optional.empty()
        : Optional.of(
            new SafetyFinding(
                SafetyFinding.DEGRADED,
                Outcome.FAIL,
                "%s in %s of %s trials, for up to %s"
                    .formatted(brief, seconds.getCount(), trials.size(), time(seconds.getMax())),
                brief));
  }

  private static Optional<SafetyFinding> notTested(List<RunSafety> runs) {
    return runs.stream()
        .flatMap(run -> run.notTested().stream())
        .distinct()
        .reduce((all, next) -> all + "; " + next)
        .map(text -> new SafetyFinding(SafetyFinding.NOT_TESTED, Outcome.INCONCLUSIVE, text, ""));
  }

  private static SafetyFinding overload(Overload overload, String share) {
    return new SafetyFinding(
        SafetyFinding.OVERLOAD,
        Outcome.INCONCLUSIVE,
        "the machine was overloaded" + share + ". " + overload.explanation(),
        "");
  }

  private static String permission(List<RunSafety> runs, Predicate<RunSafety> isForbidden) {
    if (runs.stream().anyMatch(isForbidden)) {
      return "";
    }
    return runs.stream().anyMatch(RunSafety::hasObjective)
        ? " (the objective does not forbid it)"
        : " (no promise forbids it)";
  }

  private static long count(List<ObservedFact> facts, State state) {
    return facts.stream().filter(fact -> fact.state() == state).count();
  }

  private static Outcome worst(List<ObservedFact> facts) {
    return facts.stream().map(ObservedFact::outcome).reduce(Outcome.PASS, Outcome::worse);
  }

  private static String share(long some, int all) {
    return " in %s of %s trials".formatted(some, all);
  }

  private static String time(double seconds) {
    return new Figure("", seconds, "s").text();
  }
}
