package dev.ordeal.certificate;

import dev.ordeal.certificate.Certification.Objective;
import dev.ordeal.evidence.Sha256;
import dev.ordeal.evidence.UnreadableEvidence;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A certificate that was read from its page or its data, with what can be checked in it alone. */
public final class StoredCertificate {
  /** Larger files are not certificates; they would only use up the memory. */
  private static final long MAX_BYTES = 64 << 20;

  private static final int SHOWN = 60;

  private final Path file;
  private final Optional<String> page;
  private final Envelope envelope;
  private final Statement statement;

  private StoredCertificate(Path file, Optional<String> page, Envelope envelope) {
    this.file = file;
    this.page = page;
    this.envelope = envelope;
    this.statement = Statement.read(envelope.payloadBytes(), file.toString());
  }

  /**
   * Reads a page or its data. Line ends of another system are converted, since mail and version
   * control change them.
   *
   * @throws UnreadableEvidence when it is neither, or damaged
   */
  public static StoredCertificate read(Path file) {
    String text = text(file);
    if (!text.stripLeading().startsWith("<")) {
      if (!text.isBlank() && !text.contains("payload")) {
        throw new UnreadableEvidence(
            file + ":1:1: this is not a certificate; specify a certificate.html or its JSON file");
      }
      return new StoredCertificate(file, Optional.empty(), Envelope.read(text, file.toString()));
    }
    int start = text.indexOf(CertificatePage.ENVELOPE_START);
    int from = start + CertificatePage.ENVELOPE_START.length();
    int to = start < 0 ? -1 : text.indexOf(CertificatePage.ENVELOPE_END, from);
    if (to < 0) {
      throw new UnreadableEvidence(
          file
              + ":1:1: this page holds no signed data; it is not a certificate, or it was changed");
    }
    return new StoredCertificate(
        file, Optional.of(text), Envelope.read(text.substring(from, to), file.toString()));
  }

  static String text(Path file) {
    try {
      if (Files.isDirectory(file)) {
        throw new UnreadableEvidence(
            file + ":1:1: this is a folder; specify the certificate.html in it");
      }
      if (!Files.isRegularFile(file)) {
        throw new UnreadableEvidence(file + ":1:1: there is no such file; check the path");
      }
      if (Files.size(file) > MAX_BYTES) {
        throw new UnreadableEvidence(
            file
                + ":1:1: the file is too large to be a certificate; specify a file that `ordeal"
                + " certify` wrote");
      }
      return new String(Files.readAllBytes(file), StandardCharsets.UTF_8).replace("\r\n", "\n");
    } catch (IOException error) {
      throw new UncheckedIOException("could not read " + file, error);
    }
  }

  public Certification certification() {
    return statement.predicate().ordealCertification().certification();
  }

  /** The key in the certificate itself. It proves nothing: a forger would write their own. */
  public VerificationKey keyInside() {
    String encoded = statement.predicate().ordealCertification().publicKey();
    try {
      return VerificationKey.of(Base64.getDecoder().decode(encoded), file.toString());
    } catch (IllegalArgumentException noBase64) {
      throw new UnreadableEvidence(
          file + ":1:1: the public key in the certificate is damaged; get another copy of it",
          noBase64);
    }
  }

  /**
   * The key in the certificate, if it has {@code fingerprint}; nobody can make another key with it.
   *
   * @throws UnreadableEvidence when it is another key
   */
  public VerificationKey keyInside(String fingerprint) {
    VerificationKey inside = keyInside();
    if (!inside.fingerprint().equals(fingerprint)) {
      throw new UnreadableEvidence(otherKey(fingerprint));
    }
    return inside;
  }

  private String otherKey(String fingerprint) {
    return "%s:1:1: the certificate was signed with another key, whose fingerprint is %s; the key that you gave has %s"
        .formatted(file, keyInside().fingerprint(), fingerprint);
  }

  /**
   * The inconsistencies of the certificate, each with its position; empty if it is as it was signed
   * by {@code key}. A page of {@link #currentPage} is accepted too, also in the wording of {@link
   * Format4Page}.
   *
   * @param derived gives the argument of that method; called only for data that {@code key} signed
   */
  public List<String> changes(VerificationKey key, Supplier<Optional<List<Objective>>> derived) {
    if (!envelope.isSignedBy(key)) {
      return List.of(
          envelope.isSignedBy(keyInside())
              ? otherKey(key.fingerprint())
              : file + ":1:1: the certificate's data was changed: it does not match the signature");
    }
    List<String> changes = new ArrayList<>();
    if (!envelope.keyId().equals(key.fingerprint())) {
      changes.add(file + ":1:1: the key ID in the certificate was changed");
    }
    certification().tested().files().stream()
        .filter(
            each -> !Sha256.of(each.text().getBytes(StandardCharsets.UTF_8)).equals(each.sha256()))
        .forEach(each ->
            changes.add(
                file + ":1:1: the stored text of " + each.path() + " does not match its hash"));
    if (!statement.predicate().result().equals(Statement.result(certification()))) {
      changes.add(
          file + ":1:1: the overall result does not follow from the results of the promises");
    }
    page.flatMap(written -> changeOfPage(written, derived)).ifPresent(changes::add);
    return changes;
  }

  /**
   * The page that this version of Ordeal makes of the signed data, with the unchanged envelope.
   *
   * @param derived the objectives as they follow from the trials: certificates of version 1 have
   *     two-sided limits, and the page shows one-sided ones
   */
  public String currentPage(List<Objective> derived) {
    return CertificatePage.with(
        CertificatePage.of(certification().with(derived), keyInside()), envelope);
  }

  /** Whether it is a page that this version of Ordeal cannot compare with its data. */
  public boolean hasPageOfOtherVersion() {
    return !isPageOfThisVersion() && page.filter(this::hasSignedHash).isPresent();
  }

  private boolean isPageOfThisVersion() {
    return statement.predicate().ordealCertification().page().format() == CertificatePage.FORMAT;
  }

  private Optional<String> changeOfPage(
      String written, Supplier<Optional<List<Objective>>> derived) {
    if (isPageOfThisVersion()) {
      return firstDifference(currentPage(certification().objectives()), written);
    }
    return hasSignedHash(written)
            || derived
                .get()
                .map(this::currentPage)
                .filter(
                    current -> written.equals(current) || written.equals(Format4Page.of(current)))
                .isPresent()
        ? Optional.empty()
        : Optional.of(file + ":1:1: the page was changed after it was signed");
  }

  private boolean hasSignedHash(String written) {
    String withoutData = written.replace(envelope.json(), "");
    return Sha256.of(withoutData.getBytes(StandardCharsets.UTF_8))
        .equals(statement.predicate().ordealCertification().page().sha256());
  }

  private Optional<String> firstDifference(String expected, String found) {
    int at = Arrays.mismatch(expected.toCharArray(), found.toCharArray());
    if (at < 0) {
      return Optional.empty();
    }
    int line = (int) found.substring(0, at).chars().filter(each -> each == '\n').count() + 1;
    int lineStart = found.lastIndexOf('\n', at - 1) + 1;
    return Optional.of(
        "%s:%d:%d: the page does not match its signed data: found `%s`, expected `%s`"
            .formatted(file, line, at - lineStart + 1, near(found, at), near(expected, at)));
  }

  /** The line around {@code at}, shortened. */
  private static String near(String text, int at) {
    int from = Math.max(text.lastIndexOf('\n', at - 1) + 1, at - SHOWN / 2);
    int end = text.indexOf('\n', at);
    return text.substring(from, Math.min(end < 0 ? text.length() : end, at + SHOWN / 2));
  }
}
