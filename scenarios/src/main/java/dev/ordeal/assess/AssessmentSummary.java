package dev.ordeal.assess;

import dev.ordeal.assess.advice.Weakness;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.RecoveryObjective;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.failures.Timings;
import dev.ordeal.checks.Outcome;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.SequencedMap;

/** The first screen of an assessment: its verdict, and the worst figures against the objective. */
public record AssessmentSummary(Assessment assessment) {
  private static final int MOST_CHANGES = 3;
  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

  static String date(Instant instant) {
    return DATE.format(instant);
  }

  /** The verdict, followed by any loss of writes, even one that the objective allows. */
  public String headline() {
    long lost = lostWrites();
    return verdict()
        + (lost == 0
            ? ""
            : "; %s%d acknowledged %s lost%s"
                .formatted(
                    isLossLowerBound() ? "at least " : "",
                    lost,
                    lost == 1 ? "write was" : "writes were",
                    assessment.objective().rpo().isEmpty() ? ", and no RPO was checked" : ""));
  }

  /** In all runs of the cluster as it is. */
  long lostWrites() {
    return assessment.results().stream()
        .flatMap(each -> each.lostWrites().stream())
        .mapToLong(count -> count)
        .sum();
  }

  private boolean isLossLowerBound() {
    return assessment.results().stream()
        .anyMatch(each -> each.lostWrites().isEmpty() || each.lostWritesAtLeast().orElse(false));
  }

  private String verdict() {
    long missed = count(Outcome.FAIL);
    String failures = counted(assessment.planned(), "failure", "failures");
    if (assessment.isReviewOnly()) {
      return verdictOfReview() + "; not yet tested";
    }
    if (!assessment.finished()) {
      return "Unfinished after %d of %s%s%s"
          .formatted(
              assessment.results().size(),
              failures,
              missed > 0 ? ", of which " + missed + " failed" : "",
              assessment.results().size() < assessment.planned()
                  ? ""
                  : "; the advice is not yet tested");
    }
    if (assessment.results().size() < assessment.planned()) {
      return "Stopped after %d of %s%s"
          .formatted(
              assessment.results().size(),
              failures,
              missed > 0 ? ", of which " + missed + " failed" : "");
    }
    RecoveryObjective objective = assessment.objective();
    if (assessment.outcome() == Outcome.INCONCLUSIVE) {
      return "Inconclusive in %d of %s".formatted(count(Outcome.INCONCLUSIVE), failures);
    }
    if (!objective.exists()) {
      return "%s in %s; no objective was given".formatted(weaknesses(), failures);
    }
    if (missed > 0) {
      return "Objective (%s) missed in %d of %s".formatted(objective.text(), missed, failures);
    }
    return assessment.outcome() == Outcome.FAIL
        ? "Objective (%s) missed by the settings, although no run failed"
            .formatted(objective.text())
        : "Objective (%s) met in %s%s".formatted(objective.text(), failures, caveat());
  }

  private String verdictOfReview() {
    RecoveryObjective objective = assessment.objective();
    if (assessment.outcome() == Outcome.INCONCLUSIVE) {
      return "Inconclusive, since " + assessment.whyOpen();
    }
    if (!objective.exists()) {
      return weaknesses() + " in the settings; no objective was given";
    }
    return "Objective (%s) %s by the settings%s"
        .formatted(
            objective.text(),
            assessment.outcome() == Outcome.FAIL ? "missed" : "met",
            assessment.outcome() == Outcome.FAIL ? "" : caveat());
  }

  private String weaknesses() {
    long found =
        assessment.weaknesses().stream()
            .filter(each -> each.misses(assessment.objective()))
            .count();
    long warnings = assessment.weaknesses().size() - found;
    return (found == 0 ? "No weakness" : counted(found, "weakness", "weaknesses"))
        + (warnings == 0
            ? ""
            : (found == 0 ? " but " : " and ") + counted(warnings, "warning", "warnings"));
  }

  private String caveat() {
    return assessment.weaknesses().isEmpty() ? "" : ", but with warnings";
  }

  private static String counted(long number, String one, String several) {
    return number + " " + (number == 1 ? one : several);
  }

  private long count(Outcome outcome) {
    return assessment.results().stream().filter(each -> each.outcome() == outcome).count();
  }

  /** Names with their values. */
  SequencedMap<String, String> facts() {
    RecoveryObjective objective = assessment.objective();
    SequencedMap<String, String> facts = new LinkedHashMap<>();
    facts.put("cluster", cluster());
    assessment.series().ifPresent(series -> facts.put("date", date(series.date())));
    facts.put(
        assessment.results().isEmpty() ? "longest possible outage" : "longest measured outage",
        worstOutage()
            + objective
                .rto()
                .map(rto -> "; the RTO is " + Timings.text(rto))
                .orElse("; no RTO was given"));
    facts.put(
        assessment.results().isEmpty() ? "loss of writes" : "largest measured loss",
        worstLoss()
            + objective
                .rpo()
                .map(rpo -> "; the RPO is " + Timings.text(rpo))
                .orElse("; no RPO was given"));
    return facts;
  }

  /** {@code shop, 3 nodes under …} */
  public String cluster() {
    return assessment.series().map(series -> series.cluster() + ", ").orElse("")
        + assessment.tested().cluster();
  }

  /** Without the outages that a failure has by design. */
  String worstOutage() {
    if (assessment.results().isEmpty()) {
      return assessment.forecasts().stream()
          .filter(each -> each.worstCase().isPresent() || each.harms().contains(Harm.NO_WRITES))
          .max(Comparator.comparing(each -> each.worstCase().orElse(Double.MAX_VALUE)))
          .map(each -> when(AssessmentTables.worstCase(each), each.failure()))
          .orElse("unknown");
    }
    return assessment.results().stream()
        .filter(each -> !each.failure().isTargeted())
        .filter(each ->
            each.failure() != StandardFailure.LAGGING_REPLICATION
                || assessment.objective().allowedLoss() == 0
                || !each.harms().isEmpty())
        .filter(each -> each.outage().isPresent() || each.has(Harm.NO_WRITES))
        .max(
            Comparator.comparing(
                each -> each.has(Harm.NO_WRITES) ? Double.MAX_VALUE : each.outage().orElseThrow()))
        .map(each -> when(AssessmentTables.outage(each), each.failure()))
        .orElse("unknown");
  }

  private String worstLoss() {
    if (assessment.results().isEmpty()) {
      return assessment.forecasts().stream()
          .filter(each -> each.harms().contains(Harm.LOST_WRITES))
          .findFirst()
          .map(each -> when("possible", each.failure()))
          .orElse(
              assessment.review().filter(Assessment.Forecasts::isComplete).isPresent()
                  ? "none in these failures"
                  : "unknown");
    }
    return assessment.results().stream()
        .filter(each -> each.lostWrites().orElse(0L) > 0)
        .max(Comparator.comparing(each -> each.lostWrites().orElseThrow()))
        .map(each ->
            when(
                "%s writes (%s of the load)"
                    .formatted(
                        AssessmentTables.lostWrites(each),
                        Timings.text(
                            each.lostWrites().orElseThrow()
                                / (double) RecoveryObjective.WRITES_PER_SECOND)),
                each.failure()))
        .orElse(isLossLowerBound() ? "not fully observed" : "none");
  }

  private static String when(String figure, StandardFailure failure) {
    return figure + ", when " + failure.title();
  }

  /** The weaknesses whose advice matters most. */
  List<Weakness> mostImportant() {
    return assessment.weaknesses().stream()
        .filter(each -> each.advice().isPresent())
        .limit(MOST_CHANGES)
        .toList();
  }
}
