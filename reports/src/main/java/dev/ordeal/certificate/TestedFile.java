package dev.ordeal.certificate;

import static dev.ordeal.certificate.Validation.requirePath;

import dev.ordeal.evidence.Sha256;
import java.nio.charset.StandardCharsets;

/**
 * A file that decided what was tested.
 *
 * @param path relative to the folder of the certificate, with slashes, so that a change of the file
 *     is noticed; the bare name if it is part of Ordeal
 * @param sha256 of the text in UTF-8
 */
public record TestedFile(FileKind kind, String path, String sha256, String text) {
  public TestedFile {
    requirePath(path);
  }

  public static TestedFile of(FileKind kind, String path, String text) {
    return new TestedFile(kind, path, Sha256.of(text.getBytes(StandardCharsets.UTF_8)), text);
  }
}
