package dev.ordeal.agent.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.rest.RestSettings.ServerTokens;
import dev.ordeal.agent.rest.RestSettings.Tls;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RestSettingsTest {
  private static Map<String, String> headers(Optional<Tls> tls, ServerTokens tokens) {
    return new RestSettings(
            "*",
            8008,
            "node1:8008",
            Optional.empty(),
            List.of(),
            false,
            tls,
            Map.of("Always", "1"),
            Map.of("Secure", "1"),
            tokens,
            RestSettings.Timeouts.GENEROUS)
        .headers("4.1.5");
  }

  @Test
  void the_headers_for_https_are_sent_only_with_tls() {
    var tls =
        new Tls(
            Path.of("rest.crt"),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            RestSettings.VerifyClient.NONE,
            Optional.empty());
    assertThat(headers(Optional.empty(), ServerTokens.MINIMAL))
        .containsOnlyKeys("Server", "Always");
    assertThat(headers(Optional.of(tls), ServerTokens.MINIMAL))
        .containsOnlyKeys("Server", "Always", "Secure");
  }

  @ParameterizedTest
  @CsvSource({
    "ORIGINAL, ordeal-reference-agent",
    "MINIMAL, Patroni/4.1.5",
    "PRODUCT_ONLY, Patroni"
  })
  void server_tokens_choose_the_server_header(ServerTokens tokens, String expected) {
    assertThat(headers(Optional.empty(), tokens)).containsEntry("Server", expected);
  }
}
