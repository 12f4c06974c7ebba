package dev.ordeal.cli.output;

import dev.ordeal.certificate.CertificateText;
import dev.ordeal.certificate.Certification;
import dev.ordeal.certificate.SignedCertificate;
import dev.ordeal.certificate.SigningKey;
import dev.ordeal.certificate.TestedSetup;
import dev.ordeal.certify.AttemptLog;
import dev.ordeal.certify.CertificationPage;
import dev.ordeal.certify.CertificationPlan;
import dev.ordeal.certify.CertificationReport;
import dev.ordeal.certify.CertificationState;
import dev.ordeal.certify.CertifiedEvidence;
import dev.ordeal.certify.KeptRuns;
import dev.ordeal.certify.OutdatedResults;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.trials.OrdealVersion;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes the certificate and the page of a certification that has ended, and prints its results.
 */
public final class CertificateOutput {
  private static final String NAME = "certificate";

  private CertificateOutput() {}

  /**
   * Signs and writes the certificate, and returns the exit code for its result. A success of
   * another release is signed only if the rules of this one confirm it.
   *
   * @param folder that of the certification, where the certificate is written
   */
  public static ExitCode write(
      CertificationState.Content content,
      Path folder,
      SigningKey key,
      AttemptLog attempts,
      PrintWriter out) {
    CertificationPlan plan = content.plan();
    CertificationState.Content checked = KeptRuns.checked(content, folder);
    Certification certification =
        CertificationReport.of(
            checked, folder, CertificationState.instrument(folder), attempts.before(content));
    var printer = new CertificationPrinter(out, plan);
    if (printIfContradicted(certification, plan, List.of(folder), out)) {
      return ExitCode.INCONCLUSIVE;
    }
    attempts.end(plan, certification.result());
    Path page = SignedCertificate.of(certification, key).write(folder, NAME);
    CertificationPage.write(checked, certification, folder);
    printer.printResults(certification);
    new ResultLines(out).line("attempts", new TestedSetup(certification).attempts());
    out.println("Certificate: " + page);
    out.println("Signed with the key " + key.publicKey().fingerprint());
    out.println(TerminalText.line(CertificateText.headline(certification)) + ".");
    return ExitCode.of(CertificationPage.outcome(certification.result()));
  }

  /**
   * Whether the result is a success of another release that the rules of this one do not confirm.
   * If so, prints it with the reasons.
   *
   * @param folders with the evidence
   */
  public static boolean printIfContradicted(
      Certification certification, CertificationPlan plan, List<Path> folders, PrintWriter out) {
    List<String> contradictions = contradictions(certification, plan, folders);
    if (contradictions.isEmpty()) {
      return false;
    }
    new CertificationPrinter(out, plan).printResults(certification);
    contradictions.forEach(text -> new ResultLines(out).line("contradicts", text));
    out.println(
        "No certificate was written, because this release does not confirm the result; certify"
            + " again in another --folder.");
    return true;
  }

  private static List<String> contradictions(
      Certification certification, CertificationPlan plan, List<Path> folders) {
    if (plan.ordeal().equals(OrdealVersion.text())
        || certification.result() != Certification.Result.SHOWN) {
      return List.of();
    }
    return Stream.concat(
            OutdatedResults.contradictions(certification, certification.trials()).stream(),
            folders.stream()
                .flatMap(folder ->
                    CertifiedEvidence.of(certification, plan, folder).contradictions().stream()))
        .toList();
  }
}
