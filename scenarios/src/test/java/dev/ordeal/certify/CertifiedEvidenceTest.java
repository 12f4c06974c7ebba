package dev.ordeal.certify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.certificate.Certification.Found;
import dev.ordeal.checks.Outcome;
import java.util.OptionalDouble;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertifiedEvidenceTest {
  @ParameterizedTest
  @CsvSource({
    "clients-served-again, FAIL, FAIL, true",
    "clients-served-again, PASS, FAIL, false",
    "clients-served-again, FAIL, PASS, false",
    "service-restored, FAIL, FAIL, false"
  })
  void only_the_wait_of_unserved_clients_may_be_missing(
      String promise, Outcome certified, Outcome judged, boolean agrees) {
    assertThat(
            CertifiedEvidence.agree(
                promise,
                new Found(certified, OptionalDouble.empty()),
                new Found(judged, OptionalDouble.of(60))))
        .isEqualTo(agrees);
  }
}
