package dev.ordeal.certificate;

import dev.ordeal.certificate.Certification.Objective;
import dev.ordeal.certificate.Certification.Result;
import dev.ordeal.checks.Outcome;
import dev.ordeal.pages.Html;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What an auditor looks for first, on one printed page: objective, result, date, what was tested,
 * and what was not.
 */
final class CertificateSummary {
  private final Certification certification;
  private final PromiseList promises;
  private final TestedSetup setup;
  private final List<Result> results;
  private final StringBuilder html = new StringBuilder();

  private CertificateSummary(Certification certification) {
    this.certification = certification;
    this.promises = new PromiseList(certification);
    this.setup = new TestedSetup(certification);
    this.results = certification.results();
  }

  static String of(Certification certification, VerificationKey signer) {
    return new CertificateSummary(certification).write(signer.fingerprint());
  }

  private String write(String fingerprint) {
    html.append("<header>\n");
    html.append(
        Html.element(
            "p",
            "kind",
            "Certificate by Ordeal, which breaks PostgreSQL clusters on purpose and measures how"
                + " they recover"));
    html.append('\n').append(Html.element("h1", CertificateText.headline(certification)));
    html.append("\n<p class=\"verdict\">").append(promises.overallBadge());
    html.append(' ').append(Html.text(summary())).append("</p>\n");
    besideResult();
    html.append(Html.element("p", "kind", CertificateText.title(certification))).append('\n');
    html.append(
        Html.paragraph(
            "%s trials from %s to %s. Valid until %s."
                .formatted(
                    certification.trials().size(),
                    CertificateText.time(certification.started()),
                    CertificateText.time(certification.ended()),
                    CertificateText.time(certification.validUntil()))));
    html.append(Html.heading("What was promised")).append(promises.forFirstPage());
    if (!certification.objectives().isEmpty()) {
      html.append(Html.element("small", meaningOfResults())).append('\n');
    }
    html.append(Html.heading("What was tested"));
    tested(certification.tested());
    html.append(Html.heading("What was not shown")).append("<ul>\n");
    notShown().forEach(text -> html.append(Html.element("li", text)).append('\n'));
    html.append("</ul>\n<small>Signed with the key ").append(Html.element("code", fingerprint));
    html.append("; the last section explains how to verify it.</small>\n</header>\n");
    return html.toString();
  }

  /** What a reader must know together with the result, whatever the objective asked for. */
  private void besideResult() {
    html.append("<dl class=\"safety\">\n");
    TrialSafety.findings(certification)
        .forEach(finding ->
            finding(
                finding.name(),
                finding.isWarning() ? finding.outcome() : Outcome.PASS,
                finding.text()));
    CertificateText.gaps(certification)
        .ifPresent(gaps -> finding("missing trials", Outcome.INCONCLUSIVE, gaps));
    html.append(Html.definition("promises replaced by the objective", setup.replacedPromises()));
    Independence.of(certification).stream()
        .filter(Independence::isRejected)
        .forEach(test -> finding("independence of trials", Outcome.INCONCLUSIVE, test.text()));
    html.append("</dl>\n");
  }

  private void finding(String name, Outcome outcome, String text) {
    html.append(Html.element("dt", name))
        .append(TrialTable.marked("dd", outcome, text))
        .append('\n');
  }

  private String summary() {
    return Stream.of(Result.values())
        .filter(results::contains)
        .map(result ->
            "%s of %s promises %s"
                .formatted(
                    results.stream().filter(result::equals).count(),
                    results.size(),
                    CertificateText.result(result)))
        .collect(Collectors.joining(", ", "", "."));
  }

  private String meaningOfResults() {
    double confidence =
        certification.objectives().stream().mapToDouble(Objective::confidence).min().orElseThrow();
    String rarely =
        "in at most %s of all certifications".formatted(CertificateText.percent(1 - confidence));
    String text =
        ("“Shown” at %s confidence: if the promise were kept less often than stated, a result this"
                + " good would occur %s.")
            .formatted(CertificateText.percent(confidence), rarely);
    if (results.contains(Result.REFUTED)) {
      text +=
          " “Refuted”: if it were kept as often as stated, a result this bad would occur %s."
              .formatted(rarely);
    }
    return text + " The number of trials and of misses allowed was fixed before the first trial.";
  }

  private List<String> notShown() {
    List<String> sentences = new ArrayList<>(certification.notShown());
    if (certification.instrument().filter(InstrumentError::withinTolerance).isEmpty()
        && !certification.tested().isSimulated()) {
      sentences.add("That the times are exact: " + inexactness());
    }
    sentences.add("Anything about other versions, settings or machines.");
    return sentences;
  }

  private String inexactness() {
    return certification
        .instrument()
        .filter(certification::hasSameResultsDespite)
        .map(error ->
            "they may be off by %.0f ms. No result depends on it: each time is at least %s from its bound."
                .formatted(
                    Math.abs(error.worstSeconds()) * 1e3,
                    CertificateText.value(certification.nearestTimeToBound(), "s")))
        .orElse("the measuring error is unknown or exceeds its tolerance.");
  }

  private void tested(Tested tested) {
    html.append("<dl>\n");
    html.append(Html.definition("scenario", setup.faults()));
    html.append(Html.definition("environment", setup.environment()));
    html.append(Html.definition("load", setup.load()));
    html.append(Html.definition("HA agent", setup.agent()));
    html.append(Html.definition("agent timing", times(tested.agentTimingSeconds())));
    html.append(Html.definition("run in", setup.world()));
    html.append(Html.definition("attempts", setup.attempts()));
    html.append(Html.definition("versions", setup.versions()));
    html.append(
        Html.definition(
            "files",
            tested.files().stream()
                    .map(file -> file.path().replaceFirst(".*/", ""))
                    .collect(Collectors.joining(", "))
                + " (texts below)"));
    html.append("</dl>\n");
  }

  private static String times(SortedMap<String, Double> seconds) {
    return seconds.entrySet().stream()
        .map(entry ->
            entry.getKey() + " " + CertificateText.value(OptionalDouble.of(entry.getValue()), "s"))
        .collect(Collectors.joining(", "));
  }
}
