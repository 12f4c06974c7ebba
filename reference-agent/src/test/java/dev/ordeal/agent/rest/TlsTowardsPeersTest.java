package dev.ordeal.agent.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.peers.HttpPeerCalls;
import dev.ordeal.agent.peers.PeerCalls.Reply;
import dev.ordeal.agent.rest.RestSettings.Tls;
import dev.ordeal.agent.rest.RestSettings.VerifyClient;
import dev.ordeal.agent.tls.Certificates;
import dev.ordeal.agent.tls.OutgoingTls;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Agents that call each other over TLS, both sides with certificates. */
final class TlsTowardsPeersTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  @TempDir private static Path folder;
  private static Certificates certificates;

  @BeforeAll
  static void make() throws IOException, InterruptedException {
    certificates = new Certificates(folder).sign("server").sign("client");
  }

  private static RestSettings server() throws Exception {
    return new RestSettings(
        "127.0.0.1",
        0,
        "10.0.0.1:8008",
        Optional.empty(),
        List.of(),
        false,
        Optional.of(
            new Tls(
                certificates.certificateFile("server"),
                Optional.of(certificates.keyFile("server")),
                Optional.empty(),
                Optional.of(certificates.certificateFile("ca")),
                VerifyClient.REQUIRED,
                Optional.empty())),
        Map.of(),
        Map.of(),
        RestSettings.ServerTokens.MINIMAL,
        RestSettings.Timeouts.GENEROUS);
  }

  private static SSLContext client(String presented, String trusted, boolean insecure)
      throws Exception {
    return OutgoingTls.of(
        Optional.of(certificates.certificateFile(presented)),
        Optional.of(certificates.keyFile(presented)),
        Optional.empty(),
        Optional.of(certificates.certificateFile(trusted)),
        insecure);
  }

  private static SSLContext trustingTheJvm(boolean insecure) throws Exception {
    return OutgoingTls.of(
        Optional.of(certificates.certificateFile("client")),
        Optional.of(certificates.keyFile("client")),
        Optional.empty(),
        Optional.empty(),
        insecure);
  }

  private static Optional<Reply> ask(RestFixture rest, SSLContext tls) {
    String address = "https://127.0.0.1:" + rest.address().getPort() + "/patroni";
    return new HttpPeerCalls(Optional.empty(), () -> tls).get(address, LIMIT);
  }

  @Test
  void a_call_needs_trust_on_both_sides() throws Exception {
    try (var rest = new RestFixture(server())) {
      assertThat(ask(rest, client("client", "ca", false))).isPresent();
      assertThat(ask(rest, client("client", "stranger", false))).isEmpty();
      assertThat(ask(rest, client("stranger", "ca", false))).isEmpty();
      assertThat(ask(rest, trustingTheJvm(false)))
          .as("no authority that the JVM trusts has signed it")
          .isEmpty();
      assertThat(ask(rest, trustingTheJvm(true))).isPresent();
      assertThat(ask(rest, client("client", "stranger", true)))
          .as("insecure: no certificate is checked")
          .isPresent();
    }
  }

  @Test
  void the_warm_up_completes_a_handshake_and_does_nothing_without_tls() throws Exception {
    SSLContext tls = client("client", "ca", false);
    var calls = new HttpPeerCalls(Optional.empty(), () -> tls);
    try (var rest = new RestFixture(server())) {
      String own = "://127.0.0.1:" + rest.address().getPort() + "/patroni";
      calls.warmUp("http" + own);
      assertThat(Collections.list(tls.getClientSessionContext().getIds())).isEmpty();
      calls.warmUp("https" + own);
      assertThat(Collections.list(tls.getClientSessionContext().getIds())).isNotEmpty();
    }
  }
}
