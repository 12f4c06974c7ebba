package dev.ordeal.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.compose.ComposeProject;
import dev.ordeal.environment.plan.Drafts;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Problem;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A draft has what the files state and nothing else, and refuses only what is certain. */
class EnvironmentDraftTest {
  private static final Path PROJECTS =
      Path.of(System.getProperty("ordeal.home"), "scenarios/src/test/resources/adopt");
  private static final String NODE =
      "{command: [patroni, /etc/ha/node.yml], volumes: [{type: bind, source: '%s', target:"
          + " /etc/ha}]}";

  @TempDir Path folder;
  private Optional<LocatedNode> earlier = Optional.empty();

  private final Problems problems = new Problems();

  /**
   * Most machines that run this have no Compose, so it uses stored models, which AdoptIT checks.
   * {@code -Dadopt.apply=true} writes the expected file.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "patroni-demo",
        "addresses",
        "mounted-files",
        "two-networks",
        "pg-auto-failover",
        "repmgr"
      })
  void a_project_becomes_the_expected_draft(String name) throws IOException {
    Path project = PROJECTS.resolve(name);
    String model =
        Files.readString(project.resolve("model.json")).replace("@folder@", project.toString());

    Adoption draft =
        draft(project.resolve("docker-compose.yml"), JsonMapper.shared().readTree(model))
            .orElseThrow();

    Path expected = project.resolve("draft.yaml");
    if (Boolean.getBoolean("adopt.apply")) {
      Files.writeString(expected, draft.text());
    }
    assertThat(draft.text()).isEqualTo(Files.readString(expected));
    assertThat(EnvironmentReader.read(expected, problems)).get().matches(Drafts::isDraft);
    assertThat(draft.toString()).doesNotContain("horse", "sesame", "pa$word", "password", "ports:");
  }

  @Test
  void a_draft_keeps_the_logins_and_the_disk_of_the_file_that_it_replaces() throws IOException {
    earlier =
        LocatedYaml.read(
            "earlier",
            "{ compose: { logins: { superuser: { user: a, password: b } } }, disk: 2GB }",
            problems);
    assertThat(draft("a: {image: postgres}, b: {image: postgres}").orElseThrow().text())
        .contains("logins:\n    superuser: {user: a, password: b}", "disk: 2GB");
  }

  private Optional<Adoption> draft(Path file, JsonNode model) {
    return EnvironmentDraft.of(
        new ComposeProject(file, List.of(), Optional.empty()),
        model,
        file.resolveSibling(""),
        earlier,
        problems);
  }

  /** The services must be in Compose's normalized form. */
  private Optional<Adoption> draft(String services) throws IOException {
    String text = "services: {" + services + "}\n";
    return draft(Files.writeString(folder.resolve("compose.yaml"), text), json(text));
  }

  private static JsonNode json(String yaml) {
    return JsonMapper.shared()
        .valueToTree(new Load(LoadSettings.builder().build()).loadFromString(yaml));
  }

  private Optional<Adoption> withConfiguration(String patroni, String more) throws IOException {
    Files.writeString(folder.resolve("node.yml"), patroni);
    return draft("db1: %1$s, db2: %1$s, %2$s".formatted(NODE.formatted(folder), more));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          image: 'ghcr.io/zalando/spilo-16:3.2-p2'                        | PATRONI
          image: 'bitnami/postgresql-repmgr:17@sha256:0'                  | REPMGR
          image: 'quay.io/coreos/etcd:v3.5.16', command: [--name, one]    | ETCD
          image: 'zookeeper:3.9'                                          | ZOOKEEPER
          image: confluentinc/cp-zookeeper                                | ZOOKEEPER
          command: [/opt/zk/bin/zkServer.sh, start-foreground]            | ZOOKEEPER
          image: hashicorp/consul, command: [agent, -server]              | CONSUL
          image: own, command: [consul, agent, -dev]                      | CONSUL
          image: consul, command: [consul, kv, put, a, b]                 |
          image: hashicorp/consul-template                                |
          image: 'haproxy:3.0-alpine'                                     | HAPROXY
          image: bitnami/pgpool                                           | PGPOOL
          image: edoburu/pgbouncer                                        | PGBOUNCER
          command: [sh, -c, 'sleep 1 && exec /usr/bin/patroni /p.yml']    | PATRONI
          entrypoint: [env, A=b, tini, --, gosu, postgres, patroni]       | PATRONI
          image: patroni, entrypoint: [sh, /entrypoint.sh], command: [etcd] | ETCD
          environment: {PATRONI_NAME: a}                                  | PATRONI
          environment: {PATRONI_NAME: a}, command: [haproxy]              | HAPROXY
          environment: {REPMGR_NODE_NAME: a}                              | REPMGR
          environment: {REPMGR_NODE_NAME: w, REPMGR_NODE_TYPE: witness}   |
          image: evildecay/etcdkeeper                                     |
          image: team/patroni-exporter                                    |
          image: 'postgres:17'                                            |
          image: etcd, command: [etcdctl, put, a, b]                      |
          build: {context: /src/patroni}                                  |
          command: [wait-for, haproxy, --, chown, patroni, /data]         |
          """)
  void a_service_has_a_role_only_if_the_file_states_it(String service, ServiceKind kind) {
    assertThat(ServiceKind.of(new ComposeService("one", json("{" + service + "}"))))
        .isEqualTo(Optional.ofNullable(kind));
  }

  @Test
  void the_summary_names_members_and_others_and_says_that_it_is_a_draft() throws IOException {
    Adoption draft =
        withConfiguration(
                "bootstrap: {dcs: {synchronous_mode: on, synchronous_node_count: 2}}",
                "Pool_1: {image: pgbouncer}, lb: {image: haproxy}, rules: {image: prometheus}")
            .orElseThrow();

    assertThat(draft.summary())
        .map(line -> line.subject() + "|" + line.text())
        .startsWith(
            "nodes|db1, db2 (Patroni)",
            "proxies|lb (HAProxy), pool-1 (PgBouncer)",
            "replication|synchronous",
            "agent|ttl 30 s, loop_wait 10 s, retry_timeout 10 s",
            "others|rules: the files state no role")
        .last()
        .asString()
        .startsWith("draft|only the files were read");
    assertThat(draft.text())
        .contains("services: {pool-1: Pool_1}", "replication: {mode: synchronous, standbys: 2}")
        .doesNotContain("store");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          consul: {host: client}     | store: {kind: consul, members: [server]}
          zookeeper: {hosts: [zoo]}  | store: {kind: zookeeper, members: [zoo]}
          etcd3: {hosts: [kv]}       | store: {members: [kv]}
          """)
  void the_store_is_the_one_for_which_patroni_is_configured(String section, String expected)
      throws IOException {
    Adoption draft =
        withConfiguration(
                section,
                "kv: {image: etcd}, zoo: {image: zookeeper},"
                    + " server: {image: consul, command: [agent, -server]},"
                    + " client: {image: consul, command: [agent, -join=server]}")
            .orElseThrow();

    assertThat(draft.text()).contains(expected);
    assertThat(
            EnvironmentReader.read(
                Files.writeString(folder.resolve("e.yaml"), draft.text()), problems))
        .isPresent();
  }

  @Test
  void times_are_those_that_patroni_uses() throws IOException {
    Adoption draft =
        withConfiguration("bootstrap: {dcs: {ttl: 20, loop_wait: 5, retry_timeout: 30}}", "")
            .orElseThrow();

    assertThat(draft.text()).contains("ttl: 20s, loop-wait: 1s, retry-timeout: 9s");
    assertThat(draft.summary().toString())
        .contains("does not use the configured ttl 20 s, loop_wait 5 s, retry_timeout 30 s");
  }

  @Test
  void a_placeholder_is_not_replaced_by_a_default() throws IOException {
    Adoption draft =
        withConfiguration("bootstrap: {dcs: {ttl: '${TTL}', synchronous_mode: '${MODE}'}}", "")
            .orElseThrow();

    assertThat(draft.text()).endsWith("nodes: [db1, db2]\nagent: {kind: patroni}\n");
  }

  @Test
  void passwords_in_the_variable_with_the_configuration_are_not_copied() throws IOException {
    String node =
        "{environment: {PATRONI_CONFIGURATION: '{bootstrap: {dcs: {ttl: 40}}, postgresql:"
            + " {authentication: {superuser: {password: horse}}}}'}}";

    Adoption draft = draft("a: %1$s, b: %1$s".formatted(node)).orElseThrow();

    assertThat(draft.toString()).contains("ttl: 40s").doesNotContain("horse");
  }

  @Test
  void synchronous_replicas_of_repmgr_are_recorded() throws IOException {
    String node = "{environment: {REPMGR_NODE_NAME: n, POSTGRESQL_NUM_SYNCHRONOUS_REPLICAS: '1'}}";

    assertThat(draft("a: %1$s, b: %1$s".formatted(node)).orElseThrow().text())
        .endsWith("replication: {mode: synchronous}\nagent: {kind: other}\n");
  }

  @Test
  void a_project_whose_files_state_no_role_is_left_to_the_survey() throws IOException {
    assertThat(draft("a: {image: own}, b: {image: own}").orElseThrow().text())
        .endsWith("compose:\n  file: compose.yaml\n  draft: true\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a: {image: spilo}, p: {image: haproxy}                   | 1:12: `a` is the only service that can run PostgreSQL
          p: {image: haproxy}                                      | 1:1: no service runs PostgreSQL; use --profile
          a: {image: spilo, network_mode: host}, b: {image: spilo} | 1:30: `network_mode: host` of `a`
          """)
  void a_project_that_cannot_be_judged_is_refused_at_its_place(String services, String expected)
      throws IOException {
    assertThat(draft(services)).isEmpty();

    assertThat(problems.inOrder())
        .singleElement()
        .extracting(Problem::toString)
        .asString()
        .contains("compose.yaml:" + expected);
  }

  @Test
  void a_store_outside_the_project_is_refused() throws IOException {
    assertThat(withConfiguration("etcd3: {hosts: 'one:2379, two:2379'}", "")).isEmpty();

    assertThat(problems.inOrder().toString())
        .contains("the store of `db1` (one, two) is not a service of the project");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kv:2379",
        "shop-kv-1:2379",
        "DCS:2379",
        "198.18.0.9:2379",
        "${HOST}",
        "localhost"
      })
  void a_store_that_may_be_a_service_is_not_refused(String host) throws IOException {
    assertThat(
            withConfiguration(
                "etcd3: {hosts: ['%s']}".formatted(host),
                "kv: {image: own, networks: {default: {aliases: [dcs]}}}"))
        .isPresent();
  }
}
