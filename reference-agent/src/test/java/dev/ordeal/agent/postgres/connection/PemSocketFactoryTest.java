package dev.ordeal.agent.postgres.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.agent.tls.Certificates;
import dev.ordeal.agent.tls.PemFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGProperty;

/** Tests client certificates with the JDBC driver's options. */
class PemSocketFactoryTest {
  @TempDir private static Path folder;
  private static Certificates certificates;

  @BeforeAll
  static void make() throws IOException, InterruptedException {
    certificates = new Certificates(folder).sign("server").sign("client").sign("other");
  }

  private static Properties connection(Path key, String authority) throws Exception {
    return Connections.properties(
        new ServerSettings.User(
            "replicator",
            Optional.empty(),
            new TreeMap<>(
                Map.of(
                    "sslmode",
                    "verify-ca",
                    "sslcert",
                    certificates.certificateFile("client").toString(),
                    "sslkey",
                    key.toString(),
                    "sslrootcert",
                    certificates.certificateFile(authority).toString()))));
  }

  /** The client name that the server receives. */
  private static String clientNameSeenByServer(Properties connection) throws Exception {
    assertThat(connection).containsEntry("sslfactory", PemSocketFactory.class.getName());
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(
        PemFiles.keyManagers(
            certificates.certificateFile("server"),
            Optional.of(certificates.keyFile("server")),
            Optional.empty()),
        PemFiles.trustManagers(Optional.of(certificates.certificateFile("ca"))),
        null);
    try (var tasks = Executors.newVirtualThreadPerTaskExecutor();
        var server =
            (SSLServerSocket)
                context
                    .getServerSocketFactory()
                    .createServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      server.setWantClientAuth(true);
      Callable<String> serve =
          () -> {
            try (var client = (SSLSocket) server.accept()) {
              client.getOutputStream().write(1);
              return client.getSession().getPeerPrincipal().getName();
            } catch (SSLPeerUnverifiedException anonymous) {
              return "";
            }
          };
      var clientName = tasks.submit(serve);
      int port = server.getLocalPort();
      try (var plain = new Socket(server.getInetAddress(), port);
          var socket =
              new PemSocketFactory(connection).createSocket(plain, "127.0.0.1", port, true)) {
        assertThat(socket.getInputStream().read()).isEqualTo(1);
      }
      return clientName.get(20, TimeUnit.SECONDS);
    }
  }

  private static Path restricted(Path key) throws IOException {
    return Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void elliptic_curve_keys_work_in_both_formats() throws Exception {
    for (Path key :
        new Path[] {certificates.keyFile("client"), certificates.sec1KeyFile("client")}) {
      assertThat(clientNameSeenByServer(connection(restricted(key), "ca"))).isEqualTo("CN=client");
    }
  }

  @Test
  void a_server_certificate_of_another_authority_is_rejected() {
    assertThatThrownBy(() ->
            clientNameSeenByServer(
                connection(restricted(certificates.keyFile("client")), "stranger")))
        .isInstanceOf(SSLException.class);
  }

  @Test
  void a_key_that_others_can_read_is_rejected() throws Exception {
    Path key = certificates.keyFile("client");
    Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r--r--"));
    assertThatThrownBy(() -> clientNameSeenByServer(connection(key, "ca")))
        .hasMessage("private key file " + key + " has group or world access; run chmod 600 on it");
  }

  private static Properties options(String... namesAndValues) {
    var options = new TreeMap<String, String>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      options.put(namesAndValues[i], namesAndValues[i + 1]);
    }
    return Connections.properties(new ServerSettings.User("replicator", Optional.empty(), options));
  }

  @Test
  void sslmode_require_verifies_the_server_if_the_root_certificate_exists() throws Exception {
    Properties stranger = connection(restricted(certificates.keyFile("client")), "stranger");
    stranger.setProperty("sslmode", "require");
    assertThatThrownBy(() -> clientNameSeenByServer(stranger)).isInstanceOf(SSLException.class);
    stranger.setProperty("sslrootcert", folder.resolve("missing").toString());
    assertThat(clientNameSeenByServer(stranger)).isEqualTo("CN=client");
    stranger.setProperty("sslmode", "verify-ca");
    assertThatThrownBy(() -> clientNameSeenByServer(stranger)).isInstanceOf(IOException.class);
  }

  @Test
  void a_revoked_server_certificate_is_rejected() throws Exception {
    String root = certificates.certificateFile("ca").toString();
    Files.createDirectory(folder.resolve("lists"));
    String revoked = certificates.revocationList("lists/0123abcd.r0", "server").toString();
    for (Properties connection :
        List.of(
            options("sslmode", "require", "sslrootcert", root, "sslcrl", revoked),
            options("sslmode", "verify-ca", "sslrootcert", root, "sslcrldir", folder + "/lists"))) {
      assertThatThrownBy(() -> clientNameSeenByServer(connection))
          .isInstanceOf(SSLException.class)
          .hasStackTraceContaining("revoked");
    }
    String others = certificates.revocationList("others.crl", "other").toString();
    assertThat(
            clientNameSeenByServer(
                options("sslmode", "verify-ca", "sslrootcert", root, "sslcrl", others)))
        .isEmpty();
  }

  @Test
  void the_driver_learns_how_to_negotiate() {
    assertThat(PGProperty.SSL_NEGOTIATION.getOrDefault(options("sslnegotiation", "direct")))
        .isEqualTo("direct");
    assertThat(PGProperty.GSS_ENC_MODE.getOrDefault(options("gssencmode", "disable")))
        .isEqualTo("disable");
  }
}
