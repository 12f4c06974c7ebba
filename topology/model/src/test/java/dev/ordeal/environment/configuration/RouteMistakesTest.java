package dev.ordeal.environment.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.configuration.HaproxyFile.Section;
import dev.ordeal.yaml.Problems;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RouteMistakesTest {
  private static final String A = node("a", "192.0.2.1", 5432, 8008);
  private static final String A_WITH_TLS = A.replace("restapi: {", "restapi: {certfile: a.pem, ");

  private static String node(String name, String host, int postgresql, int restApi) {
    return """
    name: %1$s
    restapi: {listen: '0.0.0.0:%4$d', connect_address: '%2$s:%4$d'}
    postgresql: {listen: '0.0.0.0:%3$d', connect_address: '%2$s:%3$d'}
    """
        .formatted(name, host, postgresql, restApi);
  }

  /** The first of {@code lines}, which semicolons separate, is line 3. */
  private static Section section(String lines) {
    String text = "listen rw\noption httpchk /primary\n" + lines.replace(";", "\n");
    return HaproxyFile.read("f", text, new Problems()).getFirst();
  }

  private static List<PatroniFile> files(String... texts) {
    return Stream.of(texts)
        .map(text -> PatroniYaml.read("p", text, new Problems()).flatMap(PatroniFile::of))
        .map(Optional::orElseThrow)
        .toList();
  }

  private static List<String> mistakes(String lines, String... files) {
    return mistakes(lines, Optional.empty(), files);
  }

  private static List<String> mistakes(String lines, Optional<Boolean> pooler, String... files) {
    return RouteMistakes.of(section(lines), files(files), pooler).stream()
        .map(each -> each.position() + " " + each.server().name() + " " + text(each))
        .toList();
  }

  private static String text(RouteMistake mistake) {
    return switch (mistake) {
      case RouteMistake.CheckPort port -> "check " + port.wrong() + " for " + port.right();
      case RouteMistake.ServerPort port -> "port " + port.wrong() + " for " + port.right();
      case RouteMistake.SharedAddress shared ->
          "is " + shared.first().name() + (shared.sharesCheck() ? "" : " with its own check");
      case RouteMistake.CheckTls tls -> tls.apiHasTls() ? "lacks TLS" : "has TLS";
    };
  }

  @Test
  void wrong_ports_of_all_servers_follow_from_one_file() {
    assertThat(
            mistakes(
                "default-server check port 8080;server a 192.0.2.1:5433;server b 192.0.2.2:5433",
                A))
        .containsExactly(
            "f:4:10 a port 5433 for 5432",
            "f:3:27 a check 8080 for 8008",
            "f:5:10 b port 5433 for 5432",
            "f:3:27 b check 8080 for 8008");
    assertThat(mistakes("server x db1:5432 check;server y db2:5432 check", A))
        .containsExactly("f:3:10 x check 5432 for 8008", "f:4:10 y check 5432 for 8008");
  }

  @Test
  void a_port_of_one_server_needs_the_file_of_its_node() {
    String lines =
        "server a 192.0.2.1:5432 check port 8008;server b 192.0.2.2:5432 check port 8009";

    assertThat(mistakes(lines, A)).isEmpty();
    assertThat(mistakes(lines, A, node("b", "192.0.2.2", 5432, 8009))).isEmpty();
    assertThat(mistakes(lines, A, node("b", "192.0.2.2", 5432, 8008)))
        .containsExactly("f:4:36 b check 8009 for 8008");
  }

  @Test
  void nodes_on_one_host_are_told_apart_by_their_ports() {
    String lines = "server x 127.0.0.1:5432 check port 8008;server y 127.0.0.1:%d check port %d";
    String first = node("a", "127.0.0.1", 5432, 8008);
    String second = node("b", "127.0.0.1", 5433, 8009);

    assertThat(mistakes(lines.formatted(5433, 8009), first)).isEmpty();
    assertThat(mistakes(lines.formatted(5433, 8009), first, second)).isEmpty();
    assertThat(mistakes(lines.formatted(5433, 8008), first, second))
        .containsExactly("f:4:36 y check 8008 for 8009");
    assertThat(mistakes(lines.formatted(5432, 8009)))
        .containsExactly("f:4:10 y is x with its own check");
  }

  @Test
  void servers_with_one_address_need_no_file() {
    assertThat(mistakes("server a db:5432;server b db:5432;server c db:5432"))
        .containsExactly("f:4:10 b is a", "f:5:10 c is a");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          server a 192.0.2.1:5432 check port 8008                              | false
          server a 192.0.2.1:5432 check port 8008 check-ssl                    | true
          default-server check-ssl;server a db:5432 check port 8008 no-check-ssl | false
          http-check connect port 8008 ssl;server a db:5432 check              | true
          http-check connect port 8008;server a db:5432 check check-ssl        | false
          http-check connect default;server a db:5432 check port 8008 check-ssl | true
          """)
  void the_check_and_the_rest_api_must_agree_on_tls(String lines, boolean usesTls) {
    assertThat(mistakes(lines, usesTls ? A_WITH_TLS : A)).isEmpty();
    assertThat(mistakes(lines, usesTls ? A : A_WITH_TLS))
        .singleElement()
        .asString()
        .endsWith(usesTls ? "has TLS" : "lacks TLS");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          server a 192.0.2.1:6432 check port 8008;server b 192.0.2.2:6432 check port 8008
          server PgBouncer1 192.0.2.1:7000 check port 8008
          server a localhost:5441 check port 8011;server b localhost:5442 check port 8012
          server a gateway:5441 check port 8011;server b gateway:5442 check port 8012
          server a 192.0.2.1:5432 check port 23267
          server a 192.0.2.1:5432 check addr 203.0.113.1:8008
          server a 192.0.2.1:${PORT} check port ${API};server b 192.0.2.1:${PORT} check port ${API}
          server a <address>:5432 check port 8008;server b <address>:5432 check port 8008
          server a 192.0.2.1 check port 8008
          server-template db 3 db.service:5432 check port 8008
          server a 192.0.2.1:5432 check port 8008;server old 192.0.2.1:5432 disabled
          server a pool:6432 check addr db1 port 8008;server b pool:6432 check addr db2 port 8008
          """)
  void a_legitimate_route_has_no_mistake(String lines) {
    assertThat(mistakes(lines, A)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          listen: '0.0.0.0:5432', connect_address: '192.0.2.1:15432'
          listen: '127.0.0.1,192.0.2.1:15432', connect_address: '192.0.2.1:5432'
          listen: '0.0.0.0:${PORT}', connect_address: '192.0.2.1:5432'
          listen: '0.0.0.0:5432'
          connect_address: '192.0.2.1:5432', proxy_address: '192.0.2.1:15432'
          data_dir: /data
          """)
  void any_port_that_the_file_allows_is_right(String keys) {
    assertThat(mistakes("server a 192.0.2.1:15432", "name: a\npostgresql: {" + keys + "}"))
        .isEmpty();
  }

  @Test
  void a_known_pooler_wins_over_the_guess() {
    assertThat(mistakes("server a 192.0.2.1:5433", Optional.of(true), A)).isEmpty();
    assertThat(mistakes("server a 192.0.2.1:6432", Optional.of(false), A))
        .containsExactly("f:3:10 a port 6432 for 5432");
  }

  @Test
  void a_port_of_postgresql_is_not_taken_for_a_pooler() {
    Section section = section("server a 192.0.2.1:6432");

    assertThat(RouteMistakes.leadsToPooler(section, files(A))).isTrue();
    assertThat(RouteMistakes.leadsToPooler(section, files(node("a", "192.0.2.1", 6432, 8008))))
        .isFalse();
  }
}
