package dev.ordeal.certify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.safety.Found;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertifiedEvidenceTest {
  @ParameterizedTest
  @CsvSource({
    "never served again, FAIL, FAIL, true",
    "never served again, PASS, FAIL, false",
    "never served again, FAIL, PASS, false",
    "last served again, FAIL, FAIL, false"
  })
  void only_the_wait_of_unserved_clients_may_be_missing(
      String figure, Outcome certified, Outcome judged, boolean agrees) {
    var verdict =
        new Verdict(
            "clients-served-again", "", judged, "", List.of(), List.of(new Figure(figure, 1, "1")));
    assertThat(
            CertifiedEvidence.lacksOnlyWait(new Found(certified, OptionalDouble.empty()), verdict))
        .isEqualTo(agrees);
  }
}
