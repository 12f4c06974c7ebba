package dev.ordeal.certificate;

import java.time.Instant;
import java.util.Optional;

/**
 * An earlier certification of the same objective.
 *
 * @param result empty if it was not finished
 */
public record EarlierAttempt(Instant started, Optional<Certification.Result> result) {
  /** {@code 2026-12-22 08:41 UTC, refuted}. */
  String text() {
    return CertificateText.time(started)
        + ", "
        + result.map(CertificateText::result).orElse("not finished");
  }
}
