package dev.ordeal.agent.consul;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import dev.ordeal.agent.configuration.consul.ConsulSection;
import dev.ordeal.agent.configuration.values.TlsFiles;
import dev.ordeal.agent.consul.ConsulApi.Consistency;
import dev.ordeal.agent.consul.ConsulApi.Operation;
import dev.ordeal.agent.cycle.AgentMessages;
import dev.ordeal.agent.cycle.Ports;
import dev.ordeal.agent.json.Json;
import dev.ordeal.agent.tls.Certificates;
import dev.ordeal.agent.tls.OutgoingTls;
import dev.ordeal.world.RealWorld;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The requests that the client library really sends, at an HTTP server on loopback. */
final class ConsulAgentTest {
  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final InetSocketAddress ANY_PORT =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
  private static final int HANG_UP = 0;

  private final List<Request> requests = new CopyOnWriteArrayList<>();
  private final List<HttpServer> servers = new CopyOnWriteArrayList<>();
  private volatile int status = 200;
  private volatile String body = "[]";
  private volatile boolean isConsul = true;

  private record Request(String path, String query, String token, String body) {
    Map<String, Object> json() {
      return Json.object(body).orElseThrow();
    }
  }

  @AfterEach
  void stop() {
    servers.forEach(server -> server.stop(0));
  }

  @Test
  void a_session_has_an_empty_list_of_checks() throws Exception {
    body = "{\"ID\":\"s1\"}";
    var session =
        new ConsulApi.SessionRequest(
            "orders-node1", Duration.ofMillis(1_500), Duration.ofMillis(1), List.of());
    assertThat(agent().createSession(session, LIMIT)).isEqualTo("s1");
    assertThat(requests.getFirst().json())
        .isEqualTo(
            Map.of(
                "Name",
                "orders-node1",
                "TTL",
                "1500ms",
                "LockDelay",
                "1ms",
                "Behavior",
                "delete",
                "Checks",
                List.of()));
  }

  @Test
  void a_check_has_its_tls_server_name() throws Exception {
    var check =
        new ConsulApi.HttpCheck(
            "https://node1:8008/replica", "5s", Duration.ofSeconds(150), Optional.of("db.example"));
    agent()
        .register(
            new ConsulApi.Service("orders/node1", "orders", "node1", 5432, List.of(), check),
            LIMIT);
    assertThat(requests.getFirst().json())
        .doesNotContainEntry("EnableTagOverride", true)
        .containsEntry(
            "Check",
            Map.of(
                "HTTP",
                "https://node1:8008/replica",
                "Interval",
                "5s",
                "DeregisterCriticalServiceAfter",
                "150s",
                "TLSServerName",
                "db.example"));
  }

  @Test
  void every_request_to_the_servers_has_the_token_and_the_datacenter() throws Exception {
    ConsulAgent agent = agent();
    agent.list("service/a b?#/", Consistency.CONSISTENT, LIMIT);
    agent.renewSession("s1", LIMIT);
    body = "{\"ID\":\"s1\",\"Results\":null,\"Errors\":null}";
    agent.transact(List.of(new Operation.Delete("k")), LIMIT);
    agent.createSession(new ConsulApi.SessionRequest("n", LIMIT, LIMIT, List.of()), LIMIT);
    assertThat(requests)
        .hasSize(4)
        .allMatch(
            request -> request.token().equals("secret") && request.query().contains("dc=west"));
    assertThat(requests.getFirst().path()).isEqualTo("/v1/kv/service/a b?#/");
    assertThat(requests.getFirst().query()).contains("consistent");
  }

  @Test
  void a_transaction_whose_answer_is_lost_is_not_repeated() throws Exception {
    ConsulAgent agent = agent();
    agent.list("service/", Consistency.CONSISTENT, LIMIT);
    status = HANG_UP;
    assertThatThrownBy(() -> agent.transact(List.of(new Operation.Delete("k")), LIMIT))
        .isInstanceOfSatisfying(ConsulFailure.class, e -> assertThat(e.status()).isEmpty());
    assertThat(requests).hasSize(2);
  }

  @Test
  void another_http_server_is_neither_an_empty_cluster_nor_an_ended_session() throws Exception {
    ConsulAgent agent = agent();
    status = 404;
    body = "<h1>Not\n Found</h1>";
    assertThat(agent.list("service/", Consistency.CONSISTENT, LIMIT).entries()).isEmpty();
    isConsul = false;
    assertThatThrownBy(() -> agent.list("service/", Consistency.CONSISTENT, LIMIT))
        .hasMessage("the answer has no X-Consul-Index header");
    assertThatThrownBy(() -> agent.renewSession("s1", LIMIT)).hasMessage("<h1>Not Found</h1>");
  }

  @Test
  void a_call_ends_at_its_limit_and_closes_its_connection() throws Exception {
    agent().list("service/", Consistency.CONSISTENT, LIMIT);
    try (var silent = new ServerSocket(0, 1, ANY_PORT.getAddress())) {
      ConsulAgent agent = agent("http://127.0.0.1:" + silent.getLocalPort(), TlsFiles.NONE, true);
      assertThatThrownBy(() -> agent.renewSession("s1", Duration.ofSeconds(3)))
          .hasMessage("no answer in time");
      silent.setSoTimeout((int) LIMIT.toMillis());
      try (Socket connection = silent.accept()) {
        connection.setSoTimeout((int) LIMIT.toMillis());
        assertThat(new String(connection.getInputStream().readAllBytes(), UTF_8))
            .startsWith("PUT /v1/session/renew/s1");
      }
    }
  }

  @Test
  void https_verifies_the_server_and_presents_a_certificate(@TempDir Path folder) throws Exception {
    var certificates = new Certificates(folder).sign("own");
    Optional<Path> certificate = Optional.of(certificates.certificateFile("own"));
    Optional<Path> key = Optional.of(certificates.keyFile("own"));
    Optional<Path> authority = Optional.of(certificates.certificateFile("ca"));
    HttpsServer server = HttpsServer.create(ANY_PORT, 0);
    server.setHttpsConfigurator(
        new HttpsConfigurator(
            OutgoingTls.of(certificate, key, Optional.empty(), authority, false)) {
          @Override
          public void configure(HttpsParameters parameters) {
            SSLParameters required = getSSLContext().getDefaultSSLParameters();
            required.setNeedClientAuth(true);
            parameters.setSSLParameters(required);
          }
        });
    int port = serve(server);
    var trusting = new TlsFiles(certificate, key, Optional.empty(), authority);
    var distrusting = new TlsFiles(certificate, key, Optional.empty(), Optional.empty());
    var anonymous = new TlsFiles(Optional.empty(), Optional.empty(), Optional.empty(), authority);
    assertThat(answers("https://127.0.0.1:" + port, trusting, true)).isTrue();
    assertThat(answers("https://localhost:" + port, distrusting, false)).isTrue();
    assertThat(answers("https://localhost:" + port, trusting, true)).isFalse();
    assertThat(answers("https://127.0.0.1:" + port, distrusting, true)).isFalse();
    assertThat(answers("https://127.0.0.1:" + port, anonymous, true)).isFalse();
  }

  @Test
  void a_reload_keeps_the_old_connections_while_the_new_ones_are_not_open() throws Exception {
    RealWorld world = RealWorld.of(1);
    var first =
        ConsulSection.at(URI.create("http://127.0.0.1:" + serve(HttpServer.create(ANY_PORT, 0))));
    var access =
        new ConsulAccess(
            world,
            first,
            world.group("agent"),
            "/service",
            "orders",
            "node1",
            Ports.port(AgentMessages.class, _ -> true));
    try (var thread = Executors.newSingleThreadExecutor();
        var silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      silent.setSoTimeout(20_000);
      var reload =
          thread.submit(() -> {
            access.use(ConsulSection.at(URI.create("http://127.0.0.1:" + silent.getLocalPort())));
            return true;
          });
      try (var _ = silent.accept()) {
        assertThat(access.store().read(Duration.ofSeconds(4))).isEmpty();
        assertThat(reload.get()).isTrue();
      }
      assertThatThrownBy(() -> access.store().read(Duration.ofMillis(100)))
          .hasMessageContaining(":" + silent.getLocalPort());
    } finally {
      access.store().close();
    }
  }

  @Test
  void a_missing_certificate_is_named() {
    var missing = Optional.of(Path.of("/no/such/ca.crt"));
    var files = new TlsFiles(Optional.empty(), Optional.empty(), Optional.empty(), missing);
    assertThatThrownBy(() -> agent("https://127.0.0.1:1", files, true))
        .hasMessage(
            "could not load the TLS files of section consul: /no/such/ca.crt;"
                + " check their paths, permissions and format");
  }

  private static boolean answers(String url, TlsFiles tls, boolean verify) throws IOException {
    try (ConsulAgent agent = agent(url, tls, verify)) {
      agent.list("service/", Consistency.CONSISTENT, LIMIT);
      return true;
    } catch (ConsulFailure e) {
      return false;
    }
  }

  private ConsulAgent agent() throws IOException {
    return agent("http://127.0.0.1:" + serve(HttpServer.create(ANY_PORT, 0)), TlsFiles.NONE, true);
  }

  private static ConsulAgent agent(String url, TlsFiles tls, boolean verify) throws IOException {
    return new ConsulAgent(
        RealWorld.of(1),
        new ConsulSection(
            URI.create(url),
            Optional.of("secret"),
            tls,
            verify,
            Optional.of("west"),
            "default",
            List.of(),
            Optional.empty()));
  }

  private int serve(HttpServer server) {
    servers.add(server);
    server.createContext("/", this::answer);
    server.start();
    return server.getAddress().getPort();
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      requests.add(
          new Request(
              exchange.getRequestURI().getPath(),
              String.valueOf(exchange.getRequestURI().getQuery()),
              String.valueOf(exchange.getRequestHeaders().getFirst("X-Consul-Token")),
              new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
      if (status == HANG_UP) {
        return;
      }
      if (isConsul) {
        exchange.getResponseHeaders().add("X-Consul-Index", "7");
      }
      byte[] bytes = body.getBytes(UTF_8);
      exchange.sendResponseHeaders(status, bytes.length);
      exchange.getResponseBody().write(bytes);
    }
  }
}
