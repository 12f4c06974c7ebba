package dev.ordeal.environment.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.ComposePlan.DatabaseLogin;
import dev.ordeal.yaml.Problem;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Environment files that describe the copy of a compose file. */
class ComposeReaderTest {
  private static final String LOGIN = "logins: {superuser: {user: postgres, password: secret}}";

  @TempDir Path folder;
  private final Problems problems = new Problems();

  @BeforeEach
  void writeProject() throws IOException {
    Files.writeString(folder.resolve("docker-compose.yml"), "services: {}\n");
    Files.writeString(folder.resolve("password"), "from a file\n");
    Files.writeString(folder.resolve("patroni.yml"), "postgresql: {su: {password: 'a: b'}}\n");
  }

  private Optional<EnvironmentPlan> read(String text) throws IOException {
    Path file = folder.resolve("environment.yaml");
    Files.writeString(file, text);
    return EnvironmentReader.read(file, problems);
  }

  private ComposePlan compose(String text) throws IOException {
    return read(text)
        .map(ComposePlan::of)
        .orElseThrow(() -> new AssertionError(problems.inOrder().toString()));
  }

  @Test
  void members_are_services_with_the_usual_ports() throws IOException {
    ComposePlan plan =
        compose(
            """
            compose:
              file: docker-compose.yml
              services: { node2: PG_2 }
              ports: { writes: 6432, reads: none, statistics: 8404 }
              keys: db/main
              %s
            nodes: [node1, node2]
            store: { members: 1 }
            """
                .formatted(LOGIN));

    assertThat(plan.file()).isEqualTo(folder.resolve("docker-compose.yml"));
    assertThat(plan.members().get("node1"))
        .isEqualTo(member("node1", Map.of(5432, 5432, 8008, 8008)));
    assertThat(plan.members().get("node2"))
        .isEqualTo(member("PG_2", Map.of(5432, 5432, 8008, 8008)));
    assertThat(plan.members().get("etcd1"))
        .isEqualTo(member("etcd1", Map.of(2379, 2379, 2380, 2380)));
    assertThat(plan.members().get("proxy"))
        .isEqualTo(member("proxy", Map.of(5000, 6432, 7000, 8404)));
    assertThat(plan.keyPrefix()).contains("/db/main/");
  }

  private static ComposePlan.Member member(String service, Map<Integer, Integer> ports) {
    return new ComposePlan.Member(service, new java.util.TreeMap<>(ports));
  }

  @Test
  void agents_that_are_unknown_have_no_rest_api_and_no_store() throws IOException {
    String text =
        """
        compose: { file: docker-compose.yml, %s }
        store: { members: 0 }
        agent: { kind: other }
        """
            .formatted(LOGIN);

    assertThat(compose(text).members()).containsOnlyKeys("node1", "node2", "node3", "proxy");
    assertThat(compose(text).members()).containsEntry("node1", member("node1", Map.of(5432, 5432)));
    assertThat(compose(text).keyPrefix()).isEmpty();
  }

  @Test
  void passwords_may_stand_in_files() throws IOException {
    ComposePlan.Logins logins =
        compose(
                """
                compose:
                  file: docker-compose.yml
                  logins:
                    clients: { user: app, database: shop, password: { file: password } }
                    superuser:
                      { user: postgres, password: { file: patroni.yml, key: postgresql.su.password } }
                """)
            .logins();

    assertThat(logins.workload()).contains(new DatabaseLogin("shop", "app", "from a file"));
    assertThat(logins.superuser()).contains(new DatabaseLogin("postgres", "postgres", "a: b"));
    assertThat(logins.restApi()).isEmpty();
  }

  @Test
  void without_a_user_of_their_own_clients_are_the_superuser() throws IOException {
    assertThat(compose("compose: {file: docker-compose.yml, " + LOGIN + "}").logins().workload())
        .contains(new DatabaseLogin("postgres", "postgres", "secret"));
  }

  @Test
  void every_login_may_be_left_to_discovery() throws IOException {
    assertThat(compose("compose: {file: docker-compose.yml}").logins())
        .isEqualTo(ComposePlan.Logins.NONE);
    assertThat(
            compose(
                    "compose: {file: docker-compose.yml, logins: {rest-api: {user: a, password:"
                        + " b}}}")
                .logins())
        .isEqualTo(
            new ComposePlan.Logins(
                Optional.<DatabaseLogin>empty(),
                Optional.empty(),
                Optional.of(new ComposePlan.ApiLogin("a", "b"))));
  }

  @Test
  void the_database_of_a_login_wins_over_that_of_the_project() throws IOException {
    String start = "compose: {file: docker-compose.yml, database: shop";
    assertThat(compose("compose: {file: docker-compose.yml}").database()).isEmpty();
    assertThat(compose(start + "}").database()).contains("shop");
    assertThat(compose(start + ", " + LOGIN + "}").logins().workload())
        .contains(new DatabaseLogin("shop", "postgres", "secret"));
    assertThat(
            compose(start + ", logins: {clients: {user: a, password: b, database: own}}}")
                .database())
        .contains("own");
  }

  @Test
  void several_files_keep_their_order() throws IOException {
    for (String name : List.of("a.yml", "b.env", "a.env")) {
      Files.writeString(folder.resolve(name), "");
    }
    ComposePlan plan =
        compose("compose: {file: [docker-compose.yml, a.yml], variables: [b.env, a.env]}");

    assertThat(plan.files())
        .containsExactly(folder.resolve("docker-compose.yml"), folder.resolve("a.yml"));
    assertThat(plan.variableFiles())
        .containsExactly(folder.resolve("b.env"), folder.resolve("a.env"));
    assertThat(plan.draft()).isFalse();
  }

  @Test
  void a_draft_needs_only_its_file() throws IOException {
    String draft = "compose: {file: docker-compose.yml, draft: true}";
    assertThat(compose(draft).draft()).isTrue();
    assertThat(compose(draft + "\nroute: {through: [a, b]}").members()).containsKeys("a", "b");
  }

  @Test
  void the_limits_of_built_environments_do_not_apply() throws IOException {
    String keys = "nodes: 16, store: {members: 21}";
    assertThat(read("{" + keys + "}")).isEmpty();
    assertThat(read("{compose: {file: docker-compose.yml}, " + keys + "}")).isPresent();
  }

  /** The project may be gone when a run is judged again. */
  @Test
  void the_copy_in_a_run_folder_needs_no_compose_project() throws IOException {
    Path kept = Files.createDirectory(folder.resolve("environments")).resolve("own.yaml");
    Files.writeString(folder.resolve("run.json"), "{}");
    Files.writeString(
        kept,
        """
        compose:
          file: gone/docker-compose.yml
          logins: { superuser: { user: postgres, password: '${POSTGRES_PASSWORD}' } }
        """);

    assertThat(EnvironmentReader.read(kept, problems)).isPresent();
    assertThat(problems.inOrder()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          compose: {file: none.yml, LOGIN}                                     | 1:17: there is no file `none.yml`
          compose: {file: [docker-compose.yml, b.yml]}                         | 1:38: there is no file `b.yml`
          compose: {file: []}                                                  | 1:17: files must not be empty
          compose: {file: docker-compose.yml, services: {nod1: a}, LOGIN}      | 1:54: there is no member `nod1`
          compose: {file: docker-compose.yml, services: {node1: node2}, LOGIN} | 1:10: the service `node2` is both node1 and node2
          compose: {file: docker-compose.yml, ports: {reads: no}, LOGIN}       | 1:52: expected a whole number, not `no`
          compose: {file: docker-compose.yml, LOGIN}, disk: 1GB, agent: {except: {node1: patroni}} | 1:114: `except` cannot be set for a Compose environment
          compose: {file: docker-compose.yml, LOGIN}, proxy: {fall: 3}         | 1:103: `fall` cannot be set for a Compose environment
          compose: {file: docker-compose.yml, LOGIN}, postgresql: {parameters: {work_mem: 8MB}} | 1:95: `postgresql` cannot be set
          agent: {kind: other}                                                 | 1:15: agent kind `other` is only valid in a Compose environment
          store: {members: 0}                                                  | 1:18: the store needs at least one member
          """)
  void a_problem_is_reported_at_its_position(String text, String expected) throws IOException {
    String line = "{" + text.replace("LOGIN", LOGIN) + "}";
    assertThat(read(line)).isEmpty();

    assertThat(problems.inOrder())
        .first()
        .extracting(Problem::toString)
        .asString()
        .startsWith(folder.resolve("environment.yaml") + ":" + shifted(expected));
  }

  /** The braces around the whole file move everything by one column. */
  private static String shifted(String expected) {
    String[] parts = expected.split(":", 3);
    return parts[0] + ":" + (Integer.parseInt(parts[1]) + 1) + ":" + parts[2];
  }

  @Test
  void a_scenario_cannot_change_the_copy() throws IOException {
    EnvironmentPlan copy = read("compose: {file: docker-compose.yml, " + LOGIN + "}").orElseThrow();
    var node =
        dev.ordeal.yaml.LocatedYaml.read(
                "s.yaml", "{based-on: environment, agent: {ttl: 30s}, disk: 1GB}", problems)
            .orElseThrow();

    assertThat(EnvironmentReader.changed(copy, node, problems)).isEmpty();
    assertThat(problems.inOrder())
        .extracting(Problem::toString)
        .containsExactly(
            "s.yaml:1:25: `agent` cannot be set for a Compose environment; change it in the Compose"
                + " project instead");
  }
}
