package dev.ordeal.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.certificate.StoredCertificate;
import dev.ordeal.cli.Called;
import dev.ordeal.terminal.ExitCode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code verify} on the certificates that earlier releases signed. */
class EarlierCertificatesTest {
  private static final Path SAMPLES =
      Path.of(System.getProperty("ordeal.home"), "reports/src/test/resources/formats");

  private static Called verify(Path file) {
    StoredCertificate stored = StoredCertificate.read(file);
    return CertifiedSample.verifyAt(
        stored.certification().ended(),
        file,
        Path.of(stored.keyInside().fingerprint()),
        "--without-files");
  }

  /** The data of the samples 1 and 4 is made up, so that their results do not follow from it. */
  @ParameterizedTest
  @ValueSource(strings = {"2", "3", "5", "6", "of-version-4"})
  void each_format_is_genuine(String format) {
    Called called = verify(SAMPLES.resolve("certificate-" + format).resolve("certificate.html"));

    assertThat(called.error()).isEmpty();
    assertThat(called.output().lines().toList().getLast()).startsWith("Genuine");
  }

  /**
   * An earlier build signed the sample as shown, although only the final healing brought writes
   * back.
   */
  @Test
  void an_outage_that_only_the_healing_ended_is_contradicted() {
    Called called = verify(SAMPLES.resolve("certificate-of-a-lower-bound/certificate.json"));

    assertThat(called.exitCode()).as(called.error()).isEqualTo(ExitCode.INCONCLUSIVE.number());
    assertThat(called.output())
        .contains(
            "shown        stuck: writes-out",
            "contradicts  stuck: writes-out counts as held in 3 of 3 trials whose time without"
                + " writes is only a lower bound");
  }
}
