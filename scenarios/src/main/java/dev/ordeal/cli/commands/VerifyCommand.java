package dev.ordeal.cli.commands;

import dev.ordeal.certificate.CertificateText;
import dev.ordeal.certificate.Certification;
import dev.ordeal.certificate.SignedDrillRecord;
import dev.ordeal.certificate.StoredCertificate;
import dev.ordeal.certificate.TestedSetup;
import dev.ordeal.certificate.TrialSafety;
import dev.ordeal.certificate.VerificationKey;
import dev.ordeal.certify.CertificationPage;
import dev.ordeal.certify.CertifiedEvidence;
import dev.ordeal.certify.CertifiedSettings;
import dev.ordeal.certify.ChangedFiles;
import dev.ordeal.certify.OutdatedResults;
import dev.ordeal.certify.SignedResults;
import dev.ordeal.checks.Outcome;
import dev.ordeal.cli.options.ResultFiles;
import dev.ordeal.cli.output.ResultLines;
import dev.ordeal.cli.results.JudgedRun;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.safety.SafetyFinding;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.trials.AgentChoice;
import dev.ordeal.trials.RepeatCommand;
import dev.ordeal.world.AtomicFile;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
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
          + " signed with another key; 3 if it is out of date, a promise was not shown, evidence or"
          + " a certified file is missing, this release contradicts it, or no --key was given."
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

  @Option(
      names = "--without-files",
      description =
          "For readers who have only the certificate: accepts that the certified files are not"
              + " there.")
  private boolean withoutFiles;

  private final List<String> outOfDate = new ArrayList<>();
  private final List<String> contradictions = new ArrayList<>();

  /** What should have been compared, and could not be. */
  private final List<String> unchecked = new ArrayList<>();

  /** For {@code docker/ordeal/run-on-engine-host}, which then copies these files in. */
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
    ChangedFiles.Comparison files = ChangedFiles.compare(certification, folder);
    if (listsNotFound) {
      files.notFound().forEach(path -> out().println(path.toAbsolutePath()));
      return ExitCode.HELD;
    }
    SignedResults results = SignedResults.of(certification, file);
    CertifiedEvidence evidence = CertifiedEvidence.of(certification, results.plan(), folder);
    errors.addAll(evidence.changes());
    requireValidInput();
    contradictions.addAll(evidence.contradictions());
    if (!certification.hasCertainty()) {
      contradictions.addAll(OutdatedResults.contradictions(certification, evidence.trials()));
    }
    if (!withoutFiles && !files.absent().isEmpty()) {
      unchecked.add(
          "files that are missing; verify the certificate in its original folder, or pass"
              + " --without-files if you have only the certificate");
    }
    outOfDate.addAll(files.changes());
    if (certification.validUntil().isBefore(clock.instant())) {
      outOfDate.add(
          "the certificate expired on " + CertificateText.time(certification.validUntil()));
    }
    if (recentRun != null) {
      compare(certification, recentRun);
    }
    printClaims(certification, results, evidence);
    if (newPage != null) {
      Files.createDirectories(newPage.toAbsolutePath().resolveSibling(""));
      AtomicFile.save(newPage, certificate.currentPage(results.derived().objectives()));
      new ResultLines(out()).line("new page", newPage.toString());
    }
    printState(certificate, evidence, files);
    out().println(conclusion(certification, evidence, files));
    return ExitCode.of(outcome(certification, evidence));
  }

  private void compare(Certification certification, Path run) throws IOException {
    List<String> obstacles = new ArrayList<>();
    Optional<JudgedRun> judged = JudgedRun.of(run, Optional.empty(), obstacles);
    RunDescription description =
        judged.map(JudgedRun::evidence).orElseGet(() -> new RunFolder(run).read()).run();
    outOfDate.addAll(CertifiedSettings.changes(certification, description));
    judged
        .map(found ->
            AgentChoice.under(
                    Optional.of(RepeatCommand.agentWithTimes(description)),
                    found.scenario(),
                    new Problems())
                .orElse(found.scenario()))
        .flatMap(scenario -> CertifiedSettings.changes(certification, scenario.plan()))
        .ifPresentOrElse(
            outOfDate::addAll,
            () ->
                unchecked.add(
                    "the settings of %s: %s"
                        .formatted(
                            run,
                            obstacles.stream()
                                .findFirst()
                                .orElse("the certificate records none"))));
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

  private Outcome outcome(Certification certification, CertifiedEvidence evidence) {
    if (key == null) {
      return Outcome.INCONCLUSIVE;
    }
    Outcome result = CertificationPage.outcome(certification.result());
    return outOfDate.isEmpty()
            && contradictions.isEmpty()
            && unchecked.isEmpty()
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
      StoredCertificate certificate, CertifiedEvidence evidence, ChangedFiles.Comparison files) {
    var lines = new ResultLines(out());
    lines.line("evidence", evidence.describe());
    evidence.deleted().forEach(run -> lines.line("missing", run.toString()));
    contradictions.forEach(text -> lines.line("contradicts", text));
    if (!files.absent().isEmpty()) {
      lines.line(
          "files", "not found, so not checked for changes: " + String.join(", ", files.absent()));
    }
    Stream.concat(unchecked.stream(), files.notComparable().stream())
        .forEach(text -> lines.line("not compared", text));
    if (certificate.hasPageOfOtherVersion()) {
      lines.line(
          "page",
          "unchanged, but written by another version of Ordeal; rely on the lines above, or write"
              + " a current page with --page FILE");
    }
    outOfDate.forEach(text -> lines.line("out of date", text));
    lines.line("signed", "with the key " + certificate.keyInside().fingerprint());
  }

  private String conclusion(
      Certification certification, CertifiedEvidence evidence, ChangedFiles.Comparison files) {
    if (key == null) {
      return "Inconclusive: the signer was not verified, because anyone can embed a key in a"
          + " certificate. Pass the key that the signer gave you with --key PUBLIC.";
    }
    if (!contradictions.isEmpty()) {
      return evidence.contradictions().isEmpty()
          ? "Genuine, but the corrected rules of this release contradict it."
          : "Genuine, but its evidence now contradicts it.";
    }
    if (!evidence.deleted().isEmpty()) {
      return "Genuine, but some of its evidence is missing.";
    }
    if (!outOfDate.isEmpty()) {
      return "Genuine, but out of date.";
    }
    if (!unchecked.isEmpty()) {
      return "Genuine, but it is unknown whether it is up to date.";
    }
    String state = files.absent().isEmpty() ? "Genuine and up to date" : "Genuine and not expired";
    return switch (certification.result()) {
      case SHOWN ->
          SafetyFinding.qualified(
                  state,
                  true,
                  SafetyFinding.violations(
                      TrialSafety.withNumbers(certification, evidence.trials())))
              + ".";
      case NOT_SHOWN -> state + ", but a promise was not shown (exit code 3).";
      case REFUTED -> state + ", but a promise was refuted (exit code 1).";
    };
  }
}
