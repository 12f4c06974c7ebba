package dev.ordeal.environment.configuration;

import dev.ordeal.environment.configuration.HaproxyFile.Word;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits a line of {@code haproxy.cfg} into words by HAProxy's rules for quotes, escape sequences,
 * comments and environment variables.
 */
final class HaproxyWords {
  private static final Pattern VARIABLE =
      Pattern.compile(
          "\\$(?:(?<bare>[A-Za-z_.]\\w*)"
              + "|\\{(?<name>[A-Za-z_.]\\w*)(?:(?<split>\\[\\*])|-(?<usual>[^}]*))?})");
  private static final Pattern BYTE = Pattern.compile("x\\p{XDigit}{2}");
  private static final Pattern PLAIN = Pattern.compile("[^\\s\\p{Cntrl}\"'#\\\\]+");

  private final Position start;
  private final String line;
  private final Function<String, Optional<String>> variables;
  private final Consumer<Word> unset;
  private final Problems problems;
  private final List<Word> words = new ArrayList<>();
  private final StringBuilder word = new StringBuilder();
  private int wordStart = -1;
  private int next;

  private HaproxyWords(
      Position start,
      String line,
      Function<String, Optional<String>> variables,
      Consumer<Word> unset,
      Problems problems) {
    this.unset = unset;
    this.start = start;
    this.line = line;
    this.variables = variables;
    this.problems = problems;
  }

  /**
   * The words of {@code line}.
   *
   * @param start the position of the line
   * @param variables the value of an environment variable, if it is set
   * @param unset receives the name of each variable without value or default, at the start of its
   *     word
   */
  static List<Word> split(
      Position start,
      String line,
      Function<String, Optional<String>> variables,
      Consumer<Word> unset,
      Problems problems) {
    return new HaproxyWords(start, line, variables, unset, problems).split();
  }

  /** {@code text} written so that HAProxy reads it as one word and expands nothing in it. */
  static String quoted(String text) {
    if (PLAIN.matcher(text).matches()) {
      return text;
    }
    var quoted = new StringBuilder("\"");
    for (int i = 0; i < text.length(); i++) {
      char letter = text.charAt(i);
      switch (letter) {
        case '"', '\\', '$' -> quoted.append('\\').append(letter);
        case '\r' -> quoted.append("\\r");
        case '\n' -> quoted.append("\\n");
        default -> quoted.append(letter < ' ' ? "\\x%02x".formatted((int) letter) : letter);
      }
    }
    return quoted.append('"').toString();
  }

  private List<Word> split() {
    char quote = 0;
    int quoteStart = 0;
    while (next < line.length() && (quote != 0 || line.charAt(next) != '#')) {
      int index = next++;
      char letter = line.charAt(index);
      if (quote == 0 && Character.isWhitespace(letter)) {
        endWord();
        continue;
      }
      wordStart = wordStart < 0 ? index : wordStart;
      if (letter == '\\' && quote != '\'') {
        escape(quote == '"');
      } else if (letter == '$' && quote == '"') {
        expand(index);
      } else if (quote == 0 && (letter == '"' || letter == '\'')) {
        quote = letter;
        quoteStart = index;
      } else if (letter == quote) {
        quote = 0;
      } else {
        word.append(letter);
      }
    }
    if (quote != 0) {
      problems.add(at(quoteStart), "unterminated quoted string", "add the closing quote");
    }
    endWord();
    return words;
  }

  /** A backslash that begins no escape sequence stays, as in the {@code \1} of a pattern. */
  private void escape(boolean inDoubleQuotes) {
    if (BYTE.matcher(line).region(next, line.length()).lookingAt()) {
      word.append((char) Integer.parseInt(line.substring(next + 1, next + 3), 16));
      next += 3;
      return;
    }
    String escaped = " \\#'\"tnr" + (inDoubleQuotes ? "$" : "");
    int found = next < line.length() ? escaped.indexOf(line.charAt(next)) : -1;
    if (found < 0) {
      word.append('\\');
    } else {
      word.append(" \\#'\"\t\n\r$".charAt(found));
      next++;
    }
  }

  private void expand(int dollar) {
    Matcher variable = VARIABLE.matcher(line).region(dollar, line.length());
    if (!variable.lookingAt()) {
      problems.add(
          at(dollar), "invalid name of an environment variable", "write \\$ for a dollar sign");
      return;
    }
    next = variable.end();
    String name = variable.group(variable.group("bare") == null ? "name" : "bare");
    Optional<String> known =
        variables.apply(name).or(() -> Optional.ofNullable(variable.group("usual")));
    if (known.isEmpty()) {
      unset.accept(new Word(at(wordStart), name));
    }
    String value = known.orElse("");
    if (variable.group("split") == null) {
      word.append(value);
      return;
    }
    String[] parts = value.strip().split("\\s+", -1);
    for (int i = 0; i < parts.length; i++) {
      if (i > 0) {
        endWord();
        wordStart = dollar;
      }
      word.append(parts[i]);
    }
  }

  private void endWord() {
    if (wordStart >= 0) {
      int end = word.indexOf("\0");
      words.add(new Word(at(wordStart), word.substring(0, end < 0 ? word.length() : end)));
    }
    word.setLength(0);
    wordStart = -1;
  }

  private Position at(int index) {
    return new Position(start.file(), start.line(), index + 1);
  }
}
