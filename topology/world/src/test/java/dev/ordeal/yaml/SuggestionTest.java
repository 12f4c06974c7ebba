package dev.ordeal.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SuggestionTest {
  private static final List<String> KNOWN =
      List.of("reinitialize", "synchronous-standby", "reconfigure", "reconnection");

  @ParameterizedTest
  @CsvSource({
    "reinitialise, reinitialize",
    "reinit, reinitialize",
    "Sync_Standby, synchronous-standby"
  })
  void a_misspelling_or_an_abbreviation_is_recognized(String word, String meant) {
    assertThat(Suggestion.nearest(word, KNOWN)).contains(meant);
  }

  @ParameterizedTest
  @ValueSource(strings = {"recon", "rei", "sync", "rein.*", "----"})
  void an_ambiguous_or_unrelated_word_is_not(String word) {
    assertThat(Suggestion.nearest(word, KNOWN)).isEmpty();
  }
}
