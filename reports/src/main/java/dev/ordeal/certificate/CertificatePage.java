package dev.ordeal.certificate;

import dev.ordeal.certificate.Certification.Objective;
import dev.ordeal.evidence.Sha256;
import dev.ordeal.pages.Html;
import dev.ordeal.pages.PageFrame;
import dev.ordeal.safety.Found;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/**
 * The certificate as one HTML file, which needs no other file and no script. It has a place for the
 * signed data from which it was made; the same data always gives the same page.
 */
final class CertificatePage {
  /**
   * The version of the page. Raise it with every change of what the page of a certificate looks
   * like: pages of another version cannot be compared with what this one writes. Then write those
   * in {@code reports/certificates} again, with {@code verify --page}, and list changed texts for
   * {@link Format4Page}.
   */
  static final int FORMAT = 5;

  static final String ENVELOPE_START =
      "<script type=\"application/vnd.dsse.envelope.v1+json\" id=\"envelope\">";
  static final String ENVELOPE_END = "</script>";

  private final Certification certification;
  private final VerificationKey signer;
  private final StringBuilder page = new StringBuilder();

  private CertificatePage(Certification certification, VerificationKey signer) {
    this.certification = certification;
    this.signer = signer;
  }

  /** The page with an empty place for the envelope. */
  static String of(Certification certification, VerificationKey signer) {
    return new CertificatePage(certification, signer).write();
  }

  /** {@code page} with {@code envelope} in its place. */
  static String with(String page, Envelope envelope) {
    return page.replace(
        ENVELOPE_START + ENVELOPE_END, ENVELOPE_START + envelope.json() + ENVELOPE_END);
  }

  static Statement.PageHash hash(String page) {
    return new Statement.PageHash(FORMAT, Sha256.of(page.getBytes(StandardCharsets.UTF_8)));
  }

  private String write() {
    page.append(
        """
        <!doctype html>
        <html lang="en">
        <head>
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
        <title>Certificate. %s</title>
        <style>
        %s</style>
        </head>
        <body>
        """
            .formatted(Html.text(CertificateText.headline(certification)), styles()));
    page.append(CertificateSummary.of(certification, signer));
    var promises = new PromiseList(certification);
    if (promises.isLong()) {
      page.append("<section>\n").append(Html.heading("The promises in detail"));
      page.append(promises.withCounts()).append("</section>\n");
    }
    certification
        .objectives()
        .forEach(objective ->
            objective.distribution().ifPresent(found -> distribution(objective, found)));
    trials();
    certification.tested().files().forEach(this::file);
    machine();
    verification();
    page.append(ENVELOPE_START).append(ENVELOPE_END).append("\n</body>\n</html>\n");
    return page.toString();
  }

  /** Pages of earlier data are verified by writing them again, so their styles cannot change. */
  private String styles() {
    return PageFrame.resource(CertificatePage.class, "certificate.css")
        + (certification.hasCertainty()
            ? PageFrame.resource(CertificatePage.class, "print.css")
            : "");
  }

  private void distribution(Objective objective, Distribution distribution) {
    Promise promise = objective.promise();
    page.append("<section class=\"whole\">\n");
    page.append(Html.heading("%s in %s".formatted(promise.name(), promise.scenario())));
    var picture = new DistributionPicture(objective, distribution, of(promise.scenario()));
    page.append(picture.svg());
    page.append(
        Html.paragraph(
            "Share of the %s up to each value. The dashed line is the promised share."
                .formatted(measured(promise))));
    page.append("<div class=\"wide\"><table>\n<thead><tr>");
    page.append(Html.element("th", "share"));
    page.append(Html.element("th", "at most"));
    page.append(
        Html.element(
            "th",
            "lower and upper limit, each one-sided at %s confidence"
                .formatted(CertificateText.percent(objective.confidence()))));
    page.append("</tr></thead>\n<tbody>\n");
    for (Quantile quantile : distribution.quantiles()) {
      page.append("<tr>").append(Html.element("td", CertificateText.percent(quantile.share())));
      page.append(Html.element("td", quantile.figure(promise.unit()).text()));
      page.append(Html.element("td", limits(quantile, promise))).append("</tr>\n");
    }
    page.append("</tbody></table></div>\n");
    page.append(
        Html.paragraph(
            "Independence of trials: " + Independence.of(promise, certification).text() + "."));
    page.append("</section>\n");
  }

  private String measured(Promise promise) {
    List<Found> all = promise.measuredIn(certification.trials());
    long lowerBounds = all.stream().filter(Found::isLowerBound).count();
    return all.size()
        + (lowerBounds == 0
            ? " conclusive trials"
            : " measured trials, %s of them drawn at a lower bound,".formatted(lowerBounds));
  }

  private static String limits(Quantile quantile, Promise promise) {
    String from = CertificateText.value(quantile.atLeast(), promise.unit());
    return quantile.atMost().isPresent()
        ? from + " to " + CertificateText.value(quantile.atMost(), promise.unit())
        : "from " + from + ", no upper limit";
  }

  private List<TrialRecord> of(String scenario) {
    return certification.trials().stream()
        .filter(trial -> trial.scenario().equals(scenario))
        .toList();
  }

  private void trials() {
    List<Promise> promises = certification.promises();
    List<String> scenarios =
        certification.trials().stream().map(TrialRecord::scenario).distinct().toList();
    for (String scenario : scenarios) {
      page.append("<section>\n");
      page.append(Html.heading("Every trial of " + scenario));
      page.append(
          Html.paragraph(
              "Trials are listed in the order in which they ran, shard by shard. No"
                  + " completed trial was repeated. The seed determines the offset of the first"
                  + " fault and every other random choice."));
      page.append(
          TrialTable.of(
              certification,
              promises.stream().filter(each -> each.scenario().equals(scenario)).toList(),
              of(scenario)));
      page.append("</section>\n");
    }
  }

  private void file(TestedFile file) {
    page.append("<section>\n");
    page.append(
        Html.heading("%s: %s".formatted(file.kind().name().toLowerCase(Locale.ROOT), file.path())));
    page.append("<p>SHA-256 ").append(Html.element("code", file.sha256())).append("</p>\n<pre>\n");
    page.append(Html.text(file.text())).append("</pre>\n</section>\n");
  }

  private void machine() {
    page.append("<section class=\"whole\">\n");
    page.append(Html.heading("Machine and measuring error"));
    page.append("<dl>\n");
    certification.machine().forEach((name, text) -> page.append(Html.definition(name, text)));
    certification
        .tested()
        .versions()
        .forEach((name, version) -> {
          if (name.startsWith(Statement.IMAGE)) {
            page.append(Html.definition(name, version));
          }
        });
    page.append(
        Html.definition(
            "measuring error",
            certification
                .instrument()
                .map(this::instrument)
                .orElse(
                    certification.tested().isSimulated()
                        ? "none: time was simulated"
                        : "not measured")));
    page.append("</dl>\n</section>\n");
  }

  private String instrument(InstrumentError error) {
    return String.format(
        Locale.ROOT,
        "at most %.1f ms in %s outages of known length, measured %s; %.0f ms are tolerated%s",
        Math.abs(error.worstSeconds()) * 1e3,
        error.outages(),
        CertificateText.time(error.measured()),
        error.toleranceSeconds() * 1e3,
        consequence(error));
  }

  private String consequence(InstrumentError error) {
    if (error.withinTolerance()) {
      return "";
    }
    return certification.hasSameResultsDespite(error)
        ? ", but no result depends on the difference"
        : ": the measurement was NOT accurate enough";
  }

  private void verification() {
    page.append("<section class=\"whole\">\n");
    page.append(Html.heading("How to verify this page"));
    page.append("<p>Signed with the Ed25519 key whose fingerprint (SHA-256) is<br>");
    page.append(Html.element("code", signer.fingerprint())).append("</p>\n");
    if (certification.schema() == 1) {
      page.append(
          Html.paragraph(
              "An older release of Ordeal signed the data. This page was generated from it"
                  + " later by verify --page, with one-sided limits computed from the signed"
                  + " trials. If another release reports this page as changed, verify the JSON"
                  + " file instead."));
    }
    page.append(
        Html.paragraph(
            "Anyone can create a page like this one. Get the public key from the signer,"
                + " or compare the fingerprint with one from a source that you trust. This"
                + " command then checks that the certificate was signed with that key and has"
                + " not been changed:"));
    page.append("<pre>\n./ordeal verify certificate.html --key certificate-key.pub")
        .append(certification.hasCertainty() ? " --without-files" : "")
        .append("\n</pre>\n");
    page.append(
        Html.paragraph(
            "Without Ordeal, any tool for DSSE envelopes can check the signed data in this"
                + " file. So can the following script; run it as python3 verify.py"
                + " certificate.html certificate-key.pub:"));
    page.append("<pre>\n")
        .append(
            Html.text(
                PageFrame.resource(
                    CertificatePage.class,
                    certification.hasCertainty() ? "verify.py" : "verify-3.py")))
        .append("</pre>\n</section>\n");
  }
}
