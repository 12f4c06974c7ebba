package dev.ordeal.live.existing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.drill.DrillTarget;
import dev.ordeal.environment.plan.ComposePlan.ApiLogin;
import dev.ordeal.environment.plan.DatabaseUrl;
import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What is read from the agents and the store of a cluster that already runs. */
class RunningClusterTest {
  private final List<HttpServer> servers = new ArrayList<>();

  @AfterEach
  void stop() {
    servers.forEach(server -> server.stop(0));
  }

  @Test
  void a_member_is_followed_only_to_an_address_that_answers() throws IOException {
    String silent = serve(503, "");
    String moved = serve(200, "{\"patroni\": {}}");
    String listing =
        serve(
            200,
            """
            {"patroni": {}, "members": [{"name": "db2", "host": "127.0.0.1", "port": 2, "api_url": "%s/patroni"},
              {"name": "db3", "host": "127.0.0.1", "port": 3, "api_url": "%s/patroni"}]}
            """
                .formatted(moved, silent));
    SortedMap<String, MemberEndpoints> members = new TreeMap<>();
    Map.of("db1", listing, "db2", silent, "db3", silent)
        .forEach(
            (name, url) -> members.put(name, new MemberEndpoints("127.0.0.1:1", Optional.of(url))));
    var addresses =
        new MemberAddresses(
            new ExistingPlan(
                Optional.empty(),
                Optional.empty(),
                DatabaseUrl.parse("host=db1"),
                Optional.empty(),
                members,
                List.of(),
                Optional.empty()),
            List.of());
    List<NodeName> nodes = members.keySet().stream().map(NodeName::new).toList();

    assertThat(addresses.follow(nodes)).containsExactly(new NodeName("db2"));
    assertThat(nodes)
        .extracting(node -> addresses.of(node, ServicePorts.POSTGRESQL).port())
        .containsExactly(1, 2, 1);
  }

  @Test
  void every_member_of_the_store_must_be_healthy() throws IOException {
    String healthy = serve(200, "") + "/health";
    assertThat(StoreHealth.ofMembers(List.of(healthy, healthy))).isEmpty();
    assertThat(StoreHealth.ofMembers(List.of(healthy, serve(503, "") + "/health")).orElseThrow())
        .contains("status 503");
  }

  @Test
  void an_agent_must_have_reached_the_store_lately() {
    JsonNode status = JsonMapper.shared().readTree("{\"dcs_last_seen\": 100}");
    JsonNode dynamic = JsonMapper.shared().readTree("{\"loop_wait\": 2, \"retry_timeout\": 3}");
    assertThat(StoreHealth.seenBy("db1", status, dynamic, 105)).isEmpty();
    assertThat(StoreHealth.seenBy("db1", status, dynamic, 106))
        .hasValue("db1 has not reached the store for 6 s");
    assertThat(StoreHealth.seenBy("db1", dynamic, dynamic, 0)).isPresent();
  }

  @Test
  void journals_of_both_formats_open(@TempDir Path folder) throws IOException {
    String entry =
        "{\"schema\":%1$d,\"id\":\"ordeal_drill_00000000000%1$d_\",\"shipped\":false,\"member\":\"\",\"host\":\"\",\"peers\":[]%2$s}";
    Files.writeString(folder.resolve("1.json"), entry.formatted(1, ""));
    Files.writeString(
        folder.resolve("2.json"),
        entry.formatted(
            2,
            ",\"place\":{\"hosts\":[\"db1:5432\"],\"database\":\"shop\",\"schemaName\":\"app\"}"));
    try (var journal = UndoJournal.open(folder).orElseThrow()) {
      assertThat(journal.entries())
          .extracting(UndoJournal.Entry::place)
          .containsExactlyInAnyOrder(
              Optional.empty(),
              Optional.of(new OwnTables.Place(List.of("db1:5432"), "shop", "app")));
    }
  }

  @Test
  void only_the_present_address_of_a_pod_tells_which_member_has_answered() {
    var members =
        new TreeMap<>(Map.of("shop-1", new MemberEndpoints("198.18.0.1:5432", Optional.empty())));
    var cluster =
        new ExistingPlan(
            Optional.empty(),
            Optional.empty(),
            DatabaseUrl.parse("host=shop"),
            Optional.empty(),
            members,
            List.of(),
            Optional.empty());
    var pods = new MemberAddresses(cluster, List.of(), true);

    assertThat(new MemberAddresses(cluster, List.of()).memberAt("198.18.0.1")).isEmpty();
    assertThat(pods.memberAt("198.18.0.1")).hasValue("shop-1");
    pods.moved().put(new NodeName("shop-1"), new MemberEndpoints("127.0.0.1:1", Optional.empty()));
    assertThat(pods.memberAt("198.18.0.1")).isEmpty();
    assertThat(pods.memberAt("127.0.0.1")).isEmpty();
  }

  @Test
  void the_record_of_a_fault_on_kubernetes_opens(@TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("1.json"),
            """
            {"schema":2,"id":"2c36efd53676","fault":"STOP_OPERATOR","shipped":true,"member":"operator",\
            "host":"system/operator","peers":["1","https://198.18.160.10:6443/"]}\
            """);

    var order = new FaultOrder("2c36efd53676", DrillFault.STOP_OPERATOR, "operator", List.of());
    assertThat(UndoJournal.Entry.read(file))
        .isEqualTo(
            UndoJournal.Entry.of(order, true, "system/operator", List.of("1"))
                .with("https://198.18.160.10:6443/"));
  }

  @Test
  void a_switchover_is_planned_only_if_every_agent_accepts_the_client() throws IOException {
    String accepting = serve(400, "");
    requireChecks(DrillFault.SWITCHOVER, accepting, accepting);
    String locked = serve(401, "no auth header received");
    requireChecks(DrillFault.STOP, accepting, locked);
    assertThatThrownBy(() -> requireChecks(DrillFault.SWITCHOVER, accepting, locked))
        .hasMessageStartingWith(locked)
        .hasMessageEndingWith("PATRONI_CTL_USERNAME and PATRONI_CTL_PASSWORD");
    assertThatThrownBy(
            () -> new PatroniApi(locked).requireAccess(Optional.of(new ApiLogin("me", "secret"))))
        .hasMessageContaining("refuses the login")
        .hasMessageNotContaining("secret");
    assertThatThrownBy(() -> requireChecks(DrillFault.SWITCHOVER, serve(403, ""), accepting))
        .hasMessageContaining("restapi.allowlist");
  }

  @TempDir private Path files;

  private void requireChecks(DrillFault fault, String first, String second) throws IOException {
    String environment =
        """
        existing:
          cluster: shop
          system-identifier: "1"
          writes: postgresql://app@127.0.0.1:1/shop
          members:
            db1: { postgresql: "127.0.0.1:1", rest-api: "%s" }
            db2: { postgresql: "127.0.0.1:2", rest-api: "%s" }
          faults: { switchover: on, stop: systemd }
        """;
    DrillTarget.read(
            Files.writeString(files.resolve("shop.yaml"), environment.formatted(first, second)))
        .requireChecks(List.of(fault));
  }

  private String serve(int status, String body) throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
          }
        });
    server.start();
    servers.add(server);
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }
}
