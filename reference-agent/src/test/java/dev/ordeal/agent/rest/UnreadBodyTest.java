package dev.ordeal.agent.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/**
 * The body of a request is read only if the route takes one, and only after access is granted: the
 * agent has little memory, and exhausting it takes its server down too.
 */
class UnreadBodyTest {
  private static final List<String> WITHOUT_BODY =
      List.of(
          "GET /primary",
          "GET /patroni",
          "GET /cluster",
          "GET /config",
          "GET /metrics",
          "HEAD /replica",
          "OPTIONS /primary",
          "POST /reload",
          "POST /sigterm",
          "POST /nothing",
          "DELETE /restart",
          "DELETE /switchover",
          "BREW /coffee");

  private static final List<String> COMMANDS =
      List.of(
          "PATCH /config",
          "PUT /config",
          "POST /restart",
          "POST /reinitialize",
          "POST /switchover",
          "POST /failover",
          "POST /failsafe",
          "POST /reload",
          "DELETE /restart");

  private static RestSettings locked() {
    return new RestSettings(
        "127.0.0.1",
        0,
        "10.0.0.1:8008",
        Optional.of(new RestSettings.Credentials("admin", "secret")),
        List.of(),
        false,
        Optional.empty(),
        Map.of(),
        Map.of(),
        RestSettings.ServerTokens.ORIGINAL,
        RestSettings.Timeouts.GENEROUS);
  }

  /** Announces a body and sends none of it: reading it would block. */
  private static Wire announce(RestFixture rest, String line) throws IOException {
    return Wire.send(
        Wire.open(rest.address()), "", line + " HTTP/1.1", "Host: here", "Content-Length: 60000");
  }

  @Test
  void no_body_is_read_where_none_is_expected() throws IOException {
    try (var rest = RestFixture.open()) {
      for (String line : WITHOUT_BODY) {
        assertThat(announce(rest, line).code()).as(line).isIn(200, 202, 404, 501, 503);
      }
    }
  }

  @Test
  void no_body_is_read_from_a_rejected_client() throws IOException {
    try (var rest = new RestFixture(locked())) {
      for (String line : COMMANDS) {
        assertThat(announce(rest, line).code()).as(line).isEqualTo(401);
      }
      assertThat(rest.requests.calls).isEmpty();
    }
  }

  /** Records whether it is read. */
  private static final class Watched implements RestRequest.Body {
    private boolean read;

    @Override
    public OptionalLong length() {
      return OptionalLong.of(2);
    }

    @Override
    public String text() {
      read = true;
      return "{}";
    }
  }

  private static boolean isRead(RestSettings settings, String line, Optional<String> key) {
    var api =
        new RestApi(settings, Nodes.NODE1, new FakeRequests(), new FakeDcs(), new ClockWorld());
    String[] words = line.split(" ", -1);
    var body = new Watched();
    api.handle(
        new RestRequest(
            words[0],
            words[1],
            Map.of(),
            body,
            key,
            InetAddress.getLoopbackAddress(),
            false,
            Duration.ZERO));
    return body.read;
  }

  @Test
  void only_a_command_that_takes_a_body_reads_it_and_only_from_an_accepted_client() {
    Optional<String> right = Optional.of("Basic YWRtaW46c2VjcmV0");
    for (String line : WITHOUT_BODY) {
      assertThat(isRead(locked(), line, right)).as(line).isFalse();
    }
    for (String line : COMMANDS) {
      assertThat(isRead(locked(), line, Optional.empty())).as(line).isFalse();
    }
    assertThat(isRead(locked(), "PATCH /config", right)).isTrue();
  }
}
