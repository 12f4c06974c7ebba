package dev.ordeal.environment.configuration;

import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The sections of a {@code haproxy.cfg} with their lines, and the {@code defaults} that each
 * inherits.
 */
public final class HaproxyFile {
  private static final Set<String> KINDS =
      Set.of(
          "global",
          "defaults",
          "listen",
          "frontend",
          "backend",
          "peers",
          "resolvers",
          "userlist",
          "program",
          "mailers",
          "cache",
          "ring",
          "http-errors",
          "log-forward",
          "log-profile",
          "fcgi-app",
          "crt-store",
          "traces",
          "acme");

  private HaproxyFile() {}

  /** A word of a line, without quotes and escapes. */
  public record Word(Position position, String text) {}

  /** A line that is not empty. */
  public record Line(List<Word> words) {
    public Line {
      words = List.copyOf(words);
    }

    Position position() {
      return words.getFirst().position();
    }

    /** The word at {@code index}; empty if the line is shorter. */
    public String text(int index) {
      return index < words.size() ? words.get(index).text() : "";
    }

    /** Whether the line begins with {@code keywords}. */
    public boolean is(String... keywords) {
      for (int i = 0; i < keywords.length; i++) {
        if (!text(i).equals(keywords[i])) {
          return false;
        }
      }
      return true;
    }

    /** The word after {@code option}, which is searched from {@code index}. */
    Optional<Word> after(String option, int index) {
      for (int i = index; i + 1 < words.size(); i++) {
        if (text(i).equals(option)) {
          return Optional.of(words.get(i + 1));
        }
      }
      return Optional.empty();
    }

    /** Whether the line has {@code option} at {@code index} or later. */
    boolean has(String option, int index) {
      return words.stream().skip(index).anyMatch(word -> word.text().equals(option));
    }
  }

  /**
   * A section.
   *
   * @param lines those that it inherits, then its own: the last of several wins
   */
  public record Section(Position position, String kind, String name, List<Line> lines) {
    /** The last line that begins with {@code keywords}. */
    public Optional<Line> last(String... keywords) {
      return lines.reversed().stream().filter(line -> line.is(keywords)).findFirst();
    }

    /** Whether {@code option NAME} is in force, unless a later {@code no option NAME} ends it. */
    boolean hasOption(String name) {
      return lines.reversed().stream()
          .filter(line -> line.is("option", name) || line.is("no", "option", name))
          .findFirst()
          .filter(line -> line.is("option"))
          .isPresent();
    }

    /** The lines that name servers. */
    public List<Line> servers() {
      return lines.stream()
          .filter(line -> line.is("server") || line.is("server-template"))
          .toList();
    }
  }

  /**
   * The sections in the order of the file.
   *
   * @param file the name of the file in problems
   */
  public static List<Section> read(String file, String text, Problems problems) {
    List<Section> sections = new ArrayList<>();
    Map<String, Section> namedDefaults = new HashMap<>();
    List<Line> defaults = List.of();
    int number = 0;
    for (String written : text.lines().toList()) {
      number++;
      List<Word> words = words(file, number, written, problems);
      if (words.isEmpty()) {
        continue;
      }
      var line = new Line(words);
      if (KINDS.contains(line.text(0))) {
        String kind = line.text(0);
        String name = line.text(1).equals("from") ? "" : line.text(1);
        List<Line> inherited =
            line.after("from", 1)
                .map(Word::text)
                .map(namedDefaults::get)
                .map(Section::lines)
                .orElse(kind.equals("defaults") ? List.of() : defaults);
        boolean inherits = List.of("defaults", "listen", "frontend", "backend").contains(kind);
        var section =
            new Section(
                line.position(),
                kind,
                name,
                new ArrayList<>(inherits ? inherited : List.<Line>of()));
        sections.add(section);
        if (kind.equals("defaults")) {
          defaults = section.lines();
          namedDefaults.put(name, section);
        }
      } else if (!sections.isEmpty()) {
        sections.getLast().lines().add(line);
      }
    }
    return sections;
  }

  /** The words of one line: blanks separate them, unless quoted or escaped; {@code #} ends it. */
  private static List<Word> words(String file, int number, String line, Problems problems) {
    List<Word> words = new ArrayList<>();
    var word = new StringBuilder();
    int start = -1;
    int quoteStart = 0;
    char quote = 0;
    for (int i = 0; i < line.length(); i++) {
      char letter = line.charAt(i);
      boolean separates = quote == 0 && Character.isWhitespace(letter);
      if (quote == 0 && letter == '#') {
        break;
      }
      if (separates) {
        if (start >= 0) {
          words.add(new Word(new Position(file, number, start + 1), word.toString()));
          word.setLength(0);
          start = -1;
        }
        continue;
      }
      start = start < 0 ? i : start;
      if (letter == '\\' && quote != '\'' && i + 1 < line.length()) {
        word.append(line.charAt(++i));
      } else if (quote == 0 && (letter == '"' || letter == '\'')) {
        quote = letter;
        quoteStart = i;
      } else if (letter == quote) {
        quote = 0;
      } else {
        word.append(letter);
      }
    }
    if (quote != 0) {
      problems.add(
          new Position(file, number, quoteStart + 1),
          "unterminated quoted string",
          "add the closing quote");
    }
    if (start >= 0) {
      words.add(new Word(new Position(file, number, start + 1), word.toString()));
    }
    return words;
  }

  /** The sections that can have servers. */
  static Stream<Section> withServers(List<Section> sections) {
    return sections.stream()
        .filter(section -> section.kind().equals("listen") || section.kind().equals("backend"))
        .filter(section -> !section.servers().isEmpty());
  }
}
