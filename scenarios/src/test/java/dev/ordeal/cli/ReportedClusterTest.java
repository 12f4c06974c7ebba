package dev.ordeal.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ordeal.assess.PlantedWeakness;
import dev.ordeal.assess.advice.ClusterSettings;
import dev.ordeal.assess.advice.Weakness;
import dev.ordeal.assess.input.ClusterFacts;
import dev.ordeal.assess.input.Patch;
import dev.ordeal.assess.input.ReportedCluster;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.assess.input.Subject;
import dev.ordeal.assess.input.UserFile;
import dev.ordeal.live.existing.PatroniApi;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An assessment's input from a server that answers as Patroni does. */
class ReportedClusterTest {
  private static final String STATUS =
      """
      {"server_version": 160004, "patroni": {"version": "4.0.4", "scope": "shop", "name": "db1"}}
      """;
  private static final String MEMBERS =
      """
      {"members": [
        {"name": "db3", "host": "198.18.0.13", "port": 5432, "api_url": "http://198.18.0.13:8008/patroni",
         "tags": {"nofailover": true, "vault": "made-up-1"}},
        {"name": "db1", "host": "198.18.0.11", "port": 5432, "api_url": "http://198.18.0.11:8008/patroni"},
        {"name": "db2", "host": "198.18.0.12", "port": 5432, "api_url": "http://198.18.0.12:8008/patroni"}]}
      """;

  @TempDir private Path folder;
  @TempDir private Path result;
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final Problems problems = new Problems();
  private HttpServer server;
  private volatile String members = MEMBERS;
  private volatile int statusOfConfig = 200;
  private volatile boolean trickles;
  private volatile String config =
      """
      {"ttl": 45, "synchronous_mode": "on", "postgresql": {
        "pg_hba": ["host all all all ldap ldapbindpasswd=made-up-2"],
        "parameters": {"archive_command": "push made-up-3", "app.jwt": "made-up-4", "work_mem": "8MB"},
        "recovery_conf": {"restore_command": "get made-up-5"}}}
      """;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
  }

  @AfterEach
  void stop() {
    trickles = false;
    server.stop(0);
  }

  private void answer(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    requests.add(exchange.getRequestMethod() + " " + path);
    try (exchange) {
      exchange.sendResponseHeaders(path.equals("/config") ? statusOfConfig : 200, 0);
      while (trickles) {
        exchange.getResponseBody().write(' ');
        exchange.getResponseBody().flush();
        LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
      }
      String body = path.equals("/config") ? config : path.equals("/cluster") ? members : STATUS;
      exchange.getResponseBody().write(body.getBytes(UTF_8));
    }
  }

  private ReportedCluster read() {
    var api = new PatroniApi("http://127.0.0.1:" + server.getAddress().getPort());
    return new ReportedCluster(api.url(), api::get);
  }

  private List<UserFile> given(String... names) {
    return Stream.of(names)
        .map(name -> UserFile.read(folder.resolve(name), problems).orElseThrow())
        .toList();
  }

  private Subject subject(String... names) throws IOException {
    ReportedCluster cluster = read();
    var subject =
        cluster.subject(
            cluster.files(given(names), problems), ClusterFacts.UNKNOWN, result, problems);
    assertThat(problems.inOrder()).isEmpty();
    return subject.orElseThrow();
  }

  @Test
  void three_requests_give_the_cluster_without_its_secrets() throws IOException {
    Subject subject = subject();

    assertThat(requests).containsExactly("GET /patroni", "GET /cluster", "GET /config");
    assertThat(subject.plan().nodes()).hasSize(3);
    assertThat(new ClusterSettings(subject).dynamic("ttl")).hasValue("45");
    assertThat(new ClusterSettings(subject).isOn("synchronous_mode")).isTrue();
    assertThat(new ClusterSettings(subject).dynamic("postgresql.parameters.work_mem"))
        .hasValue("8mb");
    assertThat(subject.facts().patroniVersion()).hasValue("4.0.4");
    assertThat(subject.facts().postgresqlVersion()).hasValue(16);
    assertThat(subject.environment()).content().containsPattern("(db|node)3:\\s+nofailover: true");
    try (var all = Files.walk(result)) {
      assertThat(all.filter(Files::isRegularFile).toList())
          .isNotEmpty()
          .allSatisfy(file -> assertThat(file).content().doesNotContain("made-up"));
    }
  }

  @Test
  void the_change_is_a_command_and_no_patch() throws IOException {
    config = "{}";
    var patch = new Patch(subject(), List.of(Setting.dynamic("ttl", 40)));

    assertThat(patch.write(result.resolve("advice.patch")))
        .isEqualTo(new Patch.Written(false, "", List.of()));
    assertThat(patch.command()).isEqualTo("patronictl edit-config --set ttl=40");
    assertThat(patch.shown()).isEqualTo("the dynamic configuration:\n+ ttl: 40\n");
    assertThat(new ClusterSettings(patch.applied(folder, problems).orElseThrow()).dynamic("ttl"))
        .hasValue("40");
  }

  @Test
  void the_command_reviews_a_url_with_the_file_of_one_member_and_sends_only_get()
      throws IOException {
    List<String> files = PlantedWeakness.writeSound(folder);
    var called =
        Called.with(
            "assess",
            "--plan",
            "--json",
            "--runs=" + result,
            "http://127.0.0.1:" + server.getAddress().getPort(),
            files.get(0),
            files.get(1));

    assertThat(AssessCommandTest.result(called).weaknesses())
        .extracting(Weakness::rule)
        .containsExactly("no-failsafe-mode", "no-rewind");
    assertThat(called.error())
        .startsWith("cluster: shop, 3 nodes under patroni:45/10/10, synchronous replication");
    assertThat(requests).containsExactly("GET /patroni", "GET /cluster", "GET /config");
  }

  @Test
  void local_files_add_what_patroni_does_not_report() throws IOException {
    PlantedWeakness.write(folder, "  authentication:", "  use_pg_rewind: true\n  authentication:");
    Subject subject = subject("patroni.yml", "haproxy.cfg");

    assertThat(subject.plan().nodes()).hasSize(3);
    assertThat(new ClusterSettings(subject).dynamic("ttl")).hasValue("45");
    assertThat(new ClusterSettings(subject).isOn("postgresql.use_pg_rewind")).isTrue();
    assertThat(subject.assumptions().getFirst()).startsWith("the local settings of db2, db3 are");
    Patch.Written written =
        new Patch(subject, List.of(Setting.local("watchdog.mode", "required")))
            .write(folder.resolve("advice.patch"));
    assertThat(written.isWritten()).isTrue();
    assertThat(written.omissions())
        .extracting(Patch.Omission::what)
        .containsExactly(
            "watchdog.mode in patroni.yml of db2", "watchdog.mode in patroni.yml of db3");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"pause": true}                                           | the cluster is paused
          {"standby_cluster": {"restore_command": "get made-up-6"}} | a standby cluster accepts no writes
          """)
  void a_cluster_that_does_not_fail_over_is_refused(String dynamic, String message) {
    config = dynamic;
    read().files(List.of(), problems);
    assertThat(problems.inOrder()).singleElement().asString().contains(message);
  }

  @Test
  void a_single_member_is_not_taken_for_three() {
    members = "{\"members\": [{\"name\": \"db1\"}]}";
    read().files(List.of(), problems);
    assertThat(problems.inOrder()).singleElement().asString().contains("fewer than two members");
  }

  @Test
  void a_file_of_another_cluster_is_refused() throws IOException {
    PlantedWeakness.write(folder, "scope: shop", "scope: bank");
    read().files(given("patroni.yml"), problems);
    assertThat(problems.inOrder())
        .singleElement()
        .asString()
        .contains("another cluster than `shop`");
  }

  @Test
  void an_error_is_not_taken_for_the_default_configuration() {
    config = "{\"message\": \"unauthorized\"}";
    statusOfConfig = 403;
    assertThatThrownBy(this::read).hasMessageEndingWith("/config: the answer has status 403");
  }

  @Test
  @Tag("full")
  @Tag("full")
  void an_endless_answer_is_given_up() {
    trickles = true;
    assertThatThrownBy(this::read).hasMessageEndingWith("the answer did not end in time");
  }
}
