package dev.ordeal.certificate;

import static dev.ordeal.certificate.Validation.requirePath;

/**
 * A certificate's reference to a run folder that was kept as evidence.
 *
 * @param path relative to the folder of the certificate, with slashes
 * @param sha256 the hash of its file {@code SHA256SUMS}, which has the hashes of all others: see
 *     {@link dev.ordeal.evidence.RunFolder#sha256}
 */
public record KeptEvidence(String path, String sha256) {
  public KeptEvidence {
    requirePath(path);
  }
}
