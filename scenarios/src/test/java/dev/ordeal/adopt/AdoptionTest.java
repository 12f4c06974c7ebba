package dev.ordeal.adopt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.ordeal.environment.compose.ComposeProject;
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
import tools.jackson.databind.json.JsonMapper;

/** Compose projects of the shapes that people use become environments; others are refused. */
class AdoptionTest {
  private static final ProjectFolder ANYWHERE = new ProjectFolder(Path.of("/project"));

  @TempDir Path folder;

  /** {@code -Dadopt.apply=true} writes the expected file. */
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
  void a_project_becomes_the_expected_environment(String name) throws IOException {
    var project = new AdoptedProject(name);
    var problems = new Problems();

    Adoption adoption =
        project.adopt(problems).orElseThrow(() -> new AssertionError(problems.inOrder()));

    Path expected = project.folder().resolve("environment.yaml");
    if (Boolean.getBoolean("adopt.apply")) {
      Files.writeString(expected, adoption.text());
    }
    assertThat(adoption.text()).isEqualTo(Files.readString(expected));
  }

  @Test
  void it_says_what_it_found_and_what_it_could_not_tell() throws IOException {
    Adoption demo = new AdoptedProject("patroni-demo").adopt(new Problems()).orElseThrow();

    assertThat(demo.found())
        .containsExactly(
            entry("nodes", "patroni1, patroni2, patroni3, under Patroni (ttl 30 s)"),
            entry("store", "etcd1, etcd2, etcd3"),
            entry("proxy", "haproxy: writes 5000, reads 5001, statistics 7000"),
            entry("login", "postgres, password: ${PATRONI_SUPERUSER_PASSWORD}"));
    assertThat(demo.unknown())
        .singleElement()
        .asString()
        .startsWith("the HAProxy configuration, which is generated in the container");
  }

  /** Patroni's own demonstration has one image for everything; only the commands differ. */
  @Test
  void services_of_one_image_are_told_apart_by_their_commands() throws IOException {
    var demo = new AdoptedProject("patroni-demo");
    String model =
        Files.readString(demo.storedModel())
            .replaceAll("\"image\": \"[^\"]*\"", "\"image\": \"patroni\"")
            .replaceAll("(?s)\"entrypoint\": \\[.*?\\]", "\"entrypoint\": null");

    assertThat(AdoptedProject.adopt(model, demo.composeFile(), new Problems()).orElseThrow().text())
        .isEqualTo(demo.adopt(new Problems()).orElseThrow().text());
  }

  @Test
  void no_password_is_copied_that_a_variable_or_file_has() throws IOException {
    for (String name : List.of("patroni-demo", "addresses", "mounted-files", "two-networks")) {
      String text = new AdoptedProject(name).adopt(new Problems()).orElseThrow().text();
      assertThat(text).as(name).doesNotContain("horse", "sesame", "pa$word", "admin }");
      assertThat(text).as(name).containsAnyOf("'${", "{ file: ");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          spilo          | ghcr.io/zalando/spilo-16:3.2-p2         | PATRONI_NODE
          patroni        | registry.example/team/patroni:4@sha256:0 | PATRONI_NODE
          repmgr         | bitnami/postgresql-repmgr:17             | OTHER_NODE
          auto failover  | citusdata/pg_auto_failover:v2.1          | OTHER_NODE
          etcd           | quay.io/coreos/etcd:v3.5.16              | ETCD
          etcd keeper    | evildecay/etcdkeeper                     | UNKNOWN
          haproxy        | haproxy:3.0-alpine                       | HAPROXY
          pgpool         | bitnami/pgpool:4                         | PGPOOL
          consul         | hashicorp/consul:1.15                    | OTHER_STORE
          postgres       | postgres:17                              | PLAIN_SERVER
          exporter       | prometheuscommunity/postgres-exporter    | UNKNOWN
          """)
  void images_are_recognised(String name, String image, ServiceKind kind) {
    assertThat(ServiceKind.of(service("{ \"image\": \"" + image + "\" }")))
        .as(name)
        .isEqualTo(kind);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "command": ["sh", "-c", "exec /usr/bin/patroni /etc/p.yml"]        | PATRONI_NODE
          "command": ["pg_autoctl", "create", "monitor", "--run"]            | UNKNOWN
          "command": ["pg_autoctl", "create", "postgres", "--run"]           | OTHER_NODE
          "environment": {"REPMGR_NODE_NAME": "a"}                           | OTHER_NODE
          "environment": {"REPMGR_NODE_NAME": "w", "REPMGR_NODE_TYPE": "witness"} | UNKNOWN
          "environment": {"PATRONI_NAME": "a"}                               | PATRONI_NODE
          "build": {"context": "/src/etcd"}                                  | ETCD
          "build": {"context": "/src", "dockerfile": "haproxy/Dockerfile"}   | HAPROXY
          """)
  void other_signs_are_recognised(String json, ServiceKind kind) {
    assertThat(ServiceKind.of(service("{" + json + "}"))).isEqualTo(kind);
  }

  private static ComposeService service(String json) {
    String model = "{\"services\": {\"one\": " + json + "}}";
    return ComposeService.all(JsonMapper.builder().build().readTree(model), ANYWHERE).getFirst();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a: {image: patroni}, p: {image: haproxy}                              | 1:12: `a` is the only PostgreSQL node
          a: {image: patroni}, b: {image: patroni}                              | 1:1: no proxy service found, so clients cannot reach the primary; add a service
          p: {image: haproxy}                                                   | 1:1: no service runs PostgreSQL under Patroni
          a: {image: postgres}, p: {image: haproxy}                             | 1:12: PostgreSQL runs without a high-availability agent
          a: {image: patroni, network_mode: host}, b: {image: patroni}, p: {image: haproxy} | 1:32: `network_mode: host` of `a`
          a: {image: patroni, scale: 3}, b: {image: patroni}, p: {image: haproxy} | 1:12: `a` is scaled to 3 containers
          """)
  void a_project_that_cannot_be_judged_is_refused_at_its_place(String services, String expected)
      throws IOException {
    Path file = folder.resolve("docker-compose.yml");
    Files.writeString(file, "services: {" + services + "}\n");
    String model =
        "{\"services\": {"
            + services.replaceAll("([a-z_]+):", "\"$1\":").replaceAll(": ([a-z]+)", ": \"$1\"")
            + "}}";
    var problems = new Problems();

    assertThat(AdoptedProject.adopt(model, file, problems)).isEmpty();

    assertThat(problems.inOrder())
        .singleElement()
        .extracting(Problem::toString)
        .asString()
        .startsWith("docker-compose.yml:" + expected);
  }

  @Test
  void an_address_in_an_external_network_is_refused() throws IOException {
    Path file = folder.resolve("docker-compose.yml");
    Files.writeString(file, "services: {}\n");
    String node =
        "\"%s\": {\"image\": \"%s\", \"networks\": {\"lan\": {\"ipv4_address\": \"198.18.9.9\"}}}";
    String model =
        "{\"services\": {%s, \"b\": {\"image\": \"patroni\"}, \"p\": {\"image\": \"haproxy\"}}, \"networks\": {\"lan\": {\"external\": true}}}"
            .formatted(node.formatted("a", "patroni"));
    var problems = new Problems();

    assertThat(AdoptedProject.adopt(model, file, problems)).isEmpty();
    assertThat(problems.inOrder().toString())
        .contains(
            "cannot use the address 198.18.9.9 in Ordeal's copy of the project: the network `lan`"
                + " is external");
  }

  private Adoption adopt(String node, String proxy, Problems problems) throws IOException {
    Path file =
        write(
            "shop/compose/docker-compose.yml",
            "services:\n  a:\n    privileged: true\n  b:\n    privileged: true\n");
    String model =
        "{'services': {'a': {'image': 'patroni'%1$s}, 'b': {'image': 'patroni'%1$s}, 'p': {'image': 'haproxy'%2$s}}}"
            .formatted(node, proxy);
    return AdoptedProject.adopt(model.replace('\'', '"'), file, problems).orElseThrow();
  }

  private Path write(String path, String text) throws IOException {
    Path file = folder.resolve(path);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  private String proxyThatMounts(String path, String command) throws IOException {
    String proxy =
        ", 'command': ['%s'], 'volumes': [{'type': 'bind', 'source': '%s', 'target': '/conf'}]"
            .formatted(command, folder.resolve(path));
    return adopt("", proxy, new Problems()).found().getOrDefault("proxy", "");
  }

  @Test
  void only_folders_of_the_project_are_searched() throws IOException {
    String listener = "listen primary\n  bind :6001\n  server a a:5432\n";
    write("other/deep/haproxy.cfg", listener);
    write("shop/proxy/deep/haproxy.cfg", listener);
    write("shop/.git", "gitdir: elsewhere");
    Files.createSymbolicLink(folder.resolve("shop/link"), folder);

    assertThat(proxyThatMounts("shop/proxy", "haproxy")).contains("6001");
    assertThat(proxyThatMounts("other", "haproxy")).contains("writes 5000");
    assertThat(proxyThatMounts("shop/link/other", "haproxy")).contains("writes 5000");
    assertThat(proxyThatMounts("other", "haproxy -f /conf/deep/haproxy.cfg"))
        .as("named")
        .contains("6001");
    assertThat(proxyThatMounts("other/deep", "haproxy")).as("the usual name").contains("6001");
  }

  @Test
  void it_says_what_a_copy_leaves_out() throws IOException {
    var problems = new Problems();

    adopt(", 'privileged': true", "", problems);

    assertThat(problems.notes())
        .containsExactly(
            "docker-compose.yml:3:5: `privileged` of services a, b is not copied: it gives access"
                + " to this machine");
  }

  @Test
  void configuration_in_a_writable_folder_gets_a_warning() throws IOException {
    write("shop/conf/patroni.yml", "scope: shop\n");
    write("shop/named/node.yml", "scope: shop\n");
    write("shop/data/PG_VERSION", "17\n");
    String mount =
        ", 'command': ['patroni', '/conf/node.yml'], 'volumes': [{'type': 'bind', 'source': '%s',"
            + " 'target': '/conf', 'read_only': %s}]";

    for (String name : List.of("shop/conf", "shop/named")) {
      Path source = folder.resolve(name);
      assertThat(adopt(mount.formatted(source, false), "", new Problems()).warnings())
          .singleElement()
          .asString()
          .contains("a, b would have no configuration", source.toString(), "add `:ro`");
      assertThat(adopt(mount.formatted(source, true), "", new Problems()).warnings()).isEmpty();
    }
    assertThat(
            adopt(mount.formatted(folder.resolve("shop/data"), false), "", new Problems())
                .warnings())
        .isEmpty();
  }

  @Test
  void a_warning_of_compose_is_not_listed_as_something_unknown() throws IOException {
    var project = new AdoptedProject("addresses");
    String model =
        Files.readString(project.storedModel())
            .replace(AdoptedProject.FOLDER, project.folder().toString());

    Adoption adoption =
        Adoption.of(
                new ComposeProject(project.composeFile(), List.of(), Optional.empty()),
                new ComposeProject.Model(
                    JsonMapper.shared().readTree(model), List.of("`version` is obsolete")),
                "docker-compose.yml",
                project.folder(),
                new Problems())
            .orElseThrow();

    assertThat(adoption.warnings()).containsExactly("Compose warning: `version` is obsolete");
    assertThat(adoption.unknown()).noneMatch(line -> line.contains("obsolete"));
  }

  @Test
  void passwords_in_the_variable_with_the_configuration_are_not_copied() throws IOException {
    String node =
        ", 'environment': {'PATRONI_CONFIGURATION': '{restapi: {authentication: {password:"
            + " sesame}}, postgresql: {authentication: {superuser: {password: horse}}}}'}";

    Adoption adoption = adopt(node, "", new Problems());

    assertThat(adoption.toString()).doesNotContain("horse", "sesame");
    assertThat(adoption.text())
        .contains(
            "{ variable: PATRONI_CONFIGURATION, key: postgresql.authentication.superuser.password"
                + " }",
            "{ variable: PATRONI_CONFIGURATION, key: restapi.authentication.password }");
  }

  @Test
  void members_have_names_that_ordeal_takes() {
    Members members =
        Members.of(
            List.of(named("PG_Node.1"), named("pg-node-1"), named("clients"), named("pg_node10")));

    assertThat(members.names().values())
        .containsExactly("clients-2", "pg-node-1", "pg-node-1-2", "pg-node10");
  }

  private static ComposeService named(String name) {
    return ComposeService.all(
            JsonMapper.builder()
                .build()
                .readTree("{\"services\": {\"" + name + "\": {\"image\": \"patroni\"}}}"),
            ANYWHERE)
        .getFirst();
  }
}
