package dev.ordeal.agent.main;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.configuration.BadConfiguration;
import dev.ordeal.agent.configuration.ConfigurationReader;
import dev.ordeal.agent.configuration.LocalConfiguration;
import dev.ordeal.agent.postgres.process.ServerSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class WiringTest {
  private static ServerSettings server(String postgresql) throws BadConfiguration {
    LocalConfiguration read = local(postgresql);
    return Wiring.server(read, read.postgresql());
  }

  /** A configuration with these further lines in the section {@code postgresql}. */
  static LocalConfiguration local(String postgresql) throws BadConfiguration {
    String file =
        """
        scope: orders
        name: node1
        restapi: {listen: 0.0.0.0:8008, connect_address: node1:8008}
        etcd3: {hosts: 'etcd1:2379'}
        postgresql:
          listen: 0.0.0.0:5432
          data_dir: /data
          authentication: {replication: {username: replicator}}
        """
            + postgresql.indent(2);
    return ConfigurationReader.read(
        Optional.empty(), Map.of("HOME", "/home/dba", "PATRONI_CONFIGURATION", file));
  }

  @Test
  void the_server_is_configured_where_the_file_says() throws BadConfiguration {
    assertThat(server("").configuration().file()).isEqualTo(Path.of("/data/postgresql.conf"));
    assertThat(
            server("config_dir: /etc/postgresql/15/main\nconfig_base_name: orders")
                .configuration()
                .file())
        .isEqualTo(Path.of("/etc/postgresql/15/main/orders.conf"));
  }

  @Test
  void programs_have_the_names_that_the_file_gives_them() throws BadConfiguration {
    ServerSettings settings = server("bin_dir: /opt/bin\nbin_name: {postgres: edb-postgres}");
    assertThat(settings.programs().folder()).isEqualTo(Path.of("/opt/bin"));
    assertThat(settings.programs().names()).isEqualTo(Map.of("postgres", "edb-postgres"));
  }

  @Test
  void all_connections_know_the_service_for_kerberos() throws BadConfiguration {
    ServerSettings settings = server("krbsrvname: postgres-orders");
    assertThat(
            List.of(
                settings.logins().superuser(),
                settings.logins().replication(),
                settings.logins().rewind()))
        .allSatisfy(
            user -> assertThat(user.connection()).containsEntry("krbsrvname", "postgres-orders"));
  }

  @Test
  void the_published_addresses_name_the_configured_database() throws BadConfiguration {
    assertThat(
            Wiring.addresses(
                local("database: app\nconnect_address: n1:5432\nproxy_address: n1:6432")))
        .containsEntry("conn_url", "postgres://n1:5432/app")
        .containsEntry("proxy_url", "postgres://n1:6432/app");
  }

  @Test
  void a_reload_changes_the_published_addresses() throws BadConfiguration {
    var addresses =
        new PublishedAddresses(local("connect_address: old:5432\nproxy_address: old:6432"));
    addresses.use(local("connect_address: new:5432"));
    assertThat(addresses)
        .containsEntry("conn_url", "postgres://new:5432/postgres")
        .doesNotContainKey("proxy_url");
  }
}
