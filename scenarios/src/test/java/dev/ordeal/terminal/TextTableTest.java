package dev.ordeal.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.freva.asciitable.AsciiTable;
import com.github.freva.asciitable.Column;
import com.github.freva.asciitable.ColumnData;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextTableTest {
  private static final String LONG = "some words and further words ".repeat(6).strip();

  private static String table(Character[] border, int width) {
    List<ColumnData<String>> columns =
        List.of(
            new Column().header("name").with(row -> row),
            new Column().header("found").with(_ -> LONG),
            new Column().header("said").with(_ -> LONG));
    return TextTable.of(border, List.of("one", "two"), columns, width);
  }

  @ParameterizedTest
  @CsvSource({"60", "80", "100", "140", "200"})
  void no_line_is_longer_than_the_terminal_and_no_word_is_lost(int width) {
    for (Character[] border :
        List.of(AsciiTable.NO_BORDERS, AsciiTable.BASIC_ASCII_NO_DATA_SEPARATORS)) {
      String table = table(border, width);
      assertThat(table.lines().mapToInt(String::length).max()).hasValue(width);
      assertThat(table.split("further", -1)).hasSize(1 + 2 * 2 * 6);
    }
  }

  @Test
  void a_name_is_not_broken_even_if_the_table_gets_too_wide() {
    String name = "more-advanced-replica-unreachable-at-the-election.yaml";
    List<ColumnData<String>> columns =
        List.of(
            new Column().header("file").with(row -> row),
            new Column().header("scenario").with(_ -> LONG));
    assertThat(TextTable.of(AsciiTable.NO_BORDERS, List.of(name), columns, 50)).contains(name);
  }

  @Test
  void a_table_is_not_wider_than_its_text() {
    assertThat(table(AsciiTable.NO_BORDERS, 10_000).lines()).hasSize(3);
  }

  @ParameterizedTest
  @CsvSource({"100, 100", "'', 120", "wide, 120", "0, 120"})
  void without_a_terminal_there_is_a_default_width(String columns, int width) {
    assertThat(Terminal.width(Optional.of(columns))).isEqualTo(width);
  }
}
