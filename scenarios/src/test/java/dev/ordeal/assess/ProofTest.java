package dev.ordeal.assess;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.assess.advice.Finding;
import dev.ordeal.assess.advice.Weakness;
import dev.ordeal.assess.failures.FailureResult;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.failures.Timings;
import dev.ordeal.checks.Outcome;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProofTest {
  private static final Finding STOPS = new Finding(StandardFailure.STORE_OUTAGE, Harm.NO_WRITES);
  private static final Weakness WEAKNESS = Weakness.unexplained(List.of(STOPS));

  private static FailureResult result(StandardFailure failure, Harm... harms) {
    return new FailureResult(
        failure,
        "run",
        harms.length == 0 ? Outcome.PASS : Outcome.FAIL,
        List.of(harms),
        Optional.of(1.0),
        Optional.empty(),
        Optional.empty(),
        Optional.of(0L),
        Optional.empty(),
        Optional.of(false),
        Optional.of(true),
        Optional.empty(),
        Optional.empty(),
        new Timings(20, 1, 3, Optional.empty()),
        List.of(),
        List.of(),
        Optional.empty());
  }

  private static Weakness judged(FailureResult before, FailureResult... after) {
    return new Proof(List.of(), List.of(before), List.of(after)).of(WEAKNESS);
  }

  @Test
  void advice_is_confirmed_if_its_harm_was_seen_and_is_gone() {
    assertThat(judged(result(STOPS.failure(), STOPS.harm()), result(STOPS.failure())).confirmed())
        .isTrue();
    assertThat(judged(result(STOPS.failure()), result(STOPS.failure())).proof())
        .contains("did not show the harm either");
  }

  @Test
  void the_same_harm_in_a_failure_that_was_not_run_before_is_new() {
    Weakness weakness =
        judged(
            result(STOPS.failure(), STOPS.harm()),
            result(STOPS.failure()),
            result(StandardFailure.NETWORK_BLIP, STOPS.harm()));

    assertThat(weakness.confirmed()).isFalse();
    assertThat(weakness.proof()).contains("has a new harm. When the primary is cut off for 2 s");
  }
}
