package dev.ordeal.language;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ScenarioSummaryTest {
  @Test
  void the_library_is_summarized_alike_with_and_without_validation() {
    assertThat(ScenarioFiles.in(Path.of(System.getProperty("ordeal.home"), "scenarios/library")))
        .isNotEmpty()
        .allSatisfy(file ->
            assertThat(ScenarioSummary.ofShipped(file))
                .isPresent()
                .isEqualTo(ScenarioSummary.of(file)));
  }
}
