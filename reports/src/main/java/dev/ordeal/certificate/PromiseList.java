package dev.ordeal.certificate;

import dev.ordeal.certificate.Certification.InEveryTrial;
import dev.ordeal.certificate.Certification.Objective;
import dev.ordeal.certificate.Certification.Result;
import dev.ordeal.pages.Html;
import dev.ordeal.promises.Promises;
import dev.ordeal.safety.SafetyFinding;
import java.util.Locale;

/** Lists the promises, each with its result. */
record PromiseList(Certification certification) {
  /** This many fit on one printed page with what was tested and what was not, counts included. */
  private static final int SHORT = 3;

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
    var html = new StringBuilder("<ul class=\"promises\">\n");
    for (Objective each : certification.objectives()) {
      String often =
          "in %s of trials, at %s confidence"
              .formatted(
                  CertificateText.percent(each.share()),
                  CertificateText.percent(each.confidence()));
      html.append(promise(each.result(), each.promise(), often, counts ? counts(each) : ""));
    }
    for (InEveryTrial each : certification.inEveryTrial()) {
      html.append(
          promise(each.result(), each.promise(), "in every trial", counts ? counts(each) : ""));
    }
    return html.append("</ul>\n").toString();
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
                .map(found ->
                    " Maximum: %s.".formatted(found.maximum(objective.promise().unit()).text()))
                .orElse(""),
            meaning(objective.promise()));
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
    String meaning = Promises.meaning(promise.name());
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
            && !SafetyFinding.caveats(TrialSafety.findings(certification)).isEmpty();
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
