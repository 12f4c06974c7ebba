package dev.ordeal.certify;

import dev.ordeal.certificate.Certification;
import dev.ordeal.certificate.EarlierAttempt;
import dev.ordeal.certificate.FileKind;
import dev.ordeal.evidence.Sha256;
import dev.ordeal.evidence.StoredJson;
import dev.ordeal.world.AtomicFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The certifications that were begun with one signing key, so that a certificate can list the
 * earlier ones: a certification that is repeated often enough succeeds by chance. Each has a file
 * in a folder beside the key.
 */
public record AttemptLog(Path key, Path folder) {
  public static AttemptLog beside(Path key) {
    return new AttemptLog(
        key,
        key.resolveSibling(
            String.valueOf(key.getFileName()).replaceFirst("\\.pem$", "") + ".attempts"));
  }

  /** Attempts belong together if they test the same promises on the same scenarios and settings. */
  private Path folderOf(CertificationPlan plan) {
    List<String> identity = new ArrayList<>(List.of(plan.world(), plan.agent()));
    plan.promisesOfObjective()
        .forEach(promise -> identity.add(promise.name() + promise.terms() + promise.share()));
    plan.files().stream()
        .filter(file -> file.kind() == FileKind.SCENARIO || file.kind() == FileKind.CONFIGURATION)
        .forEach(file -> identity.add(file.sha256()));
    return folder.resolve(Sha256.of(String.join("\n", identity).getBytes(StandardCharsets.UTF_8)));
  }

  /** Notes that the certification has begun, unless that is known. */
  public void begin(CertificationPlan plan) {
    if (!Files.exists(fileOf(plan))) {
      write(plan, Optional.empty());
    }
  }

  public void end(CertificationPlan plan, Certification.Result result) {
    write(plan, Optional.of(result));
  }

  private Path fileOf(CertificationPlan plan) {
    return folderOf(plan).resolve(plan.started().toEpochMilli() + ".json");
  }

  /** A key may be in a read-only folder, as the secrets of a CI job are, or on another machine. */
  private boolean isKept() {
    return Files.exists(key)
        && Files.isWritable(
            Files.exists(folder) ? folder : folder.toAbsolutePath().resolveSibling(""));
  }

  private void write(CertificationPlan plan, Optional<Certification.Result> result) {
    if (!isKept()) {
      return;
    }
    try {
      Files.createDirectories(folderOf(plan));
      AtomicFile.write(
          fileOf(plan),
          StoredJson.LINES.writeValueAsString(new EarlierAttempt(plan.started(), result)) + "\n");
    } catch (IOException error) {
      throw new UncheckedIOException("could not write " + fileOf(plan), error);
    }
  }

  /**
   * The other attempts that began before this one ended, in their order; empty if no record can be
   * kept.
   */
  public Optional<List<EarlierAttempt>> before(CertificationState.Content content) {
    CertificationPlan plan = content.plan();
    Instant ended = content.ended();
    if (!Files.isDirectory(folderOf(plan))) {
      return isKept() ? Optional.of(List.of()) : Optional.empty();
    }
    try (var files = Files.list(folderOf(plan))) {
      return Optional.of(
          files
              .filter(file -> file.toString().endsWith(".json") && !file.equals(fileOf(plan)))
              .map(file -> StoredJson.read(file, StoredJson.LINES, EarlierAttempt.class, 1))
              .filter(attempt -> attempt.started().isBefore(ended))
              .sorted(Comparator.comparing(EarlierAttempt::started))
              .toList());
    } catch (IOException error) {
      throw new UncheckedIOException("could not read " + folderOf(plan), error);
    }
  }
}
