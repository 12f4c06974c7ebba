package dev.ordeal.containers.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.configuration.ImportedFiles;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImportedHaproxyConfigurationTest {
  private static final String FILE = "proxy: { configuration-file: haproxy.cfg }\n";
  private static final String WRITES =
      """
      listen rw
        bind 198.18.0.1:6000
        option httpchk GET /primary
        server a east:5433 check port 8009
        server b west:5433
      """;

  @TempDir Path folder;
  private final Problems problems = new Problems();

  private ImportedHaproxyConfiguration of(String configuration, String environment)
      throws IOException {
    Files.writeString(folder.resolve("haproxy.cfg"), configuration);
    Optional<EnvironmentPlan> plan =
        EnvironmentReader.read(
            "mine", folder.resolve("mine.yaml").toString(), environment, problems);
    assertThat(problems.inOrder()).isEmpty();
    return ImportedHaproxyConfiguration.of(
            plan.orElseThrow(), plan.orElseThrow().route().proxies().getFirst())
        .orElseThrow();
  }

  private static List<String> lines(ImportedHaproxyConfiguration file) {
    return file.text().lines().map(String::strip).toList();
  }

  @Test
  void tcp_ut_takes_effect_in_the_copy_if_it_does_in_the_file() throws IOException {
    String limited = WRITES.replace("8009", "8009 tcp-ut 5s");
    String options = "node1:5432 check port 8008 tcp-ut 5s";

    assertThat(lines(of(limited, FILE))).contains("server a " + options);
    for (String address : List.of("ipv4@east", "10.0.0.1")) {
      assertThat(lines(of(limited.replace("east", address), FILE)))
          .contains("server a ipv4@" + options);
    }
  }

  @Test
  void only_addresses_and_ports_change_and_mistakes_stay() throws IOException {
    ImportedHaproxyConfiguration file = of(WRITES + "  balanse first\n", FILE);

    assertThat(lines(file))
        .containsSequence(
            "listen rw",
            "bind 0.0.0.0:5000",
            "option httpchk GET /primary",
            "server a node1:5432 check port 8008",
            "server b node2:5432",
            "balanse first",
            "defaults");
    assertThat(file.serversOf(file.writes()))
        .isEqualTo(Map.of("a", new NodeName("node1"), "b", new NodeName("node2")));
    assertThat(file.serversOf(file.reads())).hasSize(2);
  }

  @Test
  void wrong_ports_and_addresses_stay_wrong() throws IOException {
    Files.writeString(
        folder.resolve("patroni.yml"),
        "restapi: {connect_address: 'east:8008'}\npostgresql: {connect_address: 'east:5432'}");
    String environment = "proxy: {configuration-file: haproxy.cfg, node-files: patroni.yml}";

    assertThat(lines(of(WRITES, environment)))
        .contains("server a node1:1 check port 8008 addr 127.0.0.1 port 8008", "server b node2:1");
    assertThat(lines(of(WRITES.replace("west:5433", "east:5433 check port 8010"), FILE)))
        .contains(
            "server a node1:5432 check port 8008",
            "server b node1:5432 check port 8008 addr node2");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          global;log outside:514 local0                             | log
          global;lua-load /outside.lua                              | lua-load
          global;stats socket /outside                              | stats
          global;server-state-file /outside                         | server-state-file
          global;ocsp-update.httpproxy outside:80                   | ocsp-update.httpproxy
          resolvers dns;nameserver a outside:53                     | section `resolvers dns`
          peers all;peer a outside:1024                             | section `peers all`
          mailers post;mailer a outside:25                          | section `mailers post`
          program tool;command /outside                             | section `program tool`
          ring buffer;server a outside:514                          | section `ring buffer`
          userlist people;user a insecure-password outside          | section `userlist people`
          backend web;server a outside:80 check                     | section `backend web`
          log outside:514 local0                                    | log
          email-alert to someone@outside                            | email-alert
          external-check command /outside                           | external-check
          errorfile 503 /outside                                    | errorfile
          filter spoe config /outside                               | filter
          dispatch outside:5432                                     | dispatch
          tcp-request content lua.outside                           | tcp-request
          tcp-request content set-dst str(outside)                  | tcp-request
          use_backend %[src,map_ip(/outside)]                       | use_backend
          acl outside src -f /list;tcp-request connection reject if !outside | acl
          stick-table type ip size 1k peers outside                 | peers
          http-check connect addr outside port 8009                 | addr
          http-check send hdr Authorization outside                 | credentials
          default-server agent-check agent-addr outside agent-port 1 | agent-check
          default-server resolvers outside init-addr none           | resolvers
          default-server socks4 outside:1080                        | socks4
          default-server source(x) outside                          | source
          default-server check-ssl ca-file /outside                 | TLS
          """)
  void what_belongs_to_other_machines_is_removed_with_a_note(String lines, String name)
      throws IOException {
    String text = of(WRITES + lines.replace(';', '\n'), FILE).text();

    assertThat(text).doesNotContain("outside", "east", "198.18.");
    assertThat(problems.notes())
        .anySatisfy(note -> assertThat(note).contains(": removed: ", name + " (line "))
        .noneMatch(note -> note.contains("outside"));
  }

  @Test
  void clients_are_admitted_like_the_users_own() throws IOException {
    String rules =
        "tcp-request connection accept if { src 198.18.0.0/24 }\ntcp-request connection reject\n";

    assertThat(lines(of(WRITES + rules, FILE)))
        .containsSequence("tcp-request connection accept", "tcp-request connection reject");
  }

  @Test
  void a_frontend_keeps_its_rules_and_the_backends_that_they_name() throws IOException {
    String configuration =
        """
        defaults usual
          default-server check port 8009
        frontend reads
          bind :6001
          use_backend standbys if { nbsrv(standbys) gt 0 }
          default_backend any
        backend leader
          option httpchk /leader
          server-template pg 5 pool:5432
        backend standbys
          option httpchk /replica
          server-template ro 5 pool:5432
        backend any
          option httpchk /read-only
          server-template any 1 pool:5432
        """;

    assertThat(lines(of(configuration, FILE + "nodes: 2")))
        .containsSubsequence(
            "defaults usual",
            "default-server check port 8008",
            "frontend reads",
            "bind 0.0.0.0:5001",
            "use_backend standbys if { nbsrv(standbys) gt 0 }",
            "server pg1 node1:5432",
            "server pg2 node2:5432",
            "server ro2 node2:5432",
            "server any1 node1:5432",
            "bind 0.0.0.0:5000",
            "default_backend leader")
        .noneMatch(line -> line.contains("pg3"));
  }

  @Test
  void keys_beside_the_file_win() throws IOException {
    String configuration =
        """
        defaults
          timeout tunnel 1h
          option redispatch
          default-server inter ${I} on-marked-down shutdown-sessions
        """
            + WRITES
            + "listen ro\n  option httpchk GET /replica?lag=1MB\n  server b west:5433 check\n";
    String environment =
        """
        nodes: 3
        proxy:
          configuration-file: haproxy.cfg
          check-interval: 1s
          shutdown-sessions: off
          redispatch: off
          idle-timeout: 5s
          balance: source
          maximum-lag: 1kB
        """;

    List<String> lines = lines(of(configuration, environment));

    assertThat(lines)
        .containsSubsequence(
            "server a node1:5432 check port 8008 inter 1000ms",
            "server ordeal-node3 node3:5432 inter 1000ms",
            "timeout client 5000ms",
            "timeout server 5000ms",
            "option httpchk GET /replica?lag=1024",
            "balance source")
        .noneMatch(line -> line.matches(".*(tunnel|redispatch|shutdown-sessions|\\$).*"));
  }

  @Test
  void a_refusal_names_the_users_line() throws IOException {
    ImportedHaproxyConfiguration file = of("# comment\n\n" + WRITES + "  balanse first\n", FILE);
    String log =
        """
        [NOTICE]   (1) : haproxy version is 3.0.11
        [ALERT]    (1) : config : parsing [/etc/haproxy/haproxy.cfg:10] : unknown keyword 'balanse' in 'listen' section
        [ALERT]    (1) : config : Fatal errors found in configuration.
        """;

    assertThat(HaproxyRefusal.in(log, file).orElseThrow())
        .hasMessageEndingWith(
            "haproxy.cfg:8:3: HAProxy refuses this configuration:"
                + " unknown keyword 'balanse' in 'listen' section");
    assertThat(HaproxyRefusal.in("Killed", file)).isEmpty();
  }

  @Test
  void the_copy_in_a_run_folder_cannot_run_in_containers() throws IOException {
    Files.writeString(folder.resolve("haproxy.cfg"), WRITES);
    String kept = ImportedFiles.expanded(folder.resolve("mine.yaml"), FILE);

    assertThatThrownBy(() -> of(WRITES, kept))
        .isInstanceOf(UnsupportedProject.class)
        .hasMessageContaining("pass the original environment file");
  }
}
