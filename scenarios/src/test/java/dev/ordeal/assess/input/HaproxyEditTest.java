package dev.ordeal.assess.input;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HaproxyEditTest {
  private static Optional<String> set(String text, Setting setting, boolean hasTls) {
    var file = new UserFile(Path.of("haproxy.cfg"), text, UserFile.Kind.HAPROXY);
    return HaproxyEdit.set(file, setting, "8008", hasTls).map(UserFile::text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          rise | 1 | server a a:5432 rise 3 # rise 3 | server a a:5432 rise 1 # rise 3
          rise | 1 | server rise a:5432 rise "3" | server rise a:5432 rise 1
          rise | 1 | server a a:5432 rise 3;server b b:5432 | default-server rise 1;server a a:5432 rise 1;server b b:5432
          rise | 1 | default-server fall 2 # x;server a a:5432 | default-server fall 2 rise 1 # x;server a a:5432
          rise | 1 | default-server agent-send "#";server a a:5432 | default-server agent-send "#" rise 1;server a a:5432
          rise | 1 | server a a:5432;default-server rise 2;server b b:5432 | default-server rise 1;server a a:5432;default-server rise 1;server b b:5432
          rise | 1 | .if 1;server a a:5432;.endif | default-server rise 1;.if 1;server a a:5432;.endif
          maxconn | 2000 | maxconn 9;server a a:5432 maxconn 9 | maxconn 9;server a a:5432 maxconn 2000
          check | `` | server a a:5432 no-check;server b b:5432 check | server a a:5432 check;server b b:5432 check
          check-ssl | `` | server a a:5432 ca-file x | default-server check-ssl;server a a:5432 ca-file x
          port | 8008 | http-check connect port 1;server a a:5432 port 2 | http-check connect port 8008;server a a:5432 port 8008
          server port | 5432 | server a a:5433 port 1;server b b;server c [::1]:1;server d "d:1" | server a a:5432 port 1;server b b:5432;server c [::1]:5432;server d "d:5432"
          timeout server | 1h | timeout server 5s # x;server a a:5432 | timeout server 1h # x;server a a:5432
          """)
  void only_the_setting_changes(String name, String value, String before, String after) {
    for (String end : new String[] {"\n", "\r\n"}) {
      String header = "listen primary" + end;
      assertThat(set(header + before.replace(";", end), Setting.server(name, value), false))
          .hasValue(header + after.replace(";", end));
    }
  }

  @Test
  void a_timeout_changes_no_other_service() {
    String text =
        """
        defaults
          timeout client 5s
          timeout server 5s
        frontend sql
          bind :5000
          default_backend primary
        backend primary
          server a a:5432
        listen web
          mode http
          server w w:80
        """;
    assertThat(set(text, Setting.timeout("client", "1h"), false))
        .hasValue(text.replace("  default_backend", "  timeout client 1h\n  default_backend"));
    assertThat(set(text, Setting.timeout("server", "1h"), false))
        .hasValue(text.replace("  server a", "  timeout server 1h\n  server a"));
  }

  @Test
  void a_timeout_of_a_frontend_that_other_services_share_is_left_alone() {
    String text =
        """
        frontend all
          use_backend web if { dst_port 80 }
          default_backend primary
        backend primary
          server a a:5432
        backend web
          mode http
          server w w:80
        """;
    assertThat(set(text, Setting.timeout("client", "1h"), false)).isEmpty();
  }

  @Test
  void the_check_of_the_agents_replaces_any_other() {
    assertThat(
            set(
                "listen primary\n  option pgsql-check user a\n  server a a:5432 no-check\n",
                Setting.AGENT_CHECK,
                true))
        .hasValue(
            """
            listen primary
              # option pgsql-check user a
              option httpchk GET /primary
              http-check expect status 200
              default-server check-ssl port 8008
              default-server verify none # better: verify required ca-file FILE
              server a a:5432 check
            """);
  }
}
