package dev.ordeal.cli.output;

import dev.ordeal.certificate.Certification;
import dev.ordeal.certificate.SignedCertificate;
import dev.ordeal.certificate.SigningKey;
import dev.ordeal.certify.CertificationPage;
import dev.ordeal.certify.CertificationReport;
import dev.ordeal.certify.CertificationState;
import dev.ordeal.certify.KeptRuns;
import dev.ordeal.terminal.ExitCode;
import java.io.PrintWriter;
import java.nio.file.Path;

/**
 * Writes the certificate and the page of a certification that has ended, and prints its results.
 */
public final class CertificateOutput {
  private static final String NAME = "certificate";

  private CertificateOutput() {}

  /**
   * Signs and writes the certificate, and returns the exit code for its result.
   *
   * @param folder that of the certification, where the certificate is written
   */
  public static ExitCode write(
      CertificationState.Content content, Path folder, SigningKey key, PrintWriter out) {
    CertificationState.Content checked = KeptRuns.checked(content, folder);
    Certification certification =
        CertificationReport.of(checked, folder, CertificationState.instrument(folder));
    Path page = SignedCertificate.of(certification, key).write(folder, NAME);
    CertificationPage.write(checked, certification, folder);
    new CertificationPrinter(out, content.plan()).printResults(certification);
    out.println("Certificate: " + page);
    out.println("Signed with the key " + key.publicKey().fingerprint());
    return ExitCode.of(CertificationPage.outcome(certification.result()));
  }
}
