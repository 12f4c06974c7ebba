package dev.ordeal.cli.output;

import dev.ordeal.certificate.CertificateText;
import dev.ordeal.certificate.Certification;
import dev.ordeal.certificate.Independence;
import dev.ordeal.certificate.TestedSetup;
import dev.ordeal.certificate.TrialRecord;
import dev.ordeal.certificate.TrialSafety;
import dev.ordeal.safety.SafetyFinding;
import dev.ordeal.terminal.TerminalText;
import java.io.PrintWriter;
import java.util.List;

/**
 * The results of a certification on the terminal, with their caveats. {@code certify}, {@code
 * merge} and {@code verify} print the same lines.
 */
public record ResultLines(PrintWriter out) {

  /**
   * Prints the safety facts, the result of each promise, then the caveats.
   *
   * @param objectives those of {@code certification}, as they follow from its trials
   * @param trials those of {@code certification}, with what their kept runs add
   */
  public void print(
      Certification certification,
      List<Certification.Objective> objectives,
      List<TrialRecord> trials) {
    print(TrialSafety.findings(certification, trials));
    String world = certification.tested().isSimulated() ? " (in simulation)" : "";
    for (Certification.Objective objective : objectives) {
      line(
          CertificateText.result(objective.result()), CertificateText.objective(objective) + world);
      line("", CertificateText.counts(objective));
    }
    certification
        .inEveryTrial()
        .forEach(promise ->
            line(
                CertificateText.result(promise.result()),
                CertificateText.inEveryTrial(promise) + world));
    CertificateText.gaps(certification).ifPresent(gaps -> line("omitted", gaps));
    line("replaced", new TestedSetup(certification).replacedPromises());
    objectives.stream()
        .flatMap(objective -> CertificateText.upperLimit(objective).stream())
        .forEach(limit -> line("upper limit", limit));
    Independence.of(certification).forEach(test -> line("independence", test.text()));
  }

  void print(List<SafetyFinding> safety) {
    safety.forEach(finding -> line(label(finding), finding.text()));
  }

  /** Two names are wider than the column. */
  private static String label(SafetyFinding finding) {
    return switch (finding.name()) {
      case SafetyFinding.OUTAGE -> "writes out";
      case SafetyFinding.DEGRADED -> "degraded";
      default -> finding.name();
    };
  }

  public void line(String label, String text) {
    out.printf("%-12s %s%n", label, TerminalText.line(text));
  }
}
