package dev.ordeal.environment.compose;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComposeVersionTest {
  @ParameterizedTest
  @CsvSource({"2.26.1-4, true", "v2.9.0, true", "2.29.7, true", "2.30.0, false", "5.1.4, false"})
  void hooks_need_version_2_30(String version, boolean ignored) {
    assertThat(ComposeCommand.ignoresHooks(version)).isEqualTo(ignored);
  }
}
