package dev.ordeal.containers.inspection;

import static org.assertj.core.api.Assertions.assertThat;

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

  private RunningPatroni patroni() {
    return RunningPatroni.in(node).orElseThrow();
  }
}
