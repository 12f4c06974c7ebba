package dev.ordeal.environment.configuration;

import static org.assertj.core.api.Assertions.assertThat;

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
    Files.writeString(folder.resolve("haproxy.cfg"), configuration);
    return ConfiguredPlan.of(folder, "proxy: { configuration-file: haproxy.cfg }\n");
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
    assertThat(read.plan().route().proxies().getFirst())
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
                new Connections(Duration.ofSeconds(4), 2, false, Duration.ofMinutes(30))));
    assertThat(read.notes())
        .containsExactly(
            "percona/haproxy.cfg: imported: servers 3, inter 3s, fastinter 3s, downinter 3s,"
                + " timeout check 5s, fall 3, rise 2, on-marked-down shutdown-sessions,"
                + " timeout connect 4s, retries 2, no option redispatch,"
                + " timeout client and server 30m, balance roundrobin",
            "percona/haproxy.cfg: replaced by Ordeal's own: addresses and ports",
            "percona/haproxy.cfg: ignored: maxconn");
  }

  @Test
  void autobase_is_taken_over_with_its_lag() {
    ConfiguredPlan read = read("autobase");

    ProxyPlan proxy = read.plan().route().proxies().getFirst();
    assertThat(proxy.rise()).isEqualTo(4);
    assertThat(proxy.maximumLagBytes()).isEqualTo(100L << 20);
    assertThat(proxy.checkTimes()).isEqualTo(times(1, 3, 15));
    assertThat(read.notes().getLast())
        .isEqualTo(
            "autobase/haproxy.cfg: ignored: rise 2 of `replicas`, tag_key in"
                + " /replica?lag=100MB&tag_key=value, section `replicas_sync`");
  }

  @Test
  void pigsty_is_taken_over_with_its_http_check_lines() {
    ConfiguredPlan read = read("pigsty");

    assertThat(read.plan().nodes()).hasSize(4);
    ProxyPlan proxy = read.plan().route().proxies().getFirst();
    assertThat(proxy.balance()).isEqualTo(Balance.LEAST_CONNECTIONS);
    assertThat(proxy.checkTimes()).isEqualTo(times(1, 5, 3));
    assertThat(read.notes())
        .contains(
            "pigsty/haproxy.cfg: replaced by Ordeal's own: /read-only (with /replica, so the"
                + " primary gets no reads), addresses and ports",
            "pigsty/haproxy.cfg: ignored: weight, slowstart, maxconn, maxqueue, backup");
  }

  @Test
  void frontends_and_backends_inherit_what_they_do_not_say() {
    ConfiguredPlan read = read("edb");

    assertThat(read.plan().nodes()).hasSize(2);
    assertThat(read.plan().route().proxies().getFirst())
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
                new Connections(Duration.ofSeconds(5), 3, true, Duration.ofSeconds(30))));
    assertThat(read.notes().get(1)).endsWith("addresses and ports, certificates");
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

    assertThat(read.plan().route().proxies().getFirst().check()).isEqualTo(Check.TCP);
    assertThat(read.notes().getFirst())
        .contains("TCP-only checks in `pg-rw`, which any running server passes");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          inter 3sec  | haproxy.cfg:3:24: invalid HAProxy time `3sec`; use a value such as 3s or 500ms
          inter ${I}  | haproxy.cfg:3:24: invalid HAProxy time `${I}`; use a value such as 3s or 500ms
          inter 0     | haproxy.cfg:3:24: a duration must be greater than zero; use a value such as 5s or 250ms
          fall 0      | haproxy.cfg:3:23: expected a whole number, not `0`; valid values are from 1 to 100
          fall "3     | haproxy.cfg:3:23: unterminated quoted string; add the closing quote
          """)
  void a_mistake_has_its_place_in_the_configuration(String options, String expected)
      throws IOException {
    String configuration =
        "listen primary\n  option httpchk /primary\n  default-server %s\n".formatted(options)
            + "  server a a:5432 check port 8008\n  server b b:5432 check port 8008\n";

    assertThat(written(configuration).errors()).contains(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "option httpchk /replica, check",
    "option httpchk /primary, no-check",
    "option external-check, check",
    "balance source, maxconn 10"
  })
  void a_proxy_that_finds_no_primary_is_refused(String option, String check) throws IOException {
    assertThat(written("listen pg\n  " + option + "\n  server a a:5432 " + check).errors())
        .containsExactly(
            "haproxy.cfg:1:1: no section has a health check that finds the primary; add"
                + " `option httpchk` with the path /primary, and `check port 8008` for each"
                + " server");
  }
}
