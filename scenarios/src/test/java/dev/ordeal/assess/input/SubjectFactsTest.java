package dev.ordeal.assess.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.options.FactOptions;
import dev.ordeal.environment.configuration.ProxyModel;
import dev.ordeal.environment.plan.Versions;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class SubjectFactsTest {
  @TempDir Path folder;
  private final Problems problems = new Problems();
  private final List<String> errors = new ArrayList<>();

  private ClusterFacts stated(String... options) {
    return CommandLine.populateCommand(new FactOptions(), options).facts(errors);
  }

  private UserFile file(String name, String text) throws IOException {
    return UserFile.read(Files.writeString(folder.resolve(name), text), problems).orElseThrow();
  }

  private Subject plain(String keys, String... options) throws IOException {
    return Subject.ofConfiguration(
            List.of(file("patroni.yml", "{scope: shop, " + keys + "}")),
            stated(options),
            folder,
            problems)
        .orElseThrow(() -> new AssertionError(problems.inOrder()));
  }

  @Test
  void what_no_file_settles_is_unknown_and_each_assumption_names_its_option() throws IOException {
    Subject subject = plain("etcd3: {host: a}, bootstrap: {dcs: {}}, watchdog: {mode: automatic}");

    assertThat(subject.facts()).isEqualTo(ClusterFacts.UNKNOWN);
    assertThat(String.join("\n", subject.assumptions()))
        .contains(
            "--patroni-version",
            "--postgresql-version",
            "--store-members",
            "--proxies",
            "--data-checksums",
            "--pooler");
  }

  @Test
  void the_copy_keeps_a_wrong_port_that_only_the_file_of_a_further_node_shows() throws IOException {
    String node = "{scope: shop, name: %1$s, restapi: {connect_address: '%1$s:8008'}}";
    List<UserFile> files =
        List.of(
            file("show.yml", "ttl: 30"),
            file("a.yml", node.formatted("a")),
            file("b.yml", node.formatted("b")),
            file(
                "haproxy.cfg",
                """
                listen rw
                  option httpchk /primary
                  server a a:5432 check port 8008
                  server b b:5432 check port 8080
                """));

    Subject subject =
        Subject.ofConfiguration(files, stated(), folder, problems)
            .orElseThrow(() -> new AssertionError(problems.inOrder()));

    ProxyModel proxy = subject.plan().route().proxies().getFirst().imported().orElseThrow().model();
    assertThat(proxy.writes().servers())
        .extracting(ProxyModel.Server::check)
        .containsExactly(ProxyModel.Check.AGENT, ProxyModel.Check.MISDIRECTED);
  }

  @Test
  void the_copy_follows_the_stated_facts() throws IOException {
    String[] options = {
      "--patroni-version=3.3.2",
      "--postgresql-version=15",
      "--store-members=2",
      "--proxies=2",
      "--watchdog=yes",
      "--data-checksums=yes",
      "--pooler=yes"
    };
    Subject subject = plain("etcd3: {hosts: [a, b, c]}, bootstrap: {dcs: {}}", options);

    assertThat(subject.facts()).isEqualTo(stated(options));
    assertThat(subject.plan().images().versions())
        .isEqualTo(new Versions(Optional.of(15), Optional.empty(), Optional.of("3.3.2")));
    assertThat(subject.plan().store().members()).hasSize(2);
    assertThat(subject.plan().route().proxies()).hasSize(2);
    assertThat(subject.plan().storage().hasChecksums()).isTrue();
    assertThat(subject.plan().pooler()).isPresent();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          etcd3: {host: 192.0.2.1}                     |
          etcd3: {hosts: '127.0.0.1:2379'}             |
          zookeeper: {hosts: [localhost]}              |
          etcd3: {hosts: 'a,b'}                        | 2
          zookeeper: {hosts: [a, b, c, d]}             | 4
          raft: {self_addr: a, partner_addrs: [a, b]}  | 2
          """)
  void only_a_list_tells_the_size_of_the_store(String store, Integer members) throws IOException {
    Subject subject = plain(store);

    assertThat(subject.facts().storeMembers()).isEqualTo(Optional.ofNullable(members));
    assertThat(subject.plan().store().members()).hasSize(members == null ? 3 : members);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {initdb: [encoding: UTF8, data-checksums]} | /data            | true  | true
          {initdb: [encoding: UTF8]}                 | /postgresql/17/a | false | false
          {initdb: [encoding: UTF8]}                 | /postgresql/18/a | true  | true
          {initdb: [no-data-checksums]}              | /postgresql/18/a | false | false
          {initdb: [encoding: UTF8]}                 | /data            |       | false
          {method: restore}                          | /postgresql/18/a |       | true
          """)
  void checksums_follow_initdb_and_the_version(
      String bootstrap, String data, Boolean fact, boolean copy) throws IOException {
    Subject subject = plain("bootstrap: %s, postgresql: {data_dir: %s}".formatted(bootstrap, data));

    assertThat(subject.facts().dataChecksums()).isEqualTo(Optional.ofNullable(fact));
    assertThat(subject.plan().storage().hasChecksums()).isEqualTo(copy);
  }

  @ParameterizedTest
  @CsvSource({"required, true", "off, false", "on, false", "automatic,"})
  void the_watchdog_is_that_of_the_imported_file(String mode, Boolean fact) throws IOException {
    Subject plain = plain("watchdog: {mode: %s}".formatted(mode));
    UserFile environment = file("own.yaml", "agent: {configuration-file: patroni.yml}");

    assertThat(plain.facts().watchdog())
        .isEqualTo(Optional.ofNullable(fact))
        .isEqualTo(
            Subject.ofEnvironment(environment, stated(), problems)
                .orElseThrow()
                .facts()
                .watchdog());
  }

  @ParameterizedTest
  @CsvSource({
    "--patroni-version, 4.0.1",
    "--postgresql-version, 16",
    "--store-members, 5",
    "--proxies, 2",
    "--watchdog, yes",
    "--data-checksums, no",
    "--pooler, yes"
  })
  void an_option_must_not_contradict_an_environment_file(String option, String value)
      throws IOException {
    assertThat(Subject.ofEnvironment(file("own.yaml", "nodes: 3"), stated(option, value), problems))
        .isEmpty();
    assertThat(problems.inOrder()).singleElement().asString().contains(option);
  }

  @Test
  void invalid_values_are_named() {
    assertThat(stated("--patroni-version=3", "--proxies=0", "--watchdog=maybe"))
        .isEqualTo(ClusterFacts.UNKNOWN);
    assertThat(errors)
        .hasSize(3)
        .last()
        .isEqualTo("--watchdog: invalid value `maybe`; use yes or no");
  }

  @Test
  void the_usual_versions_are_those_of_the_images() {
    assertThat(Path.of(System.getProperty("ordeal.home"), "docker/versions.env"))
        .content()
        .contains(
            "POSTGRESQL=" + Versions.USUAL_POSTGRESQL,
            "PATRONI='\n" + Versions.USUAL_PATRONI + ":");
  }
}
