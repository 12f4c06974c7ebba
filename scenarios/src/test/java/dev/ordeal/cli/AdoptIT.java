package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.compose.ComposeProject;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.ComposePlan.DatabaseLogin;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** {@code adopt} with the real Docker Compose, which is built where the machine has none. */
@Tag("container")
@ExtendWith(NeedsCompose.class)
class AdoptIT {
  private static final Path HOME = Path.of(System.getProperty("ordeal.home"));
  private static final Path PROJECTS = HOME.resolve("scenarios/src/test/resources/adopt");

  @TempDir Path folder;

  private Path copied(String project) throws IOException {
    Path from = PROJECTS.resolve(project);
    try (var files = Files.walk(from)) {
      for (Path file : files.toList()) {
        if (!file.endsWith("environment.yaml")) {
          Files.copy(
              file,
              folder.resolve(from.relativize(file).toString()),
              StandardCopyOption.REPLACE_EXISTING);
        }
      }
    }
    return folder.resolve("docker-compose.yml");
  }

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
  void the_draft_is_written_beside_the_compose_file(String project) throws IOException {
    Path composeFile = copied(project);

    Called adopted = Called.with("adopt", composeFile.toString());

    assertThat(adopted.error()).isEmpty();
    assertThat(adopted.exitCode()).isZero();
    Path environment = folder.resolve("environment.yaml");
    assertThat(environment).hasSameTextualContentAs(PROJECTS.resolve(project + "/draft.yaml"));
    assertThat(adopted.output().lines().toList().getLast())
        .endsWith("ordeal run primary-loses-power --environment " + environment);
    Called again = Called.with("adopt", composeFile.toString());
    assertThat(again.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(again.error())
        .isEqualTo(
            environment
                + ": the file already exists; use --force to overwrite it, or --into to choose"
                + " another file\n");
  }

  @Test
  void force_keeps_the_logins_and_the_disk_of_a_file_that_is_no_longer_valid() throws IOException {
    String composeFile = copied("patroni-demo").toString();
    String earlier =
        """
        compose:
          file: [docker-compose.yml]
          logins: { superuser: { user: admin, password: '%s' } }
        nodes: [removed]
        disk: 2GB
        """;
    Path environment =
        Files.writeString(folder.resolve("environment.yaml"), earlier.formatted("x"));

    assertThat(Called.with("adopt", composeFile, "--force").exitCode()).isZero();
    assertThat(environment).content().contains("user: admin", "disk: 2GB", "patroni1");

    Files.writeString(environment, earlier.formatted("${NOT_SET_ANYWHERE}"));
    Called refused = Called.with("adopt", composeFile, "--force");

    assertThat(refused.error()).contains("no variable `NOT_SET_ANYWHERE`");
    assertThat(environment).hasContent(earlier.formatted("${NOT_SET_ANYWHERE}"));
  }

  /** Tests without Compose use the stored models. */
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
  void stored_models_are_what_compose_makes_of_the_projects(String project) throws Exception {
    Path composeFile = copied(project);

    var model = new ComposeProject(composeFile, List.of(), Optional.empty()).read().root();

    String stored =
        Files.readString(PROJECTS.resolve(project + "/model.json"))
            .replace("@folder@", folder.toString());
    var json = JsonMapper.builder().build();
    assertThat(model.path("services")).isEqualTo(json.readTree(stored).path("services"));
  }

  /** The dollar sign is doubled in {@code .env}, and again in what Compose prints. */
  @Test
  void passwords_are_read_where_they_stand() throws IOException {
    copied("addresses");
    Path environment = folder.resolve("environment.yaml");
    Files.copy(PROJECTS.resolve("addresses/environment.yaml"), environment);
    var problems = new Problems();

    var plan = EnvironmentReader.read(environment, problems);

    assertThat(problems.inOrder()).isEmpty();
    assertThat(ComposePlan.of(plan.orElseThrow()).logins().superuser())
        .contains(new DatabaseLogin("postgres", "postgres", "pa$word"));
  }

  private Optional<String> password(String reference, Problems problems) throws IOException {
    Files.writeString(
        folder.resolve("docker-compose.yml"),
        """
        services:
          node1: { image: patroni, environment: { PATRONI_CONFIGURATION: "su: { password: a$$b }" } }
        """);
    Path environment =
        Files.writeString(
            folder.resolve("environment.yaml"),
            ("compose: { file: docker-compose.yml, logins: { clients: { user: app, password: %s }"
                    + " } }")
                .formatted(reference));
    return EnvironmentReader.read(environment, problems)
        .map(plan -> ComposePlan.of(plan).logins().workload().orElseThrow().password());
  }

  @Test
  void a_password_may_stand_only_in_the_file_with_variables() throws IOException {
    Files.writeString(folder.resolve(".env"), "APP_PASSWORD='a$b$$ #=c'\nNONE=\n");
    var problems = new Problems();

    assertThat(password("'${APP_PASSWORD}'", problems)).contains("a$b$$ #=c");
    assertThat(password("'${NONE}'", problems)).contains("");
    assertThat(password("'${NOT_SET}'", problems)).isEmpty();
    assertThat(problems.inOrder()).singleElement().asString().contains("has no variable `NOT_SET`");
  }

  @Test
  void a_password_may_stand_in_a_variable_that_holds_yaml() throws IOException {
    var problems = new Problems();

    assertThat(password("{ variable: PATRONI_CONFIGURATION, key: su.password }", problems))
        .contains("a$b");
    assertThat(password("{ variable: PATRONI_CONFIGURATION, key: other }", problems)).isEmpty();
    assertThat(problems.inOrder())
        .singleElement()
        .asString()
        .contains("`PATRONI_CONFIGURATION` has no value `other`");
  }

  @Test
  void a_folder_stands_for_the_files_that_compose_reads_there() throws IOException {
    Files.writeString(folder.resolve("compose.yaml"), "services: { a: { image: spilo } }");
    Files.writeString(
        folder.resolve("compose.override.yaml"),
        "services: { b: { image: spilo, privileged: true, user: '${UNSET_USER}' } }");

    Called adopted = Called.with("adopt", folder.toString());

    assertThat(folder.resolve("environment.yaml"))
        .content()
        .contains("file: [compose.yaml, compose.override.yaml]", "nodes: [a, b]");
    assertThat(adopted.output())
        .containsPattern("note .*compose.override.yaml:1:32: `privileged` of service b is not")
        .containsPattern("warning +Compose warning: .*UNSET_USER");
  }

  @Test
  void several_files_and_files_with_variables_are_merged_in_their_order() throws IOException {
    Called adopted =
        Called.with(
            "adopt",
            written("base.yml", "services: { a: { image: '${A}' } }"),
            written("more.yml", "services: { b: { image: '${B}' } }"),
            "--env-file=" + written("one.env", "A=spilo\nB=other"),
            "--env-file=" + written("two.env", "B=spilo"));

    assertThat(adopted.error()).isEmpty();
    assertThat(folder.resolve("environment.yaml"))
        .content()
        .contains("file: [base.yml, more.yml]", "variables: [one.env, two.env]", "nodes: [a, b]");
  }

  private String written(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text).toString();
  }

  @Test
  void a_folder_without_a_compose_file_is_refused() {
    Called refused = Called.with("adopt", folder.toString());

    assertThat(refused.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(refused.error()).contains("could not find a Compose file").hasLineCount(1);
  }

  @Test
  void what_compose_refuses_is_reported_with_its_place() throws IOException {
    Path file = folder.resolve("docker-compose.yml");
    Files.writeString(file, "services:\n  a:\n    image: [patroni\n");

    Called refused = Called.with("adopt", file.toString());

    assertThat(refused.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(refused.error()).startsWith(file + ":").contains("yaml").hasLineCount(1);
    assertThat(folder.resolve("environment.yaml")).doesNotExist();
  }

  @Test
  void a_failed_build_is_a_failure_of_the_environment() throws IOException {
    Files.writeString(folder.resolve("Dockerfile"), "FROM scratch\nCOPY missing /\n");
    Path project =
        Files.writeString(
            folder.resolve("compose.yaml"),
            """
            services:
              db1: { build: ., environment: { PATRONI_NAME: db1 } }
              db2: { build: ., environment: { PATRONI_NAME: db2 } }
            """);
    Path environment =
        Files.writeString(
            folder.resolve("built.yaml"),
            "{ compose: { file: compose.yaml }, nodes: [db1, db2], store: { members: 0 }, route:"
                + " direct }");

    assertThat(
            List.of(
                Called.with(
                    "run", "server-crashes", "--environment=" + environment, "--runs=" + folder),
                Called.with("adopt", project.toString(), "--start")))
        .allSatisfy(called -> {
          assertThat(called.output() + called.error()).contains("could not be built");
          assertThat(called.exitCode()).as(called.error()).isEqualTo(4);
        });
  }
}
