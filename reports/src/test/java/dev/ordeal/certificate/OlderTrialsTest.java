package dev.ordeal.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.StoredJson;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class OlderTrialsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"promises": {"a": {}}, "words": "a: broken"}                      | true
          {"promises": {"a": {}}, "words": "story: not settled"}             | false
          {"promises": {}, "words": "The trial could not run"}               | false
          {"promises": {"a": {}}, "words": "reworded", "completed": false}   | false
          """)
  void words_decide_only_without_the_field(String json, boolean completed) {
    JsonNode trial = StoredJson.LINES.readTree(json);
    OlderTrials.upgrade(trial);
    assertThat(trial.required("completed").booleanValue()).isEqualTo(completed);
  }
}
