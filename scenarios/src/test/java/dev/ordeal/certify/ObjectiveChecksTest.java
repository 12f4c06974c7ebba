package dev.ordeal.certify;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ObjectiveChecksTest {
  /** Each of these needs a particular workload or environment. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "clients-served-again: { within: 5s }",
        "unauthorized-clients-refused: {}",
        "reads-distributed: { by: source }",
        "proxy-isolated: {}",
        "traffic-filtered: {}"
      })
  void the_promises_of_a_certificate_can_be_read_again(String promise) {
    assertThat(ObjectiveChecks.read("  " + promise + "\n")).isPresent();
  }
}
