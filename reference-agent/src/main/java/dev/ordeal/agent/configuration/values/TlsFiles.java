package dev.ordeal.agent.configuration.values;

import java.nio.file.Path;
import java.util.Optional;

/**
 * PEM files of one side of a TLS connection.
 *
 * @param certificate may contain the whole chain and, without a key file, the key
 * @param keyPassword decrypts the key
 * @param authorities the authorities that must have signed the peer's certificate
 */
public record TlsFiles(
    Optional<Path> certificate,
    Optional<Path> key,
    Optional<String> keyPassword,
    Optional<Path> authorities) {
  public static final TlsFiles NONE =
      new TlsFiles(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

  /** The file that contains the private key. */
  public Optional<Path> keyOrCertificate() {
    return key.or(() -> certificate);
  }

  @Override
  public String toString() {
    return "TlsFiles[" + certificate + ", " + key + ", " + authorities + "]";
  }
}
