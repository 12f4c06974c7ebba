package dev.ordeal.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringWriter;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

class EscapingPrinterTest {
  private final StringWriter terminal = new StringWriter();

  @ParameterizedTest
  @CsvSource({
    "'\u001b[2J\u001b]0;title\u0007', '\\u001b[2J\\u001b]0;title\\u0007'",
    "'over\rwritten\b', 'over\\u000dwritten\\u0008'",
    "'\u009b2J', '\\u009b2J'",
    "'turned \u202eback', 'turned \\u202eback'",
    "'Prüfung, naïve, 試験, 👩‍🔬', 'Prüfung, naïve, 試験, 👩‍🔬'",
    "'a\tb', 'a\tb'",
  })
  void control_characters_are_shown_as_escapes(String text, String shown) {
    var out = new EscapingPrinter(terminal, true);
    out.println(text);
    out.printf(Locale.ROOT, "%s%n", text);
    out.append(text).println();
    out.println(text.toCharArray());
    text.chars().forEach(out::write);
    assertThat(terminal.toString()).isEqualTo((shown + "\n").repeat(4) + shown);
  }

  @Test
  void colours_pass_only_if_they_are_enabled() {
    String green = "\u001b[1m\u001b[32mheld\u001b[0m";
    new EscapingPrinter(terminal, true).println(green);
    new EscapingPrinter(terminal, false).println(green);
    assertThat(terminal.toString()).isEqualTo(green + "\nheld\n");
  }

  @Test
  void only_the_printer_itself_clears_a_line() {
    var out = new EscapingPrinter(terminal, true);
    out.clearLine();
    out.flush();
    assertThat(terminal.toString()).isEqualTo("\r\u001b[2K");
  }

  @Test
  void json_keeps_its_meaning() {
    var json = JsonMapper.builder().build();
    String text = "\u001b \u0085 \u202e \u2028 \" \\ \n";
    new EscapingPrinter(terminal, true).print(json.writeValueAsString(text));
    assertThat(terminal.toString()).doesNotContain("\u0085", "\u202e", "\u2028");
    assertThat(json.readValue(terminal.toString(), String.class)).isEqualTo(text);
  }

  @Test
  void a_title_stays_on_its_line() {
    assertThat(TerminalText.line(" one\n  two\r\nthree\u001b[1m "))
        .isEqualTo("one two three\\u001b[1m");
  }
}
