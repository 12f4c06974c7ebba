package dev.ordeal.certificate;

import dev.ordeal.certificate.Certification.InEveryTrial;
import dev.ordeal.certificate.Certification.Objective;
import dev.ordeal.certificate.Certification.Promise;
import dev.ordeal.certificate.Certification.Result;
import dev.ordeal.pages.Html;
import dev.ordeal.pages.PromiseMeaning;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the promises, each with its result. */
final class PromiseList {
  /** This many fit on one printed page with what was tested and what was not, counts included. */
  private static final int SHORT = 3;

  private final Certification certification;

  PromiseList(Certification certification) {
    this.certification = certification;
  }

  /** Whether the first page has one line for each promise, and the counts follow later. */
  boolean isLong() {
    return certification.objectives().size() + certification.inEveryTrial().size() > SHORT;
  }

  String forFirstPage() {
    return html(!isLong());
  }

  String withCounts() {
    return html(true);
  }

  private String html(boolean counts) {
    return Stream.concat(
            certification.objectives().stream()
                .map(objective -> objective(objective, counts ? counts(objective) : "")),
            certification.inEveryTrial().stream()
                .map(promise -> inEveryTrial(promise, counts ? counts(promise) : "")))
        .collect(Collectors.joining("", "<ul class=\"promises\">\n", "</ul>\n"));
  }

  private String objective(Objective objective, String counts) {
    return promise(
        objective.result(),
        objective.promise(),
        "in %s of trials, at %s confidence"
            .formatted(
                CertificateText.percent(objective.share()),
                CertificateText.percent(objective.confidence())),
        counts);
  }

  private static String counts(Objective objective) {
    return "%s of %s planned trials: %s missed it, %s inconclusive; together %s are allowed.%s%s"
        .formatted(
            objective.trialsPlayed(),
            objective.trialsPlanned(),
            objective.misses(),
            objective.inconclusive(),
            objective.missesAllowed(),
            objective
                .distribution()
                .map(found -> " Maximum: %s.".formatted(greatest(objective, found.greatest())))
                .orElse(""),
            meaning(objective.promise()));
  }

  private static String greatest(Objective objective, double value) {
    return CertificateText.value(OptionalDouble.of(value), objective.promise().unit());
  }

  private String inEveryTrial(InEveryTrial promise, String counts) {
    return promise(promise.result(), promise.promise(), "in every trial", counts);
  }

  private static String counts(InEveryTrial promise) {
    return "%s trials: %s broke it, %s inconclusive.%s"
        .formatted(
            promise.trialsPlayed(),
            promise.broken(),
            promise.inconclusive(),
            meaning(promise.promise()));
  }

  private static String meaning(Promise promise) {
    String meaning = PromiseMeaning.of(promise.name());
    return meaning.isEmpty() ? "" : " Measured: " + meaning + ".";
  }

  private String promise(Result result, Promise promise, String often, String counts) {
    return "<li>%s <b>%s</b> %s%s</li>\n"
        .formatted(
            badge(result),
            Html.text(promise.name() + " " + promise.bound()),
            Html.text(often + ", scenario " + promise.scenario()),
            counts.isEmpty() ? "" : Html.element("small", counts));
  }

  /** The result of all promises; not in the colour of success after lost writes or split brain. */
  String overallBadge() {
    Result result = certification.result();
    boolean isQualified =
        result == Result.SHOWN
            && !SafetyFinding.violations(SafetyFinding.of(certification)).isEmpty();
    return isQualified ? badge(result, "qualified") : badge(result);
  }

  private String badge(Result result) {
    return badge(result, result.name().toLowerCase(Locale.ROOT).replace('_', '-'));
  }

  /** The result in a coloured frame; that of a simulation must not be mistaken for a real one. */
  private String badge(Result result, String colour) {
    String style = "badge " + colour;
    return certification.tested().isSimulated()
        ? Html.element(
            "strong", style + " simulated", CertificateText.result(result) + " in simulation")
        : Html.element("strong", style, CertificateText.result(result));
  }
}
