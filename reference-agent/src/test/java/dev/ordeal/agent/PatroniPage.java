package dev.ordeal.agent;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The table of {@code docs/agent/patroni.md}: Patroni's features, and how the reference agent
 * supports them.
 */
public final class PatroniPage {
  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| (\\w+) \\| (?:`([^`]*)`)? ?\\| (`.*`) \\| (.+) \\|$");
  private static final Pattern NAME = Pattern.compile("`([^`]+)`");

  private PatroniPage() {}

  /**
   * The full names of one kind, such as {@code restapi.listen}.
   *
   * @param answer the first word of their description: same, otherwise or no
   */
  public static List<String> names(String kind, String answer) {
    return ROW.matcher(text())
        .results()
        .filter(row -> row.group(1).equals(kind) && row.group(4).startsWith(answer))
        .flatMap(row -> NAME.matcher(row.group(3)).results().map(name -> whole(row, name)))
        .toList();
  }

  /** What the agent does with the feature of this full name. */
  public static Optional<String> answer(String kind, String name) {
    return ROW.matcher(text())
        .results()
        .filter(row -> row.group(1).equals(kind))
        .filter(row ->
            NAME.matcher(row.group(3)).results().anyMatch(each -> whole(row, each).equals(name)))
        .map(row -> row.group(4))
        .findFirst();
  }

  private static String whole(MatchResult row, MatchResult name) {
    return (row.group(2) == null ? "" : row.group(2)) + name.group(1);
  }

  private static String text() {
    try {
      return Files.readString(Path.of("../docs/agent/patroni.md"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
