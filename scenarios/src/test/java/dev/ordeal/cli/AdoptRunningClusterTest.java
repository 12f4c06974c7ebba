package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What `adopt` and `observe` learn from the REST API of a cluster that already runs. */
class AdoptRunningClusterTest {
  /** Too long for DNS, so that no query leaves this machine. */
  private static final String UNKNOWN_HOST = "x".repeat(64) + ".invalid";

  private static final String PATRONI = "BaseHTTP/0.6 Python/3.13.5";
  private static final String REFERENCE = "ordeal-reference-agent";

  @TempDir private Path folder;
  private final List<HttpServer> servers = new ArrayList<>();
  private final List<String> members = new CopyOnWriteArrayList<>();
  private volatile String config = "{\"ttl\": 5, \"loop_wait\": 1, \"retry_timeout\": 2}";

  @AfterEach
  void stop() {
    servers.forEach(server -> server.stop(0));
  }

  @Test
  void the_reference_agent_is_recorded_with_its_own_timings() throws IOException {
    String output = adopt(member("127.0.0.1", REFERENCE, ""));

    assertThat(file())
        .content()
        .contains("agent: { kind: reference, ttl: 5s, loop-wait: 1s, retry-timeout: 2s }");
    assertThat(output).doesNotContain("note:", "warning:");
  }

  @Test
  void the_reference_agent_is_recognized_without_its_server_header() throws IOException {
    adopt(member("127.0.0.1", "Patroni", "\"cluster_record\": {},"));

    assertThat(file()).content().contains("kind: reference, ttl: 5s");
  }

  @Test
  void a_note_says_that_patroni_has_raised_the_timings() throws IOException {
    String output = adopt(member("127.0.0.1", PATRONI, ""));

    assertThat(file())
        .content()
        .contains("agent: { kind: patroni, ttl: 20s, loop-wait: 1s, retry-timeout: 3s }");
    assertThat(output)
        .contains(
            "note: Patroni uses ttl 20s, loop_wait 1s, retry_timeout 3s instead of the configured"
                + " ttl 5s, loop_wait 1s, retry_timeout 2s");
  }

  @Test
  void a_note_says_that_the_reference_agent_has_lowered_the_timings() throws IOException {
    config = "{\"ttl\": 4, \"loop_wait\": 2}";

    assertThat(adopt(member("127.0.0.1", REFERENCE, "")))
        .contains(
            "kind: reference, ttl: 4s, loop-wait: 1s, retry-timeout: 1500ms",
            "note: the reference agent uses ttl 4s");
  }

  @Test
  void timings_that_patroni_accepts_need_no_note() throws IOException {
    config = "{}";

    assertThat(adopt(member("127.0.0.1", PATRONI, "")))
        .contains("kind: patroni, ttl: 30s")
        .doesNotContain("note:");
  }

  @Test
  void a_mixed_cluster_is_recorded_with_the_agent_of_each_member() throws IOException {
    String url = member("127.0.0.1", REFERENCE, "");
    member("127.0.0.1", PATRONI, "");
    adopt(url);

    assertThat(file()).content().contains("kind: patroni, ttl: 20s", "except: { db1: reference }");
  }

  @Test
  void adopt_warns_of_advertised_names_that_do_not_resolve() throws IOException {
    String url = member("127.0.0.1", REFERENCE, "");
    member(UNKNOWN_HOST, REFERENCE, "");

    assertThat(adopt(url))
        .contains(
            "warning: the cluster advertises the host name " + UNKNOWN_HOST,
            "does not resolve on this machine",
            "`existing.members.db2`")
        .doesNotContain("existing.members.db1");
  }

  @Test
  void observe_refuses_advertised_names_that_do_not_resolve() throws IOException {
    String url = member(UNKNOWN_HOST, REFERENCE, "");

    var called =
        Called.with(
            "observe", "postgresql://app@" + UNKNOWN_HOST, "--patroni=" + url, "--runs=" + folder);

    assertThat(called.error())
        .hasLineCount(1)
        .contains(
            "the cluster advertises the host name " + UNKNOWN_HOST,
            "does not resolve on this machine",
            "use --node");
    assertThat(called.exitCode()).isEqualTo(2);
  }

  private Path file() {
    return folder.resolve("shop.yaml");
  }

  private String adopt(String url) {
    var called = Called.with("adopt", url, "--into=" + file());
    assertThat(called.error()).isEmpty();
    assertThat(called.exitCode()).isZero();
    return called.output();
  }

  /** Starts the REST API of a member that advertises {@code host}, and returns its real URL. */
  private String member(String host, String serverHeader, String moreStatus) throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    int port = server.getAddress().getPort();
    members.add(
        """
        {"name": "db%d", "host": "%s", "port": %d, "api_url": "http://%2$s:%3$d/patroni"}
        """
            .formatted(members.size() + 1, host, port));
    server.createContext(
        "/",
        exchange -> {
          String body =
              switch (exchange.getRequestURI().getPath()) {
                case "/config" -> config;
                case "/cluster" -> "{\"members\": " + members + "}";
                default ->
                    "{%s \"patroni\": {\"version\": \"4.1.6\", \"scope\": \"shop\"}}"
                        .formatted(moreStatus);
              };
          try (exchange) {
            exchange.getResponseHeaders().set("Server", serverHeader);
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
          }
        });
    server.start();
    servers.add(server);
    return "http://127.0.0.1:" + port;
  }
}
