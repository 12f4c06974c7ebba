package dev.ordeal.assess.input;

import dev.ordeal.yaml.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** A text that is edited line by line. Each line keeps its line end, and its number. */
final class EditedLines {
  private final List<String> lines;
  private final List<String> ends;
  private final String usualEnd;

  /** What is inserted before each line, and after the last. */
  private final List<String> inserted = new ArrayList<>();

  EditedLines(String text) {
    lines = new ArrayList<>();
    ends = new ArrayList<>();
    String[] parts = text.splitWithDelimiters("\r\n|\r|\n", 0);
    for (int i = 0; i < parts.length; i += 2) {
      lines.add(parts[i]);
      ends.add(i + 1 < parts.length ? parts[i + 1] : "");
      inserted.add("");
    }
    inserted.add("");
    usualEnd = parts.length > 1 ? parts[1] : "\n";
  }

  int count() {
    return lines.size();
  }

  /** Lines are numbered from 1. */
  String line(int number) {
    return lines.get(number - 1);
  }

  /** The line from {@code position} on. */
  String from(Position position) {
    return line(position.line()).substring(offset(position));
  }

  /** Changes the line from {@code position} on. */
  EditedLines change(Position position, UnaryOperator<String> change) {
    lines.set(
        position.line() - 1,
        line(position.line()).substring(0, offset(position)) + change.apply(from(position)));
    return this;
  }

  private int offset(Position position) {
    return Math.min(position.column() - 1, line(position.line()).length());
  }

  /** Adds a line before the one with this number, or after the last. */
  EditedLines insert(int number, String line) {
    String end = ends.get(Math.min(number, count()) - 1);
    String added =
        number > count() && end.isEmpty()
            ? usualEnd + line
            : line + (end.isEmpty() ? usualEnd : end);
    inserted.set(number - 1, inserted.get(number - 1) + added);
    return this;
  }

  String text() {
    var text = new StringBuilder();
    for (int i = 0; i < count(); i++) {
      text.append(inserted.get(i)).append(lines.get(i)).append(ends.get(i));
    }
    return text.append(inserted.getLast()).toString();
  }
}
