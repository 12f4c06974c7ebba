package dev.ordeal.certificate;

import dev.ordeal.certificate.Certification.InEveryTrial;
import dev.ordeal.certificate.Certification.Objective;
import dev.ordeal.certificate.Certification.Result;
import dev.ordeal.checks.Figure;
import dev.ordeal.safety.SafetyFinding;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The texts for results and figures, the same on the page, in the data and on the terminal. */
public final class CertificateText {
  private static final DateTimeFormatter MINUTE =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** A headline names this many promises, and counts the others. */
  private static final int MOST_IN_HEADLINE = 2;

  private CertificateText() {}

  /**
   * The result, the promises that have it, and any lost writes or split brain: {@code Shown:
   * writes-out at most 5 s in 99 % of trials, but acknowledged writes were lost}.
   */
  public static String headline(Certification certification) {
    Result result = certification.result();
    String word = result(result) + (certification.tested().isSimulated() ? " in simulation" : "");
    return SafetyFinding.qualified(
        Character.toUpperCase(word.charAt(0))
            + word.substring(1)
            + ": "
            + promises(certification, result::equals),
        result == Result.SHOWN,
        TrialSafety.findings(certification));
  }

  /** The headline of a certification that has not ended. */
  public static String headlineWithoutResult(Certification certification) {
    return SafetyFinding.qualified(
        "No result yet: " + promises(certification, _ -> true),
        false,
        TrialSafety.findings(certification));
  }

  private static String promises(Certification certification, Predicate<Result> wanted) {
    List<String> all =
        Stream.concat(
                certification.objectives().stream()
                    .filter(each -> wanted.test(each.result()))
                    .map(each ->
                        "%s %s in %s of trials"
                            .formatted(
                                each.promise().name(),
                                each.promise().bound(),
                                percent(each.share()))),
                certification.inEveryTrial().stream()
                    .filter(each -> wanted.test(each.result()))
                    .map(each ->
                        "%s %s in every trial"
                            .formatted(each.promise().name(), each.promise().bound())))
            .distinct()
            .toList();
    return all.size() <= MOST_IN_HEADLINE
        ? String.join(" and ", all)
        : "%s and %s other promises".formatted(all.getFirst(), all.size() - 1);
  }

  /** The title of the objective, which is free text and so is never stated as a result. */
  public static String title(Certification certification) {
    return "Title, in the signer's own words and not checked: \"%s\""
        .formatted(certification.name());
  }

  /** {@code server-crashes: writes-out at most 1.5 s, in 95 % of trials, confidence 95 %}. */
  public static String objective(Objective objective) {
    return "%s, in %s of trials, confidence %s"
        .formatted(
            promise(objective.promise()),
            percent(objective.share()),
            percent(objective.confidence()));
  }

  /** {@code server-crashes: leaders-at-once at most 1, in every trial}. */
  public static String inEveryTrial(InEveryTrial promise) {
    return promise(promise.promise()) + ", in every trial";
  }

  /** {@code 59 of 59 planned trials, 0 missed, 0 inconclusive, 0 allowed}. */
  public static String counts(Objective objective) {
    return "%s of %s planned trials, %s missed, %s inconclusive, %s allowed"
        .formatted(
            objective.trialsPlayed(),
            objective.trialsPlanned(),
            objective.misses(),
            objective.inconclusive(),
            objective.missesAllowed());
  }

  /**
   * The upper confidence limit of a time at the promised share; empty if the promise was not shown,
   * since inconclusive trials have no time, and an outage that missed the bound may not have ended.
   */
  public static Optional<String> upperLimit(Objective objective) {
    return objective.distribution().stream()
        .filter(_ ->
            objective.promise().isTime()
                && objective.result() == Result.SHOWN
                && objective.inconclusive() == 0)
        .flatMap(distribution -> distribution.quantiles().stream())
        .filter(quantile -> quantile.share() == objective.share() && quantile.atMost().isPresent())
        .findFirst()
        .map(quantile ->
            "%s in %s: at most %s in %s of trials (one-sided, confidence %s)"
                .formatted(
                    objective.promise().name(),
                    objective.promise().scenario(),
                    value(quantile.atMost(), "s"),
                    percent(objective.share()),
                    percent(objective.confidence())));
  }

  /**
   * The planned trials that are missing although later ones are recorded, as when a shard was not
   * merged; empty if there are none. They cannot change a result, but may have lost writes.
   */
  public static Optional<String> gaps(Certification certification) {
    long first = certification.firstSeed();
    long missing =
        certification.trials().stream()
            .collect(
                Collectors.groupingBy(
                    TrialRecord::scenario,
                    TreeMap::new,
                    Collectors.summarizingLong(TrialRecord::seed)))
            .values()
            .stream()
            .mapToLong(seeds -> seeds.getMax() - first + 1 - seeds.getCount())
            .sum();
    return missing > 0
        ? Optional.of(
            "%s of the planned trials, although later ones are recorded; their times, lost writes and split brain are unknown"
                .formatted(missing))
        : Optional.empty();
  }

  private static String promise(Promise promise) {
    return "%s: %s %s".formatted(promise.scenario(), promise.name(), promise.bound());
  }

  public static String result(Result result) {
    return switch (result) {
      case SHOWN -> "shown";
      case NOT_SHOWN -> "not shown";
      case REFUTED -> "refuted";
    };
  }

  /** {@code 2026-12-22 08:41 UTC}. */
  public static String time(Instant time) {
    return MINUTE.format(time);
  }

  /** {@code 99 %}, with as many decimals as it takes. */
  static String percent(double share) {
    return new Figure("", share * 100, "%").text();
  }

  /** A figure in the unit of its promise; a dash if it is unknown. */
  static String value(OptionalDouble value, String unit) {
    return value.isPresent() ? new Figure("", value.getAsDouble(), unit).text() : "–";
  }
}
