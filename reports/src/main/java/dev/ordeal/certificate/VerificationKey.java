package dev.ordeal.certificate;

import dev.ordeal.evidence.Sha256;
import dev.ordeal.evidence.UnreadableEvidence;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;

/** An Ed25519 public key, with which signatures are checked. */
public final class VerificationKey {
  static final String ALGORITHM = "Ed25519";

  private final PublicKey key;

  VerificationKey(PublicKey key) {
    this.key = key;
  }

  /**
   * The public key in a PEM file.
   *
   * @throws UnreadableEvidence when there is none
   */
  public static VerificationKey read(Path file) {
    if (!Files.isRegularFile(file)) {
      throw new UnreadableEvidence(file + ":1:1: there is no such file; check the path");
    }
    try {
      String text = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
      return Pem.PUBLIC_KEY
          .find(text)
          .map(key -> of(key, file.toString()))
          .orElseThrow(() ->
              new UnreadableEvidence(
                  file + ":1:1: no public key found; specify a PEM file with `BEGIN PUBLIC KEY`"));
    } catch (IOException error) {
      throw new UncheckedIOException("could not read " + file, error);
    }
  }

  /**
   * @param encoded the SubjectPublicKeyInfo
   * @param source the file, for the message
   */
  static VerificationKey of(byte[] encoded, String source) {
    try {
      return new VerificationKey(
          KeyFactory.getInstance(ALGORITHM).generatePublic(new X509EncodedKeySpec(encoded)));
    } catch (GeneralSecurityException error) {
      throw new UnreadableEvidence(
          source + ":1:1: the public key is not an Ed25519 key; specify the signer's public key",
          error);
    }
  }

  /** The SHA-256 of the SubjectPublicKeyInfo, as 64 hexadecimal digits. */
  public String fingerprint() {
    return Sha256.of(key.getEncoded());
  }

  /** The SubjectPublicKeyInfo in Base64. */
  String encoded() {
    return Base64.getEncoder().encodeToString(key.getEncoded());
  }

  String pem() {
    return Pem.PUBLIC_KEY.text(key.getEncoded());
  }

  /** Whether {@code signature} is that of {@code message} under this key. */
  boolean verifies(byte[] message, byte[] signature) {
    try {
      Signature check = Signature.getInstance(ALGORITHM);
      check.initVerify(key);
      check.update(message);
      return check.verify(signature);
    } catch (GeneralSecurityException malformed) {
      return false;
    }
  }
}
