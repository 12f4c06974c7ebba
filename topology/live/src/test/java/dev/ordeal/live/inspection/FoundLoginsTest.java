package dev.ordeal.live.inspection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FoundLoginsTest {
  private final InventedService node = new InventedService("db");

  @Test
  void patronis_superuser_comes_before_variables_that_it_ignores() {
    node.runs("patroni /p.yml")
        .runs("postgres -D /data")
        .has("/p.yml", "postgresql: { authentication: { superuser: { password: owner } } }")
        .has("/etc/passwd", "root:x:0:0::/root:/bin/sh\npg:x:999:999::/home/pg:/bin/sh")
        .given("POSTGRES_USER=shop", "POSTGRES_PASSWORD=application");

    assertThat(candidates(node)).startsWith("pg:owner", "shop:application");
  }

  @Test
  void the_official_image_reads_secrets_from_files() {
    node.runs("postgres")
        .given("POSTGRES_USER=shop", "POSTGRES_PASSWORD_FILE=/run/secrets/pw", "POSTGRES_DB=orders")
        .has("/run/secrets/pw", "a secret\n");

    assertThat(candidates(node)).startsWith("shop:a secret");
    assertThat(FoundLogins.in(List.of(node)).databases()).startsWith("postgres", "orders");
  }

  @Test
  void bitnamis_image_has_up_to_three_users() {
    node.runs("postgres -D /bitnami/data")
        .given(
            "POSTGRESQL_USERNAME=shop",
            "POSTGRESQL_PASSWORD=a",
            "POSTGRESQL_POSTGRES_PASSWORD=b",
            "REPMGR_PASSWORD=c",
            "POSTGRESQL_PASSWORD_ENCRYPTION=scram-sha-256",
            "ALLOW_EMPTY_PASSWORD=no");

    assertThat(candidates(node)).contains("shop:a", "postgres:b", "repmgr:c");
    assertThat(FoundLogins.in(List.of(node)).passwords()).containsExactly("a", "b", "c");
  }

  @Test
  void a_server_without_passwords_may_trust_its_clients() {
    assertThat(candidates(node.runs("postgres"))).containsExactly("postgres:");
  }

  @Test
  void repmgr_has_a_connection_string_and_a_password_file() {
    node.runs("repmgrd -f /r.conf")
        .runs("postgres", "PGPASSFILE=/pass")
        .has("/r.conf", "conninfo = 'host=db user=manager dbname=meta password=''a b''' # own\n")
        .has("/pass", "# x:x:x:x:x\n*:5432:replication:copier:c\\:d\n");

    assertThat(candidates(node)).startsWith("manager:a b").contains("copier:c:d");
    assertThat(FoundLogins.in(List.of(node)).databases()).containsExactly("postgres", "meta");
  }

  @Test
  void pg_auto_failover_names_the_user_and_the_database_that_it_trusts() {
    node.runs("pg_autoctl run", "PGDATA=/data", "HOME=/home/d")
        .runs("postgres")
        .has(
            "/home/d/.config/pg_autoctl/data/pg_autoctl.cfg",
            "[postgresql]\nusername = tutor\ndbname = analytics\n");

    assertThat(candidates(node)).startsWith("tutor:");
    assertThat(FoundLogins.in(List.of(node)).databases()).contains("analytics");
  }

  @Test
  void the_users_of_poolers_are_tried_with_known_passwords_if_theirs_are_hashed() {
    var pgbouncer =
        new InventedService("pooler")
            .runs("pgbouncer -u nobody /b.ini -v")
            .has(
                "/b.ini",
                "[databases]\nshop = host=door\n;old = x\n[pgbouncer]\nauth_file = /users")
            .has("/users", "\"plain\" \"a\"\"b\"\n\"hashed\" \"md5" + "0".repeat(32) + "\"");
    var pgpool =
        new InventedService("pool")
            .runs("pgpool -n -f /conf/pgpool.conf")
            .has("/conf/pgpool.conf", "")
            .has("/conf/pool_passwd", "text:TEXTc\nencrypted:AESxyz==\n");
    var application =
        new InventedService("web").runs("app").given("DSN=postgres://web:p%40ss+@pooler/orders");

    assertThat(candidates(pgbouncer, pgpool, application))
        .startsWith("plain:a\"b", "text:c", "web:p@ss+")
        .contains("hashed:p@ss+", "encrypted:c");
    assertThat(FoundLogins.in(List.of(pgbouncer, application)).databases())
        .containsExactly("postgres", "shop", "orders");
  }

  @Test
  void no_description_shows_a_password() {
    node.runs("psql postgres://a:hidden@db", "PGPASSWORD=hidden");

    assertThat(FoundLogins.in(List.of(node)).candidates().toString() + node.processes())
        .contains("postgres", "psql")
        .doesNotContain("hidden");
  }

  private static List<String> candidates(RunningService... services) {
    return FoundLogins.in(List.of(services)).candidates().stream()
        .map(each -> each.user() + ":" + each.password())
        .toList();
  }
}
