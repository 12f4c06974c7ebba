package dev.ordeal.cli.commands;

import dev.ordeal.certificate.CertificateText;
import dev.ordeal.certificate.Certification;
import dev.ordeal.certificate.StoredCertificate;
import dev.ordeal.certificate.TestedSetup;
import dev.ordeal.certificate.VerificationKey;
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
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Verifies a certificate, and what lies beside it; needs no container engine. */
@Command(
    name = "verify",
    mixinStandardHelpOptions = true,
    description = {
      "Verifies a certificate, its page or its data; starts nothing.",
      "Files and evidence that it names are compared and judged again where they lie beside it.",
      "Exit code 0: genuine, in date, and everything was shown; 1: genuine, and a promise was"
          + " refuted; 2: changed, inconsistent, or signed by somebody else; 3: out of date,"
          + " something was not shown, kept evidence is missing, or no --key was given."
    })
public final class VerifyCommand implements Callable<Integer> {
  private final InstantSource clock;

  @Parameters(paramLabel = "FILE", description = "The certificate: NAME.html or NAME.json.")
  private Path file = Path.of("");

  @Option(
      names = "--key",
      paramLabel = "PUBLIC",
      description =
          "The signer's public key, a PEM file, or its fingerprint; from the signer, not from the"
              + " certificate.")
  private @Nullable String key;

  @Option(
      names = "--run",
      paramLabel = "FOLDER",
      description =
          "The folder of a run of today: says which versions and settings are no longer those that"
              + " were certified.")
  private @Nullable Path today;

  @Option(
      names = "--page",
      paramLabel = "FILE",
      description =
          "Also writes the page of this release from the unchanged signed data, to a new file; for"
              + " certificates of older releases.")
  private @Nullable Path newPage;

  @Spec private CommandLine.Model.CommandSpec spec;

  VerifyCommand() {
    this(InstantSource.system());
  }

  /**
   * @param clock decides whether a certificate is too old
   */
  public VerifyCommand(InstantSource clock) {
    this.clock = clock;
  }

  @Override
  public Integer call() throws IOException {
    Optional<String> problem = problemOfNewPage();
    if (problem.isPresent()) {
      return refuse(List.of(problem.get()));
    }
    StoredCertificate certificate = StoredCertificate.read(file);
    Certification certification = certificate.certification();
    List<String> changes =
        certificate.changes(
            key(certificate),
            () -> Optional.of(SignedResults.of(certification, file).derived().objectives()));
    if (!changes.isEmpty()) {
      return refuse(changes);
    }
    Path folder = file.resolveSibling("");
    SignedResults results = SignedResults.of(certification, file);
    CertifiedEvidence evidence =
        CertifiedEvidence.of(certification, ObjectiveChecks.of(results.plan(), file), folder);
    if (!evidence.changes().isEmpty()) {
      return refuse(evidence.changes());
    }
    CertifiedState.Comparison files = CertifiedState.compare(certification, folder);
    List<String> outOfDate = new ArrayList<>(files.changes());
    if (certification.validUntil().isBefore(clock.instant())) {
      outOfDate.add(
          "it was valid until " + CertificateText.time(certification.validUntil()) + " only");
    }
    Optional.ofNullable(today)
        .map(run -> CertifiedState.changes(certification, new RunFolder(run).read().run()))
        .ifPresent(outOfDate::addAll);
    printClaims(certification, results, evidence);
    if (newPage != null) {
      Files.createDirectories(newPage.toAbsolutePath().resolveSibling(""));
      Files.writeString(newPage, certificate.currentPage(results.derived().objectives()));
      new ResultLines(spec.commandLine().getOut()).line("new page", newPage.toString());
    }
    printState(certificate, evidence, files, outOfDate);
    return ExitCode.of(outcome(certification, evidence, outOfDate)).number();
  }

  /** The page that was signed cannot be made again, so none is overwritten. */
  private Optional<String> problemOfNewPage() {
    return newPage != null && Files.exists(newPage)
        ? Optional.of("--page: " + newPage + " already exists; a new file")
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

  private int refuse(List<String> changes) {
    changes.forEach(spec.commandLine().getErr()::println);
    return ExitCode.BAD_INPUT.number();
  }

  private Outcome outcome(
      Certification certification, CertifiedEvidence evidence, List<String> outOfDate) {
    if (key == null) {
      return Outcome.INCONCLUSIVE;
    }
    Outcome result =
        switch (certification.result()) {
          case SHOWN -> Outcome.PASS;
          case NOT_SHOWN -> Outcome.INCONCLUSIVE;
          case REFUTED -> Outcome.FAIL;
        };
    return outOfDate.isEmpty()
            && evidence.contradictions().isEmpty()
            && evidence.deleted().isEmpty()
        ? result
        : result.worse(Outcome.INCONCLUSIVE);
  }

  private void printClaims(
      Certification certification, SignedResults results, CertifiedEvidence evidence) {
    PrintWriter out = spec.commandLine().getOut();
    out.println(TerminalText.line(CertificateText.title(certification)));
    var lines = new ResultLines(out);
    lines.print(certification, results.derived().objectives(), evidence.trials());
    var setup = new TestedSetup(certification);
    lines.line("agent", setup.agent());
    lines.line("environment", setup.environment());
    lines.line("load", setup.load());
    lines.line("played in", setup.world());
    lines.line("attempts", setup.attempts());
    certification.notShown().forEach(words -> lines.line("not covered", words));
    lines.line(
        "tried",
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
    PrintWriter out = spec.commandLine().getOut();
    var lines = new ResultLines(out);
    lines.line("evidence", evidence.words());
    evidence.deleted().forEach(run -> lines.line("missing", run.toString()));
    evidence.contradictions().forEach(words -> lines.line("contradicts", words));
    if (!files.absent().isEmpty()) {
      lines.line("files", "not here, so not compared: " + String.join(", ", files.absent()));
    }
    if (certificate.hasPageOfOtherVersion()) {
      lines.line(
          "page",
          "as it was signed; another version of Ordeal made it, so go by the lines above, or write"
              + " a new one with --page FILE");
    }
    outOfDate.forEach(words -> lines.line("out of date", words));
    lines.line("signed", "by the key " + certificate.keyInside().fingerprint());
    if (key == null) {
      out.println(
          "Inconclusive: the key inside proves nothing, since anybody can make one. --key PUBLIC"
              + " checks against the one that the signer gave you.");
    } else if (!evidence.contradictions().isEmpty()) {
      out.println("Genuine, but its evidence says something else now.");
    } else if (!evidence.deleted().isEmpty()) {
      out.println("Genuine, but some of its evidence is missing.");
    } else if (!outOfDate.isEmpty()) {
      out.println("Genuine, but out of date.");
    } else {
      out.println(
          switch (certificate.certification().result()) {
            case SHOWN -> "Genuine and in date.";
            case NOT_SHOWN -> "Genuine and in date, but a promise was not shown (exit code 3).";
            case REFUTED -> "Genuine and in date, but a promise was refuted (exit code 1).";
          });
    }
  }
}
