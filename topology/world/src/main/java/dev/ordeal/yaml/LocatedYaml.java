package dev.ordeal.yaml;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Reads YAML 1.2, and the merge key {@code <<} of 1.1, into nodes with positions. Duplicate keys
 * are refused: in a hand-written file they are mistakes.
 */
public final class LocatedYaml {
  private static final int LARGEST_FILE_IN_CHARACTERS = 1_000_000;

  private static final Pattern NO_BREAK_SPACE =
      Pattern.compile("^[ \\u00A0]*\\u00A0|[:-]\\u00A0", Pattern.MULTILINE);

  private static final Pattern MISREAD_SYNTAX = Pattern.compile("([a-z_-]+:|-)?\\u00A0");

  private LocatedYaml() {}

  /**
   * The only document of {@code text}; empty, with a problem noted, if it is invalid YAML or empty.
   *
   * @param file the name of the file in problems
   */
  public static Optional<LocatedNode> read(String file, String text, Problems problems) {
    return read(file, text, false, problems);
  }

  /**
   * The same for a file of Patroni, which takes the last of duplicate keys and refuses a final
   * {@code ---}.
   */
  public static Optional<LocatedNode> readAsPyYaml(String file, String text, Problems problems) {
    return read(file, text, true, problems);
  }

  private static Optional<LocatedNode> read(
      String file, String text, boolean asPyYaml, Problems problems) {
    Position start = new Position(file, 1, 1);
    if (text.length() > LARGEST_FILE_IN_CHARACTERS) {
      return problems.none(
          start,
          "the file is too large: " + text.length() + " characters",
          "the limit is " + LARGEST_FILE_IN_CHARACTERS);
    }
    try {
      var events = new BoundedParser(LoadSettings.builder().setLabel(file).build(), text);
      events.next();
      if (events.checkEvent(Event.ID.StreamEnd)) {
        return problems.none(start, "the file is empty", "");
      }
      events.next();
      Optional<LocatedNode> root = new NodeReader(file, events, asPyYaml, problems).read();
      events.next();
      while (!events.checkEvent(Event.ID.StreamEnd)) {
        Position second = position(file, events.next().getStartMark());
        if (asPyYaml
            || !(events.next() instanceof ScalarEvent value && value.getValue().isEmpty())) {
          return problems.none(
              second, "a second YAML document begins here", "put each document in its own file");
        }
        events.next();
      }
      Optional<Position> space = root.stream().flatMap(LocatedYaml::noBreakSpaces).findFirst();
      return space.isPresent() ? refuseNoBreakSpace(space.get(), problems) : root;
    } catch (BoundedParser.TooDeep deep) {
      return problems.none(
          position(file, deep.getProblemMark()), deep.getProblem(), deep.getContext());
    } catch (MarkedYamlEngineException broken) {
      Position place = position(file, broken.getProblemMark());
      Optional<Position> space = noBreakSpace(file, text, place.line());
      if (space.isPresent()) {
        return refuseNoBreakSpace(space.get(), problems);
      }
      if (String.valueOf(broken.getProblem()).contains("(TAB)")) {
        return problems.none(place, "invalid YAML: tab character", "indent with spaces");
      }
      return problems.none(
          place,
          "invalid YAML: " + oneLine(broken.getProblem() == null ? "" : broken.getProblem()),
          broken.getContext() == null ? "" : oneLine(broken.getContext()));
    } catch (ReaderException control) {
      return problems.none(
          Position.of(file, text, control.getPosition()),
          "the control character U+%04X is not allowed".formatted(control.getCodePoint()),
          "remove it, or write its escape sequence in double quotes");
    } catch (YamlEngineException broken) {
      return problems.none(
          start, "invalid YAML: " + oneLine(String.valueOf(broken.getMessage())), "");
    }
  }

  private static Optional<LocatedNode> refuseNoBreakSpace(Position position, Problems problems) {
    return problems.none(
        position, "invalid YAML: no-break space (U+00A0)", "replace it with an ordinary space");
  }

  /** Those that were meant as syntax, but have become part of a key or a value. */
  private static Stream<Position> noBreakSpaces(LocatedNode node) {
    return switch (node) {
      case LocatedNode.Scalar scalar ->
          !scalar.quoted() && MISREAD_SYNTAX.matcher(scalar.text()).lookingAt()
              ? Stream.of(scalar.position())
              : Stream.empty();
      case LocatedNode.Sequence list -> list.items().stream().flatMap(LocatedYaml::noBreakSpaces);
      case LocatedNode.Mapping mapping ->
          mapping.entries().stream()
              .flatMap(entry -> Stream.of(entry.key(), entry.value()))
              .flatMap(LocatedYaml::noBreakSpaces);
    };
  }

  /**
   * The no-break space that probably broke the parsing: the parser reports its line or the next.
   */
  private static Optional<Position> noBreakSpace(String file, String text, int line) {
    return NO_BREAK_SPACE
        .matcher(text)
        .results()
        .map(found -> Position.of(file, text, found.end() - 1))
        .filter(place -> place.line() == line || place.line() == line - 1)
        .findFirst();
  }

  /** The start of the file if there is no mark. */
  static Position position(String file, Optional<Mark> mark) {
    return mark.map(at -> new Position(file, at.getLine() + 1, at.getColumn() + 1))
        .orElse(new Position(file, 1, 1));
  }

  private static String oneLine(String text) {
    return text.strip().replaceAll("\\s+", " ");
  }
}
