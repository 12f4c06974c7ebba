package dev.ordeal.environment.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.EffectiveSettings;
import dev.ordeal.evidence.ProxyChecks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The import of a {@code haproxy.cfg} neither repairs nor guesses. */
class ImportedMistakesTest {
  private static final String SERVERS =
      ";server a a:5432 check port 8008;server b b:5432 check port 8008";

  @TempDir Path folder;

  private ConfiguredPlan read(String lines) throws IOException {
    return read(lines, "");
  }

  private ConfiguredPlan read(String lines, String keys) throws IOException {
    Files.writeString(
        folder.resolve("haproxy.cfg"),
        lines.replace("RW", "listen rw;option httpchk").replace("@", SERVERS).replace(';', '\n'));
    return ConfiguredPlan.of(folder, "proxy: { configuration-file: haproxy.cfg }\n" + keys);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          RW;mode http@                                    | 3 | rw
          defaults;mode http;RW@                           | 2 | rw
          frontend in;mode http;default_backend rw;backend rw;option httpchk@ | 2 | in
          RW@;listen ro;mode http;option httpchk /replica@ | 6 | ro
          """)
  void a_route_in_http_mode_is_refused(String lines, int line, String name) throws IOException {
    assertThat(read(lines).errors())
        .containsExactly(
            "haproxy.cfg:%d:1: `mode http` lets no PostgreSQL client through `%s`; set `mode tcp` in that section"
                .formatted(line, name));
  }

  @Test
  void a_section_can_replace_the_mode_that_it_inherits() throws IOException {
    assertThat(read("defaults;mode http;RW;mode tcp@").errors()).isEmpty();
  }

  @Test
  void the_slowest_server_decides_the_worst_case() throws IOException {
    ConfiguredPlan read =
        read(
            "RW;default-server check port 8008 inter 1s fall 2 rise 1;server a a:5432"
                + " on-marked-down shutdown-sessions;server b b:5432 downinter 10s rise 3;server c"
                + " c:5432 inter 2s fall 5 fastinter 1s;server d d:5432 inter 1h disabled");

    assertThat(EffectiveSettings.of(read.plan()).proxy())
        .contains(new ProxyChecks(2, 1, 10, 3, 5, false));
    assertThat(read.notes().getFirst())
        .contains(
            "inter 1s to 2s, fastinter 1s, downinter 1s to 10s, fall 2 to 5, rise 1 to 3,"
                + " on-marked-down shutdown-sessions for some servers");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          RW;.if defined(X);retries 1;.endif@                  | 3:1
          RW;.if 0;.elif streq("$X",prod);retries 1;.endif@    | 4:1
          RW;.if defined(X);.if defined(X);retries 1;.endif;.endif@ | 4:1
          global;.if !defined(X);maxconn 9;.endif;RW@          | 2:1
          RW@;.if defined(X);listen ro;option httpchk /replica@;.endif | 5:1
          listen rw;option httpchk GET "/${X}"@                | 2:20
          RW;default-server "${X[*]}"@                         | 3:16
          RW;"${X}"@                                           | 3:1
          global;maxconn "$X";RW@                              | 2:9
          """)
  void a_variable_on_which_the_route_depends_needs_a_value(String lines, String place)
      throws IOException {
    assertThat(read(lines).errors())
        .singleElement()
        .asString()
        .startsWith("haproxy.cfg:" + place + ": the route depends on the environment variable X");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          global;presetenv X 1;RW;.if defined(X);retries 1;.endif@
          global;unsetenv X;RW;.if defined(X);retries 1;.endif@
          RW;.if streq("${X-test}",prod);retries 1;.endif@
          global;.if defined(X);log "$X" local0;.endif;RW@
          RW@;.if defined(X);listen page;mode http;stats auth "a:$X";.endif
          RW;.if 0;retries "$X";.endif@
          RW;bind "*:$X";server a "$A:$P" check port "$C";server b "$B:$P" check port "$C"
          """)
  void other_variables_need_none(String lines) throws IOException {
    assertThat(read(lines).errors()).isEmpty();
  }

  @Test
  void a_condition_on_the_version_is_named() throws IOException {
    assertThat(read("RW;.if version_atleast(2.8);retries 1;.endif@").notes())
        .contains("haproxy.cfg: decided for Ordeal's HAProxy 3.0.11: the condition in line 3");
  }

  @Test
  void a_pooler_is_detected_unless_it_is_switched_off() throws IOException {
    String lines = "RW" + SERVERS.replace("5432", "6432");

    assertThat(read(lines).plan().pooler()).isPresent();
    assertThat(read(lines, "pooler: off").plan().pooler()).isEmpty();
    assertThat(read("RW@").plan().pooler()).isEmpty();
  }
}
