package dev.ordeal.live.inspection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.live.network.Credentials;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RunningPatroniTest {
  private static final String FILE =
      """
      scope: shop
      restapi: { authentication: { username: admin, password: of-the-api } }
      etcd3: { hosts: [a:2379, b:2379] }
      tags: { nofailover: yes }
      postgresql:
        authentication:
          superuser: { username: dba, password: in-the-file }
      """;

  private final InventedService node = new InventedService("db");

  @Test
  void variables_override_the_file() {
    node.runs(
            "python3 -u /usr/bin/patroni /p.yml",
            "PATRONI_SUPERUSER_PASSWORD=in-a-variable",
            "PATRONI_NAMESPACE=/ha/",
            "PATRONI_NAME=east",
            "PATRONI_SCOPE=",
            "PATRONI_CONFIGURATION=scope: ignored")
        .has("/p.yml", FILE);

    assertThat(patroni().superuser("postgres")).isEqualTo(new Credentials("dba", "in-a-variable"));
    assertThat(patroni().keyPrefix()).contains("/ha/shop/");
    assertThat(patroni().name()).contains("east");
    assertThat(patroni().tags()).isEqualTo(Map.of("nofailover", "true"));
    assertThat(patroni().restLogin()).contains(new Credentials("admin", "of-the-api"));
    assertThat(patroni().restTls()).isEmpty();
    assertThat(patroni().store().orElseThrow().hosts()).containsExactly("a:2379", "b:2379");
  }

  @Test
  void without_a_file_the_whole_configuration_in_one_variable_excludes_the_others() {
    node.runs("patroni /missing.yml", "PATRONI_CONFIGURATION=" + FILE, "PATRONI_SCOPE=ignored");

    assertThat(patroni().keyPrefix()).contains("/service/shop/");
  }

  @Test
  void variables_alone_are_enough() {
    node.runs(
        "python3 -m patroni",
        "PATRONI_SCOPE=shop",
        "PATRONI_ETCD_HOSTS='a:1','b:2'",
        "PATRONI_ETCD_PROTOCOL=https",
        "PATRONI_ETCD_USERNAME=root",
        "PATRONI_ETCD_PASSWORD=of-the-store",
        "PATRONI_RESTAPI_CERTFILE=/tls.pem",
        "PATRONI_RESTAPI_USERNAME=admin");

    RunningPatroni.Store store = patroni().store().orElseThrow();
    assertThat(List.of(store.section(), store.hosts()))
        .containsExactly("etcd", List.of("a:1", "b:2"));
    assertThat(store.login()).contains(new Credentials("root", "of-the-store"));
    assertThat(store.tls()).isPresent();
    assertThat(patroni().restTls()).isPresent();
    assertThat(patroni().superuser("pg")).isEqualTo(new Credentials("pg", ""));
    assertThat(patroni().passwords()).containsExactly("of-the-store");
  }

  @Test
  void the_files_of_a_folder_are_merged_in_order_and_null_removes_a_key() {
    node.runs("patroni /conf")
        .has("/conf/1.yml", FILE)
        .has("/conf/2.yaml", "restapi: { authentication: }\ncitus: { group: 2, database: c }")
        .has("/conf/3.yml.old", "scope: ignored");

    assertThat(patroni().restLogin()).isEmpty();
    assertThat(patroni().keyPrefix()).contains("/service/shop/2/");
  }

  @Test
  void an_unreadable_configuration_gives_nothing() {
    node.runs("patroni /gone.yml");

    assertThat(patroni().keyPrefix()).isEmpty();
    assertThat(patroni().store()).isEmpty();
  }

  @Test
  void consul_without_a_host_is_the_local_agent() {
    node.runs("patroni /p.yml", "CONSUL_HTTP_TOKEN=of-the-library")
        .has("/p.yml", "consul: { register_service: true }");

    RunningPatroni.Store store = patroni().store().orElseThrow();
    assertThat(store.hosts()).containsExactly("127.0.0.1:8500");
    assertThat(store.token()).contains("of-the-library");
    assertThat(store.tls()).isEmpty();
    assertThat(patroni().passwords()).containsExactly("of-the-library");
  }

  @Test
  void consul_has_its_own_keys_for_the_port_the_scheme_and_the_token() {
    node.runs("patroni /p.yml", "PATRONI_CONSUL_TOKEN=of-patroni")
        .has("/p.yml", "consul: { host: 'kv:8500', port: 8501, scheme: https }");

    RunningPatroni.Store store = patroni().store().orElseThrow();
    assertThat(store.hosts()).containsExactly("kv:8501");
    assertThat(store.token()).contains("of-patroni");
    assertThat(store.tls()).isPresent();
    assertThat(store.toString()).doesNotContain("of-patroni");
  }

  @Test
  void zookeeper_has_a_chroot_and_a_digest() {
    node.runs(
        "patroni",
        "PATRONI_SCOPE=shop",
        "PATRONI_ZOOKEEPER_HOSTS='a:2181','b:2181/teams/db'",
        "PATRONI_ZOOKEEPER_USE_SSL=true",
        "PATRONI_ZOOKEEPER_AUTH_DATA=digest: 'ha:of-the-store'");

    RunningPatroni.Store store = patroni().store().orElseThrow();
    assertThat(patroni().keyPrefix()).contains("/teams/db/service/shop/");
    assertThat(store.login()).contains(new Credentials("ha", "of-the-store"));
    assertThat(store.tls()).isPresent();
    assertThat(patroni().passwords()).containsExactly("of-the-store");
  }

  private RunningPatroni patroni() {
    return RunningPatroni.in(node).orElseThrow();
  }
}
