package dev.ordeal.live.sessions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.plan.Copies;
import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions;
import dev.ordeal.environment.running.Sessions.Entry;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import dev.ordeal.live.sessions.MockServer.Parsed;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real driver on each kind of route, with mock servers in place of nodes and proxies. */
class JdbcSessionsTest {
  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final Entry WRITES = new Entry.Primary();
  private static final Entry READS = new Entry.Replicas();
  private static final String TWO = "route: {through: [a, b], writes: [a, b], reads: [b, a]}";
  private static final Login LOGIN =
      new Login("shop", "app", "", Map.of(WorkloadTables.SCHEMA, "ordeal", "sslmode", "allow"));

  @TempDir Path folder;
  private final Map<String, MockServer> servers = new TreeMap<>();

  /** Each member reports its own name as its address, unless a test changes that. */
  @BeforeEach
  void start() throws IOException {
    for (String name : List.of("east", "west", "a", "b")) {
      var server = new MockServer();
      server.address = name;
      server.startTime = 1000 + servers.size();
      servers.put(name, server);
    }
  }

  @AfterEach
  void stop() throws IOException {
    for (MockServer server : servers.values()) {
      server.close();
    }
  }

  private MockServer server(String name) {
    return Objects.requireNonNull(servers.get(name));
  }

  private Sessions sessions(String route) {
    return JdbcSessions.throughLinks(
        Copies.plan(folder, "", route), new Loopback(), LOGIN, Optional.empty());
  }

  private static Optional<String> landing(Sessions sessions, Entry entry, Duration limit)
      throws SessionFailure {
    try (Session session = sessions.open(entry, limit)) {
      return session.readLatest("w", LIMIT).node();
    }
  }

  @Test
  void without_a_proxy_clients_follow_the_roles_at_once() throws SessionFailure {
    Sessions sessions = sessions("route: direct");
    server("west").primary = true;
    assertThat(landing(sessions, WRITES, LIMIT)).contains("west");
    assertThat(landing(sessions, READS, LIMIT)).contains("east");

    server("west").primary = false;
    server("east").primary = true;
    assertThat(landing(sessions, WRITES, LIMIT)).contains("east");
    assertThat(landing(sessions, READS, LIMIT)).contains("west");
  }

  @Test
  void without_a_primary_no_session_for_writes_opens() {
    assertThatThrownBy(() -> sessions("route: direct").open(WRITES, LIMIT))
        .isInstanceOfSatisfying(
            SessionFailure.class,
            failure -> assertThat(failure.outcome()).isEqualTo(ClientOutcome.DEFINITE));
  }

  @Test
  void without_a_replica_reads_go_to_the_primary() throws Exception {
    server("west").primary = true;
    server("east").close();
    assertThat(landing(sessions("route: direct"), READS, LIMIT)).contains("west");
  }

  @Test
  void clients_take_the_first_proxy_that_answers_wherever_it_leads() throws Exception {
    Sessions sessions = sessions(TWO);
    server("b").primary = true;
    assertThat(landing(sessions, WRITES, LIMIT)).contains("a");
    assertThat(landing(sessions, READS, LIMIT)).contains("b");

    server("a").close();
    assertThat(landing(sessions, WRITES, LIMIT)).contains("b");
  }

  @Test
  void a_silent_proxy_gets_only_its_share_of_the_limit() throws SessionFailure {
    server("a").silent = true;
    assertThat(landing(sessions(TWO), WRITES, Duration.ofSeconds(8))).contains("b");
  }

  @Test
  void beside_a_silent_replica_reads_go_to_the_primary() throws SessionFailure {
    server("east").silent = true;
    server("west").primary = true;
    assertThat(landing(sessions("route: direct"), READS, Duration.ofSeconds(8))).contains("west");
  }

  @Test
  void a_primary_that_needs_more_than_its_share_is_still_found() throws SessionFailure {
    server("east").primary = true;
    server("east").loginTime = Duration.ofMillis(4100);
    assertThat(landing(sessions("route: direct"), WRITES, Duration.ofSeconds(8))).contains("east");
  }

  @Test
  void a_login_with_only_silent_hosts_ends_at_its_limit() {
    server("a").silent = true;
    server("b").silent = true;
    assertThatThrownBy(() -> sessions(TWO).open(WRITES, Duration.ofMillis(100)))
        .hasMessageContaining("no session within");
  }

  @Test
  void a_server_that_refuses_the_login_is_quoted_wherever_it_is_listed() {
    server("east").refusesLogins = true;
    assertThatThrownBy(() -> sessions("route: direct").open(WRITES, LIMIT))
        .hasMessageContaining("wrong password")
        .isInstanceOfSatisfying(
            SessionFailure.class, failure -> assertThat(failure.error()).isEqualTo("28P01"));
  }

  @Test
  void a_session_has_no_state_that_a_pooler_would_refuse_or_lose() throws SessionFailure {
    try (Session session = sessions(TWO).open(WRITES, LIMIT)) {
      for (int i = 0; i < 10; i++) {
        session.append("w", i, LIMIT);
      }
    }
    assertThat(server("a").logins.getFirst())
        .containsOnlyKeys(
            "user", "database", "client_encoding", "DateStyle", "TimeZone", "application_name");
    assertThat(server("a").statements)
        .hasSize(10)
        .allMatch(each -> each.name().isEmpty())
        .allMatch(each -> each.text().startsWith("insert into ordeal.append "));
  }

  @Test
  void only_reads_for_replicas_may_be_balanced() throws SessionFailure {
    landing(sessions(TWO), WRITES, LIMIT);
    landing(sessions(TWO), READS, LIMIT);

    assertThat(server("a").statements)
        .map(Parsed::text)
        .singleElement()
        .asString()
        .startsWith("/*NO LOAD BALANCE*/");
    assertThat(server("b").statements)
        .map(Parsed::text)
        .singleElement()
        .asString()
        .startsWith("select ")
        .doesNotContain("pg_");
  }

  @Test
  void a_pooler_is_asked_for_its_own_name_of_the_database() throws SessionFailure {
    Sessions sessions =
        sessions("route: {through: a, writes: a, reads: a, databases: {reads: 'r?o=1 &'}}");
    landing(sessions, WRITES, LIMIT);
    landing(sessions, READS, LIMIT);

    assertThat(server("a").logins)
        .map(login -> login.get("database"))
        .containsExactly("shop", "r?o=1 &");
  }

  @Test
  void behind_loopback_or_a_socket_the_node_is_known_by_its_postmaster() throws SessionFailure {
    Sessions sessions = sessions(TWO);
    server("a").address = "127.0.0.1";
    server("a").startTime = server("west").startTime;
    server("b").address = null;
    server("b").startTime = server("east").startTime;

    assertThat(landing(sessions, WRITES, LIMIT)).contains("west");
    assertThat(landing(sessions, READS, LIMIT)).contains("east");

    server("west").startTime = 7;
    server("a").startTime = 7;
    assertThat(landing(sessions, WRITES, LIMIT)).as("after a restart").contains("west");
  }

  @Test
  void a_server_that_is_no_node_stays_unknown() throws SessionFailure {
    server("a").address = "198.18.0.99";
    assertThat(landing(sessions(TWO), WRITES, LIMIT)).isEmpty();
  }

  /** Every link and port of a member leads to its mock server. */
  private final class Loopback implements Addresses {
    @Override
    public List<Link> links() {
      throw new UnsupportedOperationException();
    }

    @Override
    public String toxiproxy() {
      throw new UnsupportedOperationException();
    }

    @Override
    public String of(NodeName member) {
      return member.value();
    }

    @Override
    public Endpoint of(NodeName member, int purpose) {
      return server(member.value()).endpoint();
    }

    @Override
    public Endpoint listen(Link link) {
      return server(link.destination()).endpoint();
    }

    @Override
    public Optional<String> memberAt(String address) {
      return Optional.of(address).filter(servers::containsKey);
    }
  }
}
