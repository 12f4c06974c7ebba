package dev.ordeal.agent.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutgoingTlsTest {
  @TempDir Path folder;

  @Test
  void only_an_insecure_client_accepts_a_certificate_for_another_host() throws Exception {
    var certificates = new Certificates(folder).sign("server");
    assertThat(read(certificates, "127.0.0.1", false)).isEqualTo('x');
    assertThat(read(certificates, "other.example", true)).isEqualTo('x');
    assertThatThrownBy(() -> read(certificates, "other.example", false))
        .isInstanceOf(SSLHandshakeException.class)
        .hasMessageContaining("other.example");
  }

  @Test
  void a_host_name_may_have_an_underscore() throws Exception {
    var certificates = new Certificates(folder).sign("pg_node1");
    assertThat(read(certificates, "pg_node1", "pg_node1", false)).isEqualTo('x');
    assertThatThrownBy(() -> read(certificates, "pg_node1", "pg_node2", false))
        .isInstanceOf(SSLHandshakeException.class)
        .hasMessageContaining("pg_node2");
  }

  private static int read(Certificates certificates, String host, boolean insecure)
      throws Exception {
    return read(certificates, "server", host, insecure);
  }

  /** Reads a byte from a local server, whose certificate is expected to be for {@code host}. */
  private static int read(Certificates certificates, String name, String host, boolean insecure)
      throws Exception {
    SSLContext server = SSLContext.getInstance("TLS");
    server.init(
        PemFiles.keyManagers(
            certificates.certificateFile(name),
            Optional.of(certificates.keyFile(name)),
            Optional.empty()),
        null,
        null);
    SSLContext client =
        OutgoingTls.of(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(certificates.certificateFile("ca")),
            insecure);
    InetAddress local = InetAddress.getLoopbackAddress();
    try (var thread = Executors.newSingleThreadExecutor();
        ServerSocket listener = server.getServerSocketFactory().createServerSocket(0, 1, local);
        Socket plain = new Socket(local, listener.getLocalPort());
        var socket =
            (SSLSocket)
                client
                    .getSocketFactory()
                    .createSocket(plain, host, listener.getLocalPort(), true)) {
      var _ =
          thread.submit(() -> {
            try (Socket accepted = listener.accept()) {
              accepted.getOutputStream().write('x');
              return accepted.getInputStream().read();
            }
          });
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      socket.setSSLParameters(parameters);
      socket.setSoTimeout(30_000);
      return socket.getInputStream().read();
    }
  }
}
