package dev.ordeal.live.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.ordeal.environment.plan.ConnectionSecurity;
import dev.ordeal.live.security.CertificateAuthority;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;

class HttpServiceTest {
  private final CertificateAuthority authority = new CertificateAuthority(Instant.EPOCH);

  @Test
  void a_users_service_needs_a_certificate_for_its_host() throws Exception {
    assertThat(status("127.0.0.1", true)).isEqualTo(204);
    assertThat(status("another-host", false)).as("in a copy").isEqualTo(204);
    assertThatThrownBy(() -> status("another-host", true))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("127.0.0.1");
  }

  private int status(String certified, boolean verifiesHost) throws Exception {
    var issued = authority.issue("CN=a", List.of(certified), Instant.parse("2999-01-01T00:00:00Z"));
    KeyStore trusted = KeyStore.getInstance("JKS");
    trusted.load(null, null);
    trusted.setCertificateEntry(
        "own",
        CertificateFactory.getInstance("X.509")
            .generateCertificate(
                new ByteArrayInputStream(issued.certificate().getBytes(StandardCharsets.UTF_8))));
    var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(issued.client().keyManagers(), trust.getTrustManagers(), null);
    var server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(context));
    server.createContext("/", exchange -> exchange.sendResponseHeaders(204, -1));
    server.start();
    try {
      var endpoint = Endpoint.parse("127.0.0.1:" + server.getAddress().getPort());
      return new HttpService(endpoint, ConnectionSecurity.NONE, Optional.of(context), verifiesHost)
          .getAndClose("/", Optional.empty(), Duration.ofSeconds(20))
          .status();
    } finally {
      server.stop(0);
    }
  }
}
