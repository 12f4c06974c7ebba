package dev.ordeal.agent.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where the local configuration is read from: a file, a directory, or variables. */
class ConfigurationSourcesTest {
  @TempDir Path folder;

  @Test
  void a_file_counts_for_more_than_the_variable_with_the_whole_document()
      throws IOException, BadConfiguration {
    Path file = folder.resolve("agent.yaml");
    Files.writeString(file, Local.MINIMAL.replace("node1", "node7"));
    assertThat(ConfigurationReader.read(Optional.of(file), Local.variable(Local.MINIMAL)).name())
        .isEqualTo("node7");
    assertThat(
            ConfigurationReader.read(
                    Optional.of(folder.resolve("absent.yaml")), Local.variable(Local.MINIMAL))
                .name())
        .isEqualTo("node1");
  }

  @Test
  void files_of_a_directory_are_merged_in_the_order_of_their_names()
      throws IOException, BadConfiguration {
    Files.writeString(folder.resolve("10-base.yml"), Local.MINIMAL);
    Files.writeString(
        folder.resolve("20-here.yaml"),
        "name: node2\npostgresql:\n  authentication: {superuser: {password: changed}}\n");
    Files.writeString(folder.resolve("30-ignored.txt"), "name: node3\n");
    LocalConfiguration local = ConfigurationReader.read(Optional.of(folder), Map.of());
    assertThat(local.name()).isEqualTo("node2");
    assertThat(local.postgresql().logins().superuser().username()).contains("postgres");
    assertThat(local.postgresql().logins().superuser().password()).contains("changed");
  }

  @Test
  void null_in_a_later_file_removes_a_setting() throws IOException, BadConfiguration {
    Files.writeString(folder.resolve("1.yml"), "tags: {nofailover: true, zone: a}\nlog: {dir: b}");
    Files.writeString(folder.resolve("2.yml"), "tags: {nofailover: null}\nlog:\n");
    assertThat(ConfigurationCheck.merged(Optional.of(folder), Map.of()))
        .isEqualTo("tags:\n  zone: a\n");
  }

  @Test
  void a_problem_names_the_file_of_the_directory_that_it_stands_in() throws IOException {
    Files.writeString(folder.resolve("10-base.yml"), Local.MINIMAL);
    Files.writeString(folder.resolve("20-here.yaml"), "log:\n  level: LOUD\n");
    BadConfiguration bad =
        catchThrowableOfType(
            BadConfiguration.class, () -> ConfigurationReader.read(Optional.of(folder), Map.of()));
    assertThat(bad.lines().getFirst()).startsWith(folder.resolve("20-here.yaml") + ":2:10: ");
  }

  @Test
  void beside_a_variable_with_the_whole_document_no_other_counts() throws BadConfiguration {
    LocalConfiguration local =
        ConfigurationReader.read(
            Optional.of(folder.resolve("absent.yaml")),
            Map.of("PATRONI_CONFIGURATION", Local.MINIMAL, "PATRONI_NAME", "node9"));
    assertThat(local.name()).isEqualTo("node1");
  }

  /** An image's command names a file, whether or not one is mounted. */
  @Test
  void variables_take_the_place_of_a_file_that_is_not_there() throws BadConfiguration {
    LocalConfiguration local =
        ConfigurationReader.read(
            Optional.of(folder.resolve("absent.yaml")),
            Map.of(
                "PATRONI_SCOPE", "orders",
                "PATRONI_NAME", "node1",
                "PATRONI_RESTAPI_LISTEN", "0.0.0.0:8008",
                "PATRONI_ETCD3_HOST", "a:1",
                "PATRONI_POSTGRESQL_LISTEN", "0.0.0.0:5432",
                "PATRONI_POSTGRESQL_DATA_DIR", "/data",
                "PATRONI_REPLICATION_USERNAME", "replicator"));
    assertThat(local.scope()).isEqualTo("orders");
  }

  @Test
  void neither_a_file_nor_a_variable() {
    Path absent = folder.resolve("absent.yaml");
    BadConfiguration bad =
        catchThrowableOfType(
            BadConfiguration.class, () -> ConfigurationReader.read(Optional.of(absent), Map.of()));
    assertThat(bad.lines())
        .containsExactly(
            absent + ":1:1: no such file; specify a YAML file or a directory of YAML files");
  }

  @Test
  void an_empty_directory() {
    BadConfiguration bad =
        catchThrowableOfType(
            BadConfiguration.class, () -> ConfigurationReader.read(Optional.of(folder), Map.of()));
    assertThat(bad.lines())
        .containsExactly(folder + ":1:1: the directory contains no *.yml or *.yaml file");
  }
}
