package dev.ordeal.agent.main;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.configuration.BadConfiguration;
import dev.ordeal.agent.configuration.ConfigurationReader;
import dev.ordeal.agent.configuration.LocalConfiguration;
import dev.ordeal.agent.configuration.etcd.EtcdSection;
import dev.ordeal.agent.etcd.EtcdSettings;
import dev.ordeal.agent.rest.RestSettings;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each setting of the file reaches the component whose own tests show its effect. */
final class FileSettingsTest {
  private static final String FILE =
      """
      scope: orders
      name: node1
      restapi:
        listen: 10.0.0.1:8008
        connect_address: node1:8443
        authentication: {username: admin, password: secret}
        certfile: /tls/rest.crt
        keyfile: /tls/rest.key
        keyfile_password: unlock
        cafile: /tls/ca.crt
        verify_client: optional
        ciphers: HIGH
        allowlist: [10.0.0.0/8]
        allowlist_include_members: true
        http_extra_headers: {X-Frame-Options: DENY}
        https_extra_headers: {Strict-Transport-Security: max-age=60}
        server_tokens: ProductOnly
        request_timeout: 30
      etcd3:
        host: etcd1
        port: 2479
        protocol: https
        use_proxies: true
        username: patroni
        password: hidden
        cacert: /tls/etcd-ca.crt
        cert: /tls/etcd.crt
        key: /tls/etcd.key
      postgresql:
        listen: 0.0.0.0:5432
        data_dir: /data
        authentication: {replication: {username: replicator}}
        create_replica_method: [restore]
        restore: {command: pgbackrest restore, no_params: true, keep_data: true, stanza: main}
      """;

  private LocalConfiguration file;

  @BeforeEach
  void read() throws BadConfiguration {
    file = ConfigurationReader.read(Optional.empty(), Map.of("PATRONI_CONFIGURATION", FILE));
  }

  private static Optional<Path> path(String name) {
    return Optional.of(Path.of("/tls", name));
  }

  @Test
  void those_of_the_rest_api() {
    assertThat(Wiring.rest(file.restApi()))
        .isEqualTo(
            new RestSettings(
                "10.0.0.1",
                8008,
                "node1:8443",
                Optional.of(new RestSettings.Credentials("admin", "secret")),
                List.of("10.0.0.0/8"),
                true,
                Optional.of(
                    new RestSettings.Tls(
                        Path.of("/tls/rest.crt"),
                        path("rest.key"),
                        Optional.of("unlock"),
                        path("ca.crt"),
                        RestSettings.VerifyClient.OPTIONAL,
                        Optional.of("HIGH"))),
                Map.of("X-Frame-Options", "DENY"),
                Map.of("Strict-Transport-Security", "max-age=60"),
                RestSettings.ServerTokens.PRODUCT_ONLY,
                new RestSettings.Timeouts(Duration.ofSeconds(2), Duration.ofSeconds(30))));
  }

  @Test
  void those_of_etcd() {
    assertThat(Wiring.etcd((EtcdSection) file.dcs()))
        .isEqualTo(
            new EtcdSettings(
                List.of(URI.create("https://etcd1:2479")),
                Optional.empty(),
                Optional.empty(),
                true,
                Optional.of("patroni"),
                Optional.of("hidden"),
                path("etcd-ca.crt"),
                path("etcd.crt"),
                path("etcd.key")));
  }

  @Test
  void those_of_a_replica_method_under_the_old_key() {
    var methods = Wiring.server(file, file.postgresql()).replicaMethods();
    assertThat(methods.inOrder()).containsExactly("restore");
    var method = Objects.requireNonNull(methods.custom().get("restore"));
    assertThat(method.keepData()).isTrue();
    assertThat(method.commandLine(List.of("--scope=orders")))
        .containsExactly("pgbackrest", "restore", "--stanza=main");
  }
}
