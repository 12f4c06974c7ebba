package dev.ordeal.live.consul;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.HttpServer;
import dev.ordeal.environment.plan.ConnectionSecurity;
import dev.ordeal.live.inspection.RunningPatroni;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.network.HttpService;
import dev.ordeal.live.probes.StoreProbes.Entry;
import dev.ordeal.live.probes.StoreProbes.Fsyncs;
import dev.ordeal.live.probes.StoreProbes.Version;
import dev.ordeal.live.store.MemberClient.Role;
import dev.ordeal.live.store.Metrics;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What needs a real server is in {@code StoreFaultsIT}. */
class ConsulClientTest {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private record Answer(int status, String index, String body) {}

  private final Map<String, Answer> answers = new ConcurrentHashMap<>();
  private final List<String> tokens = new CopyOnWriteArrayList<>();
  private final HttpServer server;
  private final ConsulClient client;

  ConsulClientTest() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    server = HttpServer.create(new InetSocketAddress(loopback, 0), 0);
    server.createContext(
        "/",
        exchange -> {
          tokens.addAll(exchange.getRequestHeaders().getOrDefault("X-Consul-Token", List.of()));
          Answer answer =
              answers.getOrDefault(exchange.getRequestURI().toString(), new Answer(403, "", "no"));
          exchange.getResponseHeaders().set("X-Consul-Index", answer.index());
          exchange.sendResponseHeaders(answer.status(), 0);
          exchange.getResponseBody().write(answer.body().getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    server.start();
    var endpoint = new Endpoint(loopback.getHostAddress(), server.getAddress().getPort());
    client =
        new ConsulClient(new HttpService(endpoint, ConnectionSecurity.NONE), "198.18.0.5"::equals);
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void a_key_is_read_with_the_agents_token() throws IOException {
    client.connectLike(
        new RunningPatroni.Store(
            "consul", List.of(), Optional.empty(), Optional.empty(), Optional.of("secret")));
    answers.put(
        "/v1/kv/service/a%20b%3F/leader?consistent",
        new Answer(
            200,
            "9",
            "[{\"Value\":\"bm9kZTE=\",\"Session\":\"s1\",\"CreateIndex\":7,\"ModifyIndex\":9}]"));
    assertThat(client.get("/service/a b?/leader", LIMIT))
        .isEqualTo(
            new Entry(
                Optional.of("node1"), 9, Optional.of(new Version(7, 9, Optional.of("s1"), true))));
    assertThat(tokens).containsExactly("secret");
  }

  @Test
  void only_consul_can_say_that_a_key_is_absent() throws IOException {
    answers.put("/v1/kv/absent?consistent", new Answer(404, "12", ""));
    answers.put("/v1/kv/other?consistent", new Answer(404, "", "page not found"));
    answers.put("/v1/kv/page?consistent", new Answer(200, "3", "<html>"));
    assertThat(client.get("/absent", LIMIT)).isEqualTo(new Entry(Optional.empty(), 12));
    for (String key : List.of("/other", "/page", "/denied")) {
      assertThatIOException().as(key).isThrownBy(() -> client.get(key, LIMIT));
    }
  }

  @Test
  void a_candidate_has_no_role() throws IOException {
    String self = "{\"Stats\":{\"raft\":{\"state\":\"%s\",\"term\":\"4\"}}}";
    answers.put("/v1/agent/self", new Answer(200, "", self.formatted("Leader")));
    assertThat(client.role(LIMIT)).contains(new Role(true, 4));
    answers.put("/v1/agent/self", new Answer(200, "", self.formatted("Candidate")));
    assertThat(client.role(LIMIT)).isEmpty();
  }

  @Test
  void without_permission_the_address_of_the_leader_decides() throws IOException {
    answers.put("/v1/status/leader", new Answer(200, "", "\"198.18.0.5:8300\""));
    assertThat(client.role(LIMIT)).contains(new Role(true, 0));
    answers.put("/v1/status/leader", new Answer(200, "", "\"198.18.0.6:8300\""));
    assertThat(client.role(LIMIT)).contains(new Role(false, 0));
    answers.put("/v1/status/leader", new Answer(200, "", "\"\""));
    assertThat(client.role(LIMIT)).isEmpty();
  }

  @Test
  void log_writes_count_in_both_roles() throws IOException {
    String leader =
        "consul_raft_leader_dispatchLog_sum 500\nconsul_raft_leader_dispatchLog_count 2\n";
    String follower =
        "consul_raft_rpc_appendEntries_storeLogs_sum 1500\n"
            + "consul_raft_rpc_appendEntries_storeLogs_count 3\n";
    assertThat(LiveConsul.fsyncsIn(new Metrics(leader))).isEqualTo(new Fsyncs(0.5, 2));
    assertThat(LiveConsul.fsyncsIn(new Metrics(leader + follower))).isEqualTo(new Fsyncs(2, 5));
    assertThatIOException().isThrownBy(() -> LiveConsul.fsyncsIn(new Metrics("")));
  }
}
