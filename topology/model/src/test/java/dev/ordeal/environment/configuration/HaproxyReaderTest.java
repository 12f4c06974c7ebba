package dev.ordeal.environment.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.ProxyOptions;
import dev.ordeal.environment.plan.ProxyPlan;
import dev.ordeal.environment.plan.ProxyPlan.Balance;
import dev.ordeal.environment.plan.ProxyPlan.Check;
import dev.ordeal.environment.plan.ProxyPlan.CheckTimes;
import dev.ordeal.environment.plan.ProxyPlan.Connections;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HaproxyReaderTest {
  private static final NodeName NAME = new NodeName("proxy");

  @TempDir Path folder;

  private static ConfiguredPlan read(String file) {
    return ConfiguredPlan.of("proxy: { configuration-file: " + file + "/haproxy.cfg }\n");
  }

  private ConfiguredPlan written(String configuration) throws IOException {
    return written(configuration, "");
  }

  private ConfiguredPlan written(String configuration, String keys) throws IOException {
    Files.writeString(folder.resolve("haproxy.cfg"), configuration);
    return ConfiguredPlan.of(folder, "proxy: { configuration-file: haproxy.cfg, " + keys + " }");
  }

  /** A section with two servers, whose checks go to the agents. */
  private static String listen(String name, String... lines) {
    return "listen %s\n%s\nserver a a:5432 check port 8008\nserver b b:5432 check port 8008\n"
        .formatted(name, String.join("\n", lines));
  }

  private static ProxyPlan proxy(ConfiguredPlan read) {
    return read.plan().route().proxies().getFirst();
  }

  private static ProxyModel model(ConfiguredPlan read) {
    return proxy(read).imported().orElseThrow().model();
  }

  private static CheckTimes times(int whileChanging, int whileDown, int timeout) {
    return new CheckTimes(seconds(whileChanging), seconds(whileDown), seconds(timeout));
  }

  private static Optional<Duration> seconds(int seconds) {
    return Optional.of(Duration.ofSeconds(seconds));
  }

  @Test
  void the_guide_of_percona_is_taken_over() {
    ConfiguredPlan read = read("percona");

    assertThat(read.plan().nodes()).hasSize(3);
    assertThat(proxy(read))
        .usingRecursiveComparison()
        .ignoringFields("imported")
        .isEqualTo(
            new ProxyPlan(
                NAME,
                Balance.ROUND_ROBIN,
                Check.HTTP,
                Duration.ofSeconds(3),
                3,
                2,
                true,
                0,
                times(3, 3, 5),
                new Connections(Duration.ofSeconds(4), 2, false, Duration.ofMinutes(30)),
                Optional.empty(),
                ProxyOptions.USUAL));
    assertThat(read.notes())
        .containsExactly(
            "percona/haproxy.cfg: imported: `primary` for writes, `standbys` for reads, servers 3,"
                + " inter 3s, timeout check 5s, fall 3, rise 2, on-marked-down shutdown-sessions,"
                + " timeout connect 4s, retries 2, no option redispatch, timeout client and server"
                + " 30m, balance roundrobin",
            "percona/haproxy.cfg: replaced by Ordeal's own: addresses and ports",
            "percona/haproxy.cfg: removed: section `listen stats` (line 13)",
            "percona/haproxy.cfg: not simulated: maxconn");
  }

  @Test
  void autobase_is_taken_over_with_its_lag() {
    ConfiguredPlan read = read("autobase");

    ProxyPlan proxy = proxy(read);
    assertThat(proxy.rise()).isEqualTo(4);
    assertThat(proxy.maximumLagBytes()).isEqualTo(100L << 20);
    assertThat(proxy.checkTimes()).isEqualTo(times(1, 3, 15));
    assertThat(model(read).reads().request().path()).isEqualTo("/replica?lag=100MB");
    assertThat(model(read).reads().servers().getFirst().timing().rise()).isEqualTo(2);
    assertThat(read.notes())
        .contains(
            "autobase/haproxy.cfg: removed: log (line 3), chroot (line 4), stats (line 5),"
                + " user (line 6), group (line 7), daemon (line 8),"
                + " section `listen stats` (line 21), tag_key (no node has this tag) (line 40),"
                + " section `listen replicas_sync` (line 48)");
  }

  @Test
  void pigsty_is_taken_over_with_its_http_check_lines() {
    ConfiguredPlan read = read("pigsty");

    assertThat(read.plan().nodes()).hasSize(4);
    ProxyPlan proxy = proxy(read);
    assertThat(proxy.balance()).isEqualTo(Balance.LEAST_CONNECTIONS);
    assertThat(proxy.checkTimes()).isEqualTo(times(1, 5, 3));
    assertThat(read.plan().readsIncludePrimary()).isTrue();
    assertThat(model(read).reads().servers())
        .extracting(ProxyModel.Server::backup)
        .containsExactly(true, false, false, false);
    assertThat(read.notes()).contains("pigsty/haproxy.cfg: not simulated: slowstart, maxconn");
  }

  @Test
  void frontends_and_backends_inherit_what_they_do_not_say() {
    ConfiguredPlan read = read("edb");

    assertThat(read.plan().nodes()).hasSize(2);
    assertThat(proxy(read))
        .usingRecursiveComparison()
        .ignoringFields("imported")
        .as("a number without unit is milliseconds; HAProxy's own defaults hold for the rest")
        .isEqualTo(
            new ProxyPlan(
                NAME,
                Balance.SOURCE,
                Check.HTTP,
                Duration.ofSeconds(1),
                3,
                2,
                false,
                0,
                times(1, 1, 1),
                new Connections(Duration.ofSeconds(5), 3, true, Duration.ofSeconds(30)),
                Optional.empty(),
                ProxyOptions.USUAL));
    assertThat(read.notes().get(2)).contains("TLS (line 23)");
  }

  @Test
  void a_proxy_that_asks_no_agent_is_taken_over_with_its_mistake() throws IOException {
    ConfiguredPlan read =
        written(
            """
            listen stats
              mode http
              stats enable
            backend other
              server a 198.18.0.1:80 check
            backend pg-rw
              option pgsql-check user monitor
              server a 198.18.0.1:5432 check
              server b 198.18.0.2:5432 check
            """);

    assertThat(proxy(read).check()).isEqualTo(Check.TCP);
    assertThat(read.notes().getLast())
        .contains("TCP-only checks in `pg-rw`, which any running server passes");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          inter 3w    | haproxy.cfg:3:24: invalid HAProxy time `3w`; use a value such as 3s or 500ms
          inter ${I}  | haproxy.cfg:3:24: invalid HAProxy time `${I}`; use a value such as 3s or 500ms
          inter 0     | haproxy.cfg:3:24: a duration must be greater than zero; use a value such as 5s or 250ms
          fall 0      | haproxy.cfg:3:23: expected a whole number, not `0`; valid values are from 1 to 2147483647
          fall "3     | haproxy.cfg:3:23: unterminated quoted string; add the closing quote
          """)
  void a_mistake_has_its_place_in_the_configuration(String options, String expected)
      throws IOException {
    String configuration =
        "listen primary\n  option httpchk /primary\n  default-server %s\n".formatted(options)
            + "  server a a:5432 check port 8008\n  server b b:5432 check port 8008\n";

    assertThat(written(configuration).errors()).contains(expected);
  }

  @Test
  void other_services_of_the_same_proxy_are_not_taken_for_postgresql() throws IOException {
    String others =
        """
        listen web
          option httpchk
          server a a:443 check port 80
        listen cache_replica
          server a a:6379 check
        listen agents
          option httpchk /primary
          server a a:8008 check
        """;

    assertThat(written(others + listen("pg", "option httpchk")).notes().getFirst())
        .contains("`pg` for writes, servers 2");
  }

  @Test
  void a_proxy_that_only_finds_replicas_is_refused() throws IOException {
    assertThat(written(listen("pg", "option httpchk /replica")).errors())
        .containsExactly(
            "haproxy.cfg:1:1: no section has a health check that finds the primary; add"
                + " `option httpchk` with the path /primary, and `check port 8008` for each"
                + " server");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          option external-check                                       | an external program
          default-server agent-check agent-port 9000                  | the program behind `agent-check`
          option tcp-check;tcp-check send-binary 00;tcp-check expect binary 52 | a dialogue with your own servers
          """)
  void a_check_that_cannot_run_is_refused_unless_a_key_replaces_it(String lines, String needs)
      throws IOException {
    String configuration = listen("pg", lines.split(";", -1));

    assertThat(written(configuration).errors())
        .containsExactly(
            "haproxy.cfg:1:1: `pg` chooses its servers by "
                + needs
                + ", which an environment does not have; set `check: http` beside"
                + " `configuration-file` to ask the agents instead");
    ProxyModel replaced = model(written(configuration, "check: http"));
    assertThat(replaced.writes().request()).isEqualTo(ProxyModel.Request.FOR_PRIMARY);
    assertThat(replaced.unsimulated()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          option httpchk /primary | no-check        | NONE        | servers without `check`
          balance source          | maxconn 10      | NONE        | servers without `check`
          option httpchk /primary | check           | FAILING     | HTTP checks on PostgreSQL's port
          option httpchk /primary | check port 5432 | FAILING     | HTTP checks on PostgreSQL's port
          mode tcp                | check port 8008 | AGENT_PORT  | TCP-only checks
          option httpchk GET      | check port 8008 | AGENT       | does not single out the primary
          option httpchk /health  | check port 8008 | AGENT       | does not single out the primary
          """)
  void a_wrong_check_is_kept_with_a_note(
      String line, String options, ProxyModel.Check expected, String note) throws IOException {
    ConfiguredPlan read =
        written(
            "listen pg\n%s\nserver a a:5432 %2$s\nserver b b:5432 %2$s".formatted(line, options));

    assertThat(model(read).writes().servers())
        .extracting(ProxyModel.Server::check)
        .containsExactly(expected, expected);
    assertThat(read.notes().getLast()).contains("kept, although it looks wrong: ", note);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          x        | /primary;http-check expect status 503 | y        | /primary | y       | x
          x        | /replica                              | y        | /        | y       | x
          replicas | /primary                              | primary  | /replica | primary | replicas
          pg_rw    | /primary                              | pg_ro    | /primary | pg_rw   | pg_ro
          primary  | /health                               | postgres | /master  | postgres |
          """)
  void checks_and_names_tell_which_section_is_for_what(
      String first, String check, String second, String other, String writes, String reads)
      throws IOException {
    ConfiguredPlan read =
        written(
            listen(first, ("option httpchk " + check).split(";", -1))
                + listen(second, "option httpchk " + other));

    assertThat(read.notes().getFirst())
        .contains(
            "`%s` for writes, %sservers 2"
                .formatted(writes, reads == null ? "" : "`" + reads + "` for reads, "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          timeout client 2s;timeout server 3s                   | PT2S
          timeout client 2s;timeout server 2s;timeout tunnel 1h | PT1H
          timeout client 0;timeout server 3s;timeout tunnel 0   | PT3S
          timeout client 0;timeout server 0                     | P24D
          mode tcp                                              | P24D
          """)
  void the_idle_timeout_is_the_one_that_ends_a_session(String lines, Duration expected)
      throws IOException {
    ConfiguredPlan read = written(listen("pg", ("option httpchk;" + lines).split(";", -1)));

    assertThat(proxy(read).connections().idleTimeout()).isEqualTo(expected);
  }

  @Test
  void keys_replace_placeholders_and_what_follows_the_interval_follows_them() throws IOException {
    ConfiguredPlan read =
        written(
            listen("rw", "option httpchk", "default-server inter ${I} downinter 7s rise 4")
                + listen("ro", "option httpchk /replica?lag=1MB", "default-server rise 3"),
            "check-interval: 1s, rise: 4, maximum-lag: 2kB");

    assertThat(proxy(read).checkTimes()).isEqualTo(times(1, 7, 1));
    ProxyModel.Listener reads = model(read).reads();
    assertThat(reads.servers().getFirst().timing().rise()).isEqualTo(4);
    assertThat(reads.request().path()).isEqualTo("/replica?lag=2048");
  }

  @Test
  void servers_are_matched_by_address_and_nodes_by_name() throws IOException {
    Files.writeString(
        folder.resolve("haproxy.cfg"),
        """
        listen rw
          option httpchk
          server one db:5432 check port 8008
          server two db:5433 check port 8009
        listen ro
          option httpchk /replica
          server x db:5433 check port 8009
          server y far:5432 check port 8008
        """);
    String proxy = "proxy: { configuration-file: haproxy.cfg }\n";

    assertThat(ConfiguredPlan.of(folder, proxy).plan().nodes()).hasSize(3);
    ProxyModel model = model(ConfiguredPlan.of(folder, proxy + "nodes: [far, two, other]"));
    assertThat(model.writes().servers()).extracting(ProxyModel.Server::node).containsExactly(2, 1);
    assertThat(model.reads().servers()).extracting(ProxyModel.Server::node).containsExactly(1, 0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          default-server observe layer4             | observe
          stick on src                              | stick
          tcp-request content reject if { rand eq 1 } | tcp-request
          http-check expect string primary          | the health check
          option redispatch 1                       | the interval of option redispatch
          srvtcpka-idle 5s                          | srvtcpka-idle
          """)
  void what_the_simulation_lacks_is_named(String line, String name) throws IOException {
    assertThat(model(written(listen("pg", "option httpchk", line))).unsimulated())
        .containsExactly(new ProxyModel.Unsimulated(name, ProxyModel.Effect.WRITES, 0));
  }
}
