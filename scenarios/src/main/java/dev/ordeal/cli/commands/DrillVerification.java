package dev.ordeal.cli.commands;

import dev.ordeal.certificate.DrillRecord;
import dev.ordeal.certificate.SignedDrillRecord;
import dev.ordeal.certificate.VerificationKey;
import dev.ordeal.checks.Outcome;
import dev.ordeal.cli.output.ResultLines;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.evidence.UnreadableEvidence;
import dev.ordeal.terminal.ExitCode;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/** Checks a signed drill record for {@code verify}, once its signature was found valid. */
record DrillVerification(Path file, SignedDrillRecord signed) {
  /**
   * @param key the signer's, as a file or fingerprint
   * @throws UnreadableEvidence if another key has signed it, or its evidence was changed
   */
  ExitCode print(Optional<String> key, PrintWriter out) {
    String signer = signed.signer().fingerprint();
    if (key.map(DrillVerification::fingerprint)
        .filter(given -> !given.equals(signer))
        .isPresent()) {
      throw new UnreadableEvidence(
          file + ":1:1: the record was signed with another key, whose fingerprint is " + signer);
    }
    DrillRecord record = signed.record();
    long present = record.runs().stream().filter(this::hasEvidence).count();
    var lines = new ResultLines(out);
    lines.line("drill on", record.cluster());
    record.facts().forEach(lines::line);
    for (DrillRecord.Entry run : record.runs()) {
      out.println();
      lines.line(run.outcome().text(), run.scenario());
      run.actions().forEach(action -> lines.line("done", action));
      run.measured().forEach(finding -> lines.line(finding.name(), finding.text()));
    }
    out.println();
    lines.line(
        "evidence",
        "%d of %d runs are next to the record, and unchanged"
            .formatted(present, record.runs().size()));
    lines.line(
        "signature",
        key.isPresent()
            ? "genuine"
            : "valid for the key "
                + signer
                + ", but anybody can sign; add --key with the signer's");
    out.println(DrillRecord.CLAIM);
    return ExitCode.of(key.isPresent() ? record.outcome() : Outcome.INCONCLUSIVE);
  }

  private static String fingerprint(String key) {
    String digits = key.replace(":", "").toLowerCase(Locale.ROOT);
    return digits.matches("[0-9a-f]{64}")
        ? digits
        : VerificationKey.read(Path.of(key)).fingerprint();
  }

  private boolean hasEvidence(DrillRecord.Entry run) {
    var folder = new RunFolder(file.resolveSibling(run.folder()));
    if (!Files.isDirectory(folder.path())) {
      return false;
    }
    if (!folder.changes().isEmpty() || !folder.sha256().orElse("").equals(run.sha256())) {
      throw new UnreadableEvidence(
          folder.path() + ":1:1: the run was changed after the record was signed");
    }
    return true;
  }
}
