package dev.ordeal.certify;

import dev.ordeal.certificate.Certification;
import dev.ordeal.certificate.FileKind;
import dev.ordeal.certificate.TestedFile;
import dev.ordeal.certificate.TestedSetup;
import dev.ordeal.environment.plan.KeptPasswords;
import dev.ordeal.evidence.SecretMask;
import dev.ordeal.evidence.Sha256;
import dev.ordeal.language.ScenarioSecrets;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds the files that have changed since certification. */
public final class ChangedFiles {

  private ChangedFiles() {}

  /**
   * The certified files, compared with those at their places.
   *
   * @param changes a message for each file that is different now
   * @param absent the names of the files that are not there, and so were not compared
   * @param notComparable what a certificate does not contain, or has from Ordeal itself
   * @param notFound the paths of those files, and of the missing files among the changes
   */
  public record Comparison(
      List<String> changes, List<String> absent, List<String> notComparable, List<Path> notFound) {}

  /** Compares the certified files with those at their places from {@code folder} on. */
  public static Comparison compare(Certification certification, Path folder) {
    List<String> changes = new ArrayList<>();
    List<Path> expected = new ArrayList<>();
    List<Path> missing = new ArrayList<>();
    List<String> notComparable = new ArrayList<>();
    List<TestedFile> files = certification.tested().files();
    for (TestedFile file : files) {
      Path now = folder.resolve(file.path());
      if (file.kind() == FileKind.SCENARIO
          ? file.text().contains(SecretMask.HIDDEN)
          : KeptPasswords.wereRemovedFrom(file.text())) {
        notComparable.add(
            "the %s in %s, which a certificate never contains"
                .formatted(
                    file.kind() == FileKind.SCENARIO
                        ? "application's secrets"
                        : "passwords or commands",
                    now.getFileName()));
      }
      if (!Files.isRegularFile(now) && TestedFiles.isFromOrdeal(file)) {
        notComparable.add(file.path() + ", which came from Ordeal; the certificate has its text");
      } else if (ProjectHashes.areIn(file)) {
        ProjectHashes.changed(file, folder).forEach(each -> changes.add(changed(each)));
        expected.addAll(ProjectHashes.files(file, folder));
      } else if (!TakenOverFiles.areIn(file) && !file.path().endsWith(TestedSetup.CONFIGURATION)) {
        expected.add(now);
      }
      if (Files.isRegularFile(now) && !isSame(file.sha256(), now)) {
        changes.add(changed(now));
      }
      if (file.kind() == FileKind.ENVIRONMENT) {
        for (TakenOverFiles.Hashed taken : TakenOverFiles.of(file, files)) {
          Path configuration = now.resolveSibling(taken.path());
          if (Files.isRegularFile(configuration)) {
            if (!isSame(taken.sha256(), configuration)) {
              changes.add(changed(configuration));
            }
          } else if (Files.isRegularFile(now)) {
            missing.add(configuration);
            changes.add(
                "%s:1:1: the file is missing, but %s refers to it".formatted(configuration, now));
          } else {
            expected.add(configuration);
          }
        }
      }
    }
    List<Path> absent = expected.stream().filter(file -> !Files.isRegularFile(file)).toList();
    return new Comparison(
        changes,
        absent.stream().map(file -> String.valueOf(file.getFileName())).distinct().toList(),
        notComparable,
        Stream.concat(absent.stream(), missing.stream()).distinct().toList());
  }

  private static String changed(Path file) {
    return file + ":1:1: the file has changed since certification; restore it or certify again";
  }

  private static boolean isSame(String sha256, Path now) {
    try {
      // The certified text is that of the file without its byte order mark and secrets, in UTF-8.
      return Sha256.matches(sha256, Files.readAllBytes(now))
          || TextFile.read(now, new Problems()).stream()
              .flatMap(text ->
                  Stream.of(
                      text, ScenarioSecrets.removedFrom(text), KeptPasswords.removedFrom(text)))
              .anyMatch(text -> Sha256.matches(sha256, text.getBytes(StandardCharsets.UTF_8)));
    } catch (IOException error) {
      throw new UncheckedIOException("could not read " + now, error);
    }
  }
}
