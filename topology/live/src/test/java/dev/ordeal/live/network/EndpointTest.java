package dev.ordeal.live.network;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndpointTest {
  @ParameterizedTest
  @CsvSource({"db_1:5432, db_1", "10.0.0.1:5432, 10.0.0.1", "[fd00::1]:5432, fd00::1"})
  void only_its_text_has_brackets(String text, String address) {
    assertThat(Endpoint.parse(text)).isEqualTo(new Endpoint(address, 5432)).hasToString(text);
  }
}
