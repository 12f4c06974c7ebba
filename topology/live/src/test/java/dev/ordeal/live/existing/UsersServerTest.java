package dev.ordeal.live.existing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.plan.DatabaseUrl;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.live.sessions.MockServer;
import dev.ordeal.live.sessions.UrlRoute;
import dev.ordeal.world.RealWorld;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a drill asks of the servers of a cluster that already runs. */
class UsersServerTest {
  private static final String PREFIX = OwnTables.newPrefix(true);

  /** Too long for DNS, so that no query leaves this machine. */
  private static final String UNKNOWN_HOST = "x".repeat(64) + ".invalid";

  @Test
  void tables_are_dropped_in_the_database_in_which_they_were_created()
      throws IOException, SQLException {
    try (var server = new MockServer()) {
      var place = new OwnTables.Place(List.of(server.endpoint().toString()), "shop", "public");

      OwnTables.drop(
          DatabaseUrl.parse("postgresql://app@" + server.endpoint() + "?sslmode=disable"),
          UndoJournal.Entry.ofTables(PREFIX, place));

      assertThat(server.logins.getLast()).containsEntry("database", "shop");
    }
  }

  @Test
  void no_fault_begins_if_a_member_without_an_agent_hides_its_identity(@TempDir Path folder)
      throws IOException {
    try (var server = new MockServer()) {
      server.revoked = "pg_control_system";
      Path file =
          Files.writeString(
              folder.resolve("shop.yaml"),
              """
              existing:
                cluster: shop
                system-identifier: "1"
                writes: postgresql://app@ADDRESS/shop?sslmode=disable
                members: { db1: { postgresql: ADDRESS }, db2: { postgresql: ADDRESS } }
              agent: { kind: other }
              """
                  .replace("ADDRESS", server.endpoint().toString()));
      var plan = EnvironmentReader.read(file, new Problems()).orElseThrow();
      var cluster = (ExistingPlan) plan.kind();
      var route = new UrlRoute(cluster.writes(), PREFIX);
      var health =
          new ClusterHealth(
              plan,
              new MemberAddresses(cluster, List.of()),
              route,
              route.direct("shop"),
              new RouteProbes(RealWorld.of(1), new OwnTables(route)));

      assertThat(health.obstacle())
          .hasValue("could not read the system identifier of db1: permission denied");
    }
  }

  @Test
  void only_a_failed_authentication_gets_advice_on_passwords(@TempDir Path folder)
      throws IOException {
    try (var server = new MockServer()) {
      server.refusesLogins = true;
      String url = "postgresql://app@" + server.endpoint() + "/shop?sslmode=";

      assertThat(refusalOfObservation(folder, url + "disable", ""))
          .endsWith("wrong password; check the URL, and PGPASSWORD or ~/.pgpass (mode 0600)");
      assertThat(refusalOfObservation(folder, url + "require", ""))
          .endsWith("does not support SSL; check `sslmode` in the URL, or PGSSLMODE");
    }
  }

  @Test
  void a_node_that_does_not_resolve_is_named_as_the_user_gave_it(@TempDir Path folder)
      throws IOException {
    try (var server = new MockServer()) {
      String members =
          ", members: { node1: { postgresql: '%s' }, node2: { postgresql: '%s:5432' } }"
              .formatted(server.endpoint(), UNKNOWN_HOST);

      assertThat(
              refusalOfObservation(
                  folder, "postgresql://app@" + server.endpoint() + "/shop", members))
          .isEqualTo(
              "could not query node2 at %s:5432: unknown host; check its address", UNKNOWN_HOST);
    }
  }

  private static String refusalOfObservation(Path folder, String url, String members)
      throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("observed.yaml"),
            "{ existing: { writes: '%s'%s }, agent: { kind: other } }".formatted(url, members));
    var plan = EnvironmentReader.read(file, new Problems()).orElseThrow();
    try (var environment =
        ExistingEnvironment.observed(plan, RealWorld.of(1), DatabaseUrl.parse(url))) {
      return String.valueOf(
          assertThrows(UnsupportedProject.class, environment::start).getMessage());
    }
  }

  @Test
  void the_recorded_timings_are_those_of_the_agent_that_answers(@TempDir Path folder)
      throws IOException {
    HttpServer agent = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    agent.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, 0);
            exchange
                .getResponseBody()
                .write(
                    """
                    {"patroni": {}, "cluster_record": {}, "ttl": 5, "loop_wait": 1, "retry_timeout": 2}
                    """
                        .getBytes(StandardCharsets.UTF_8));
          }
        });
    agent.start();
    Path file =
        Files.writeString(
            folder.resolve("shop.yaml"),
            """
            existing:
              writes: postgresql://app@ADDRESS/shop
              members: { db1: { postgresql: ADDRESS, rest-api: "http://ADDRESS" } }
            agent: { kind: patroni, ttl: 20s, loop-wait: 1s, retry-timeout: 3s }
            """
                .replace("ADDRESS", "127.0.0.1:" + agent.getAddress().getPort()));
    var plan = EnvironmentReader.read(file, new Problems()).orElseThrow();
    try (var environment =
        ExistingEnvironment.observed(
            plan, RealWorld.of(1), ((ExistingPlan) plan.kind()).writes())) {
      assertThat(environment.settings().agent().orElseThrow().timeToLive()).hasSeconds(5);
    } finally {
      agent.stop(0);
    }
  }

  @Test
  void a_cluster_whose_names_do_not_resolve_is_not_called_unhealthy(@TempDir Path folder)
      throws IOException {
    try (var server = new MockServer()) {
      Path file =
          Files.writeString(
              folder.resolve("shop.yaml"),
              """
              existing:
                writes: postgresql://app@%1$s/shop
                members: { db1: { postgresql: "%1$s" }, db2: { postgresql: "%2$s:5432" } }
              agent: { kind: other }
              """
                  .formatted(server.endpoint(), UNKNOWN_HOST));
      var plan = EnvironmentReader.read(file, new Problems()).orElseThrow();
      var cluster = (ExistingPlan) plan.kind();
      var route = new UrlRoute(cluster.writes(), PREFIX);
      var health =
          new ClusterHealth(
              plan,
              new MemberAddresses(cluster, List.of()),
              route,
              route.direct("shop"),
              new RouteProbes(RealWorld.of(1), new OwnTables(route)));

      assertThat(health.refusal(health.identify().orElseThrow()))
          .startsWith("could not check the health of the cluster")
          .contains(UNKNOWN_HOST + ", which does not resolve", "`existing.members.db2`")
          .doesNotContain("db1");
    }
  }
}
