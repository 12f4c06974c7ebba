package dev.ordeal.terminal;

import com.github.freva.asciitable.AsciiTable;
import com.github.freva.asciitable.Column;
import com.github.freva.asciitable.ColumnData;
import com.github.freva.asciitable.HorizontalAlign;
import com.github.freva.asciitable.OverflowBehaviour;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Formats a table as wide as its content, or as the terminal. If it is too wide, it shrinks the
 * columns that need the fewest additional lines. Words are not broken, since users copy names and
 * paths from tables; so the table may be wider than the terminal.
 */
public final class TextTable {
  /** The characters around every cell. */
  private static final int PADDING = 2;

  /** Longer words are broken; Ordeal's own names and paths are shorter. */
  private static final int LONGEST_WORD = 60;

  private TextTable() {}

  /** A table with a border. */
  public static <T> String bordered(Collection<T> rows, List<ColumnData<T>> columns) {
    return of(AsciiTable.BASIC_ASCII_NO_DATA_SEPARATORS, rows, columns, Terminal.width());
  }

  /** The indented lines of a table without a border. */
  public static <T> List<String> plain(Collection<T> rows, List<ColumnData<T>> columns) {
    return of(AsciiTable.NO_BORDERS, rows, columns, Terminal.width())
        .lines()
        .map(line -> " " + line.stripTrailing())
        .toList();
  }

  /** A left-aligned column. */
  public static <T> ColumnData<T> text(String header, Function<T, String> cell) {
    return new Column().header(header).dataAlign(HorizontalAlign.LEFT).with(cell);
  }

  /** A right-aligned column. */
  public static <T> ColumnData<T> number(String header, Function<T, String> cell) {
    return new Column().header(header).headerAlign(HorizontalAlign.RIGHT).with(cell);
  }

  static <T> String of(
      Character[] border, Collection<T> rows, List<ColumnData<T>> columns, int width) {
    boolean hasBorders = Arrays.stream(border).anyMatch(Objects::nonNull);
    int available = width - (hasBorders ? columns.size() + 1 : 0);
    List<List<String>> cells = columns.stream().map(column -> cells(column, rows)).toList();
    int[] widths = cells.stream().mapToInt(TextTable::widest).toArray();
    int[] minimums = cells.stream().mapToInt(TextTable::minimumWidth).toArray();
    for (int excess = Arrays.stream(widths).sum() - available; excess > 0; excess--) {
      OptionalInt shrinking = columnToShrink(cells, widths, minimums);
      if (shrinking.isEmpty()) {
        break;
      }
      widths[shrinking.getAsInt()]--;
    }
    for (int i = 0; i < widths.length; i++) {
      columns.get(i).maxWidth(widths[i], OverflowBehaviour.NEWLINE);
    }
    return AsciiTable.getTable(border, rows, columns);
  }

  /** The lines of a column, its header's first. */
  private static <T> List<String> cells(ColumnData<T> column, Collection<T> rows) {
    return Stream.concat(Stream.of(column.getHeader()), rows.stream().map(column::getCellValue))
        .flatMap(String::lines)
        .toList();
  }

  private static int widest(List<String> cells) {
    return PADDING + cells.stream().mapToInt(String::length).max().orElse(0);
  }

  private static int minimumWidth(List<String> cells) {
    return PADDING
        + cells.stream()
            .flatMap(cell -> Stream.of(cell.split(" ", -1)))
            .mapToInt(word -> Math.min(word.length(), LONGEST_WORD))
            .max()
            .orElse(0);
  }

  /** The column that needs the fewest additional lines when it shrinks; of several the widest. */
  private static OptionalInt columnToShrink(
      List<List<String>> cells, int[] widths, int[] minimums) {
    return IntStream.range(0, widths.length)
        .filter(i -> widths[i] > minimums[i])
        .boxed()
        .min(
            Comparator.<Integer>comparingInt(
                    i -> lines(cells.get(i), widths[i] - 1) - lines(cells.get(i), widths[i]))
                .thenComparing(i -> -widths[i]))
        .map(OptionalInt::of)
        .orElseGet(OptionalInt::empty);
  }

  private static int lines(List<String> cells, int width) {
    return cells.stream().mapToInt(cell -> lines(cell, width - PADDING)).sum();
  }

  private static int lines(String cell, int width) {
    int lines = 1;
    int used = 0;
    for (String word : cell.split(" ", -1)) {
      if (used > 0 && used + 1 + word.length() > width) {
        lines++;
        used = 0;
      }
      used += (used > 0 ? 1 : 0) + word.length();
      while (used > width) {
        lines++;
        used -= width;
      }
    }
    return lines;
  }
}
