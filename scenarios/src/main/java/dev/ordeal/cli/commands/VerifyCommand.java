package dev.ordeal.cli.commands;

import dev.ordeal.certificate.CertificateText;
import dev.ordeal.certificate.Certification;
import dev.ordeal.certificate.SignedDrillRecord;
import dev.ordeal.certificate.StoredCertificate;
import dev.ordeal.certificate.TestedSetup;
import dev.ordeal.certificate.VerificationKey;
import dev.ordeal.certify.CertificationPage;
import dev.ordeal.certify.CertifiedEvidence;
import dev.ordeal.certify.CertifiedState;
import dev.ordeal.certify.ObjectiveChecks;
import dev.ordeal.certify.SignedResults;
import dev.ordeal.checks.Outcome;
import dev.ordeal.cli.options.ResultFiles;
import dev.ordeal.cli.output.ResultLines;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.world.AtomicFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Verifies a certificate, and the files next to it; needs no container engine. */
@Command(
    name = "verify",
    description = {
      "Verifies the signature and contents of a certificate or drill record; starts nothing.",
      "If the certified files and evidence are next to it, also checks them for changes and judges"
          + " the runs again.",
      "Exit codes: 0 if it is genuine and up to date, and all promises were shown; 1 if it is"
          + " genuine and a promise was refuted; 2 if it was modified, is inconsistent or was"
          + " signed with another key; 3 if it is out of date, a promise was not shown, evidence"
          + " is missing, or no --key was given."
    })
public final class VerifyCommand extends Subcommand {
  private final InstantSource clock;

  @Parameters(paramLabel = "FILE", description = "The certificate: NAME.html or NAME.json.")
  private Path file = Path.of("");

  @Option(
      names = "--key",
      paramLabel = "PUBLIC",
      description =
          "The signer's public key, as a PEM file or a fingerprint. Get it from the signer, not"
              + " from the certificate.")
  private @Nullable String key;

  @Option(
      names = "--run",
      paramLabel = "FOLDER",
      description =
          "Folder of a recent run; reports the versions and settings that differ from the"
              + " certified ones.")
  private @Nullable Path recentRun;

  @Option(
      names = "--page",
      paramLabel = "FILE",
      description =
          "Also renders the signed data in the current page layout, to a new file. Useful for"
              + " certificates from older releases.")
  private @Nullable Path newPage;

  /** For {@code docker/ordeal/run-beside-engine}, which then copies these files in. */
  @Option(
      names = "--list-not-found",
      hidden = true,
      description = "Only prints the paths of the certified files that were not found.")
  private boolean listsNotFound;

  VerifyCommand() {
    this(InstantSource.system());
  }

  /**
   * @param clock decides whether a certificate is too old
   */
  VerifyCommand(InstantSource clock) {
    this.clock = clock;
  }

  @Override
  ExitCode run() throws IOException {
    problemOfNewPage().ifPresent(errors::add);
    requireValidInput();
    Optional<SignedDrillRecord> drill = SignedDrillRecord.read(file);
    if (listsNotFound && (key == null || drill.isPresent())) {
      // Only a trusted signer may choose files to be copied, and a drill's record names none.
      return ExitCode.HELD;
    }
    if (drill.isPresent()) {
      if (newPage != null || recentRun != null) {
        throw invalidInput("--page and --run are only for certificates; remove them");
      }
      return new DrillVerification(file, drill.get()).print(Optional.ofNullable(key), out());
    }
    StoredCertificate certificate = StoredCertificate.read(file);
    Certification certification = certificate.certification();
    errors.addAll(
        certificate.changes(
            key(certificate),
            () -> Optional.of(SignedResults.of(certification, file).derived().objectives())));
    requireValidInput();
    Path folder = file.resolveSibling("");
    CertifiedState.Comparison files = CertifiedState.compare(certification, folder);
    if (listsNotFound) {
      files.notFound().forEach(path -> out().println(path.toAbsolutePath()));
      return ExitCode.HELD;
    }
    SignedResults results = SignedResults.of(certification, file);
    CertifiedEvidence evidence =
        CertifiedEvidence.of(certification, ObjectiveChecks.of(results.plan(), file), folder);
    errors.addAll(evidence.changes());
    requireValidInput();
    List<String> outOfDate = new ArrayList<>(files.changes());
    if (certification.validUntil().isBefore(clock.instant())) {
      outOfDate.add(
          "the certificate expired on " + CertificateText.time(certification.validUntil()));
    }
    Optional.ofNullable(recentRun)
        .map(run -> CertifiedState.changes(certification, new RunFolder(run).read().run()))
        .ifPresent(outOfDate::addAll);
    printClaims(certification, results, evidence);
    if (newPage != null) {
      Files.createDirectories(newPage.toAbsolutePath().resolveSibling(""));
      AtomicFile.save(newPage, certificate.currentPage(results.derived().objectives()));
      new ResultLines(out()).line("new page", newPage.toString());
    }
    printState(certificate, evidence, files, outOfDate);
    return ExitCode.of(outcome(certification, evidence, outOfDate));
  }

  /** Never overwrites a file, since the originally signed page cannot be recreated. */
  private Optional<String> problemOfNewPage() {
    return newPage != null && Files.exists(newPage)
        ? Optional.of("--page: " + newPage + " already exists; specify a new file")
        : ResultFiles.problem("--page", newPage);
  }

  /** The key that was given, as a file or a fingerprint; otherwise the one inside. */
  private VerificationKey key(StoredCertificate certificate) {
    if (key == null) {
      return certificate.keyInside();
    }
    String digits = key.replace(":", "").toLowerCase(Locale.ROOT);
    return digits.matches("[0-9a-f]{64}")
        ? certificate.keyInside(digits)
        : VerificationKey.read(Path.of(key));
  }

  private Outcome outcome(
      Certification certification, CertifiedEvidence evidence, List<String> outOfDate) {
    if (key == null) {
      return Outcome.INCONCLUSIVE;
    }
    Outcome result = CertificationPage.outcome(certification.result());
    return outOfDate.isEmpty()
            && evidence.contradictions().isEmpty()
            && evidence.deleted().isEmpty()
        ? result
        : result.worse(Outcome.INCONCLUSIVE);
  }

  private void printClaims(
      Certification certification, SignedResults results, CertifiedEvidence evidence) {
    PrintWriter out = out();
    out.println(TerminalText.line(CertificateText.title(certification)));
    var lines = new ResultLines(out);
    lines.print(certification, results.derived().objectives(), evidence.trials());
    var setup = new TestedSetup(certification);
    lines.line("agent", setup.agent());
    lines.line("environment", setup.environment());
    lines.line("load", setup.load());
    lines.line("run in", setup.world());
    lines.line("attempts", setup.attempts());
    certification.notShown().forEach(text -> lines.line("not covered", text));
    lines.line(
        "tested",
        "until %s, valid until %s"
            .formatted(
                CertificateText.time(certification.ended()),
                CertificateText.time(certification.validUntil())));
  }

  private void printState(
      StoredCertificate certificate,
      CertifiedEvidence evidence,
      CertifiedState.Comparison files,
      List<String> outOfDate) {
    PrintWriter out = out();
    var lines = new ResultLines(out);
    lines.line("evidence", evidence.describe());
    evidence.deleted().forEach(run -> lines.line("missing", run.toString()));
    evidence.contradictions().forEach(text -> lines.line("contradicts", text));
    if (!files.absent().isEmpty()) {
      lines.line(
          "files", "not found, so not checked for changes: " + String.join(", ", files.absent()));
    }
    if (certificate.hasPageOfOtherVersion()) {
      lines.line(
          "page",
          "unchanged, but written by another version of Ordeal; rely on the lines above, or write"
              + " a current page with --page FILE");
    }
    outOfDate.forEach(text -> lines.line("out of date", text));
    lines.line("signed", "with the key " + certificate.keyInside().fingerprint());
    if (key == null) {
      out.println(
          "Inconclusive: the signer was not verified, because anyone can embed a key in a"
              + " certificate. Pass the key that the signer gave you with --key PUBLIC.");
    } else if (!evidence.contradictions().isEmpty()) {
      out.println("Genuine, but its evidence now contradicts it.");
    } else if (!evidence.deleted().isEmpty()) {
      out.println("Genuine, but some of its evidence is missing.");
    } else if (!outOfDate.isEmpty()) {
      out.println("Genuine, but out of date.");
    } else {
      out.println(
          switch (certificate.certification().result()) {
            case SHOWN -> "Genuine and up to date.";
            case NOT_SHOWN -> "Genuine and up to date, but a promise was not shown (exit code 3).";
            case REFUTED -> "Genuine and up to date, but a promise was refuted (exit code 1).";
          });
    }
  }
}
