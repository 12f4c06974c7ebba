package dev.ordeal.agent.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordeal.agent.tls.Certificates;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client that falls silent is disconnected. */
class TimeoutsTest {
  private static final Duration SHORT = Duration.ofMillis(200);
  private static final Duration NEVER = Duration.ofHours(1);

  private static RestFixture listener(
      Optional<RestSettings.Tls> tls, Duration handshake, Duration request, String header)
      throws IOException {
    return new RestFixture(
        new RestSettings(
            "127.0.0.1",
            0,
            "10.0.0.1:8008",
            Optional.empty(),
            List.of(),
            false,
            tls,
            Map.of("X-Filler", header),
            Map.of(),
            RestSettings.ServerTokens.ORIGINAL,
            new RestSettings.Timeouts(handshake, request)));
  }

  private static Socket connect(RestFixture rest) throws IOException {
    var client = new Socket();
    client.setReceiveBufferSize(1024);
    client.connect(rest.address());
    client.setSoTimeout(8_000);
    return client;
  }

  @Test
  void before_its_request() throws IOException {
    try (var rest = listener(Optional.empty(), NEVER, SHORT, "");
        Socket client = connect(rest)) {
      assertThat(client.getInputStream().read()).isEqualTo(-1);
    }
  }

  @Test
  void during_the_handshake(@TempDir Path folder) throws Exception {
    var certificates = new Certificates(folder).sign("server");
    var tls =
        new RestSettings.Tls(
            certificates.certificateFile("server"),
            Optional.of(certificates.keyFile("server")),
            Optional.empty(),
            Optional.empty(),
            RestSettings.VerifyClient.NONE,
            Optional.empty());
    try (var rest = listener(Optional.of(tls), SHORT, NEVER, "");
        Socket client = connect(rest)) {
      assertThat(client.getInputStream().readAllBytes())
          .as("at most an alert")
          .hasSizeLessThan(100);
    }
  }

  @Test
  void while_its_response_is_sent() throws IOException {
    String large = "x".repeat(16 * 1024 * 1024);
    try (var rest = listener(Optional.empty(), NEVER, Duration.ofSeconds(1), large);
        Socket client = connect(rest)) {
      client
          .getOutputStream()
          .write("GET /liveness HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.UTF_8));
      assertThat(client.getInputStream().read()).isEqualTo('H');
      // Data for a closed socket is answered with a reset.
      await()
          .untilAsserted(() ->
              assertThatThrownBy(() -> client.getOutputStream().write(0))
                  .isInstanceOf(IOException.class));
    }
  }
}
