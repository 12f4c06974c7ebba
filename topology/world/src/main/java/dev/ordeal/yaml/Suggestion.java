package dev.ordeal.yaml;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Guesses which known word a misspelt word stands for. */
public final class Suggestion {
  private static final int SHORTEST_ABBREVIATION = 4;

  private Suggestion() {}

  /**
   * The known word that differs from {@code word} by the fewest edits (insertion, deletion, change,
   * exchange of neighbours), if it is near enough: at most one edit for every three letters, and at
   * least one. Failing that, the only one that it abbreviates. Case and the separators within a
   * word are ignored.
   */
  public static Optional<String> nearest(String word, Collection<String> known) {
    int limit = Math.max(1, word.length() / 3);
    String normalized = normalized(word);
    return known.stream()
        .filter(candidate -> distance(normalized, normalized(candidate)) <= limit)
        .min(Comparator.comparingInt(candidate -> distance(normalized, normalized(candidate))))
        .or(() -> abbreviated(normalized, known));
  }

  /** Each part may be cut short, as in {@code sync-standby}. */
  private static Optional<String> abbreviated(String word, Collection<String> known) {
    String pattern =
        Stream.of(word.split("-"))
            .map(part -> Pattern.quote(part) + "[^-]*")
            .collect(Collectors.joining("-"));
    List<String> matches =
        known.stream()
            .filter(candidate -> normalized(candidate).matches(pattern))
            .distinct()
            .toList();
    return word.length() >= SHORTEST_ABBREVIATION && matches.size() == 1
        ? Optional.of(matches.getFirst())
        : Optional.empty();
  }

  private static String normalized(String word) {
    return word.toLowerCase(Locale.ROOT).replaceAll("[-_ ]+", "-");
  }

  /** {@code did you mean `x`?}, or all known words if none is similar. */
  public static String hint(String word, Collection<String> known) {
    return nearest(word, known)
        .map(candidate -> "did you mean `" + candidate + "`?")
        .orElseGet(() -> "use one of " + String.join(", ", known));
  }

  /** The edit distance with exchanges of neighbours (optimal string alignment). */
  static int distance(String left, String right) {
    int[][] cost = new int[left.length() + 1][right.length() + 1];
    for (int i = 0; i <= left.length(); i++) {
      for (int j = 0; j <= right.length(); j++) {
        if (i == 0 || j == 0) {
          cost[i][j] = i + j;
          continue;
        }
        int change = left.charAt(i - 1) == right.charAt(j - 1) ? 0 : 1;
        cost[i][j] =
            Math.min(cost[i - 1][j - 1] + change, Math.min(cost[i - 1][j] + 1, cost[i][j - 1] + 1));
        if (i > 1
            && j > 1
            && left.charAt(i - 1) == right.charAt(j - 2)
            && left.charAt(i - 2) == right.charAt(j - 1)) {
          cost[i][j] = Math.min(cost[i][j], cost[i - 2][j - 2] + 1);
        }
      }
    }
    return cost[left.length()][right.length()];
  }
}
