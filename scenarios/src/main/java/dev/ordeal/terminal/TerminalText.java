package dev.ordeal.terminal;

import dev.ordeal.yaml.Problems;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Escapes characters in untrusted text that would control the terminal or change the direction of
 * text.
 */
public final class TerminalText {
  /**
   * Control characters except tab and line feed, line separators, and characters that change the
   * direction of text.
   */
  private static final Pattern UNSAFE =
      Pattern.compile("[\\p{Cc}\\u2028\\u2029\\u202a-\\u202e\\u2066-\\u2069&&[^\\t\\n]]");

  private TerminalText() {}

  /** {@code text} on one line. */
  public static String line(String text) {
    return lines(text.strip().replaceAll("[ \\t\\r\\n]+", " "));
  }

  /** Such as {@code 1 trial} or {@code 2 trials}. */
  public static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  /** A line for each note on how files were understood. */
  public static List<String> notes(Problems problems) {
    return problems.notes().stream().map(text -> "note: " + note(text)).toList();
  }

  /** {@code text} on one line, with short paths in the working directory. */
  public static String note(String text) {
    return line(text).replace(Path.of("").toAbsolutePath() + File.separator, "");
  }

  /** {@code text} with its line feeds and tabs. */
  public static String lines(String text) {
    return UNSAFE
        .matcher(text.replace("\r\n", "\n"))
        .replaceAll(found -> escape(found.group().charAt(0)));
  }

  /** The escape of JSON, so that escaped JSON keeps its meaning. */
  private static String escape(char character) {
    return Matcher.quoteReplacement("\\u%04x".formatted((int) character));
  }
}
