package dev.ordeal.cli;

import static dev.ordeal.cli.TestKubernetes.CLOUDNATIVE_PG;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The standard failures of CloudNativePG. */
@Tag("container")
@Tag("full")
@Tag("alone")
class CloudNativePgIT extends OnKubernetes {
  @ParameterizedTest
  @MethodSource("modes")
  void every_failure_takes_effect_and_is_undone(String mode) throws Exception {
    assertEveryFailureTakesEffectAndIsUndone(CLOUDNATIVE_PG, mode);
  }
}
