package dev.ordeal.environment.plan;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** YAML spells each boolean in three ways. */
class BooleansTest {
  private static EnvironmentPlan with(String value) {
    return Plans.read(
        "booleans",
        """
        nodes: 3
        store: { pre-vote: %1$s }
        agent:
          configuration: { failsafe_mode: %1$s }
          tags: { node3: { noloadbalance: %1$s } }
        """
            .formatted(value));
  }

  @ParameterizedTest
  @CsvSource({"TRUE, true", "True, true", "FALSE, false", "False, false"})
  void switches_settings_and_tags_take_every_spelling(String spelling, String usual) {
    assertThat(with(spelling).store()).isEqualTo(with(usual).store());
    assertThat(with(spelling).agent()).isEqualTo(with(usual).agent());
  }
}
