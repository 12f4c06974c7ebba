package dev.ordeal.environment.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.configuration.HaproxyFile.Section;
import dev.ordeal.environment.configuration.HaproxyFile.Word;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problem;
import dev.ordeal.yaml.Problems;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HaproxyFileTest {
  private static final Map<String, String> VARIABLES = Map.of("A", "one two", "EMPTY", "");

  private final Problems problems = new Problems();

  private List<Section> read(String text) {
    return HaproxyFile.read(List.of("f"), _ -> Optional.of(text), VARIABLES, problems);
  }

  private List<String> words(String line) {
    return read("global\nx " + line).getFirst().own().getFirst().words().stream()
        .skip(1)
        .map(Word::text)
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          a\\ b "c d" 'e f' # g     | a b/c d/e f
          \\x41\\#\\1               | A#\\1
          "$A" "${A}s" $A '$A' "\\$A" | one two/one twos/$A/$A/$A
          "${B-3s}" "${A-3s}"       | 3s/one two
          "x${EMPTY-3s}" "x${B}"    | x/x
          "${A[*]}"                 | one/two
          """)
  void words_are_split_and_expanded(String line, String expected) {
    assertThat(String.join("/", words(line))).isEqualTo(expected);
    assertThat(problems.inOrder()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"30min, PT30M", "3sec, PT3S", "2hours, PT2H", "5msec, PT0.005S", "30x,"})
  void letters_after_a_unit_are_ignored(String text, Duration time) {
    assertThat(new Word(new Position("f", 1, 1), text).duration())
        .isEqualTo(Optional.ofNullable(time));
  }

  @Test
  void a_quoted_word_is_read_back_unchanged() {
    String letters = "a $\"'\\#\r\n\t{}x1";
    var random = new SplittableRandom(1);
    for (int i = 0; i < 500; i++) {
      var text = new StringBuilder();
      random.ints(1 + i % 8, 0, letters.length()).forEach(at -> text.append(letters.charAt(at)));
      String quoted = new Word(new Position("f", 1, 1), text.toString()).quoted();

      assertThat(words(quoted)).containsExactly(text.toString());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          1                                        ; if
          0                                        ; else
          "${B}"                                   ; else
          defined(A) && !defined(B)                ; if
          defined(B) || streq("$A",other)          ; else
          !(0 || 0) && version_atleast(2.8)        ; if
          version_before(2.4-dev1)                 ; else
          defined(SET)                             ; if
          """)
  void only_the_branch_in_force_is_read(String condition, String expected) {
    String text =
        """
        global
          presetenv SET 1
        .if %s
          if
        .elif 0
          .if 1
            nested
          .endif
        .else
          else
        .endif
        """;

    assertThat(read(text.formatted(condition)).getFirst().own())
        .extracting(line -> line.text(0))
        .containsExactly("presetenv", expected);
    assertThat(problems.inOrder()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          .if 1             | f:1:1: `.if` without `.endif`
          .else             | f:1:1: `.else` without `.if`
          .if maybe;.endif  | f:1:1: invalid condition `maybe`
          .alert stop       | f:1:1: HAProxy stops at this `.alert`: stop
          global "$"        | f:1:9: invalid name of an environment variable
          listen a from b   | f:1:15: there is no `defaults` section named `b`
          """)
  void a_mistake_has_its_place(String text, String expected) {
    read(text.replace(';', '\n'));

    assertThat(problems.inOrder())
        .map(Problem::toString)
        .singleElement()
        .asString()
        .startsWith(expected);
  }

  @Test
  void a_proxy_inherits_from_the_latest_defaults_unless_it_names_others() {
    List<Section> sections =
        read(
            """
            defaults base
              timeout connect 1s
            defaults more from base
              timeout server 2s
            defaults
              timeout server 3s
            backend named from more
            backend plain
            """);

    assertThat(sections.get(3).lines())
        .extracting(line -> line.text(2))
        .containsExactly("1s", "2s");
    assertThat(sections.get(4).lines()).extracting(line -> line.text(2)).containsExactly("3s");
  }

  @Test
  void a_server_has_the_defaults_that_precede_it() {
    List<HaproxyServer> servers =
        HaproxyServer.of(
            read("""
            defaults
              default-server check fall 5
            backend b
              default-server inter 10s
              server early ipv4@a:5432 no-check
              default-server inter 500ms on-marked-down shutdown-sessions
              server-template late 2-3 pool:6432 rise 1
            """)
                .getLast());

    assertThat(servers).extracting(HaproxyServer::name).containsExactly("early", "late2", "late3");
    HaproxyServer early = servers.getFirst();
    assertThat(early.address()).isEqualTo(new HaproxyAddress("a", Optional.of(5432)));
    assertThat(early.interval()).hasSeconds(10);
    assertThat(List.of(early.fall(), early.rise())).containsExactly(5, 2);
    assertThat(early.isChecked() || early.shutsSessionsDown()).isFalse();
    HaproxyServer late = servers.getLast();
    assertThat(late.intervalWhileDown()).hasMillis(500);
    assertThat(late.isChecked() && late.shutsSessionsDown()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
                                 | option httpchk                                   | HTTP /        [200]
                                 | option httpchk GET                               | HTTP GET      [200]
                                 | option httpchk HEAD /leader HTTP/1.1             | HTTP /leader  [200]
                                 | option httpchk GET /a;http-check send uri /b     | HTTP /b       [200]
                                 | http-check send uri /b;option httpchk GET /a     | HTTP /a       [200]
                                 | option httpchk;http-check expect status 200,503  | HTTP /        [200, 503]
                                 | option httpchk;http-check expect ! status 200-299 | HTTP /       [503]
                                 | option httpchk;http-check expect rstatus ^5      | HTTP /        [503]
                                 | option httpchk /a;option tcp-check               | TCP           []
                                 | http-check send uri /a                           | TCP           []
          option httpchk /a;http-check expect status 503 | mode tcp                 | HTTP /a       [503]
          option httpchk /a;http-check expect status 503 | option httpchk /b        | HTTP /b       [200]
          option httpchk /a      | http-check expect status 200                     | HTTP /a       []
          option tcp-check       | tcp-check send GET\\ /a\\ HTTP/1.0\\r\\n\\r\\n;tcp-check expect string 200 | HTTP /a [200]
          """)
  void a_check_is_what_haproxy_makes_of_its_lines(String defaults, String own, String expected) {
    String text = "defaults;%s;backend b;%s".formatted(defaults == null ? "" : defaults, own);

    HaproxyCheck check = HaproxyCheck.of(read(text.replace(';', '\n')).getLast());

    assertThat(check.kind() + " " + check.path() + " " + check.passing())
        .isEqualToNormalizingWhitespace(expected);
    assertThat(check.isSimple()).isTrue();
  }
}
