package dev.ordeal.yaml;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.text.similarity.DamerauLevenshteinDistance;

/** Guesses which known word a misspelt word stands for. */
public final class Suggestion {
  private static final int SHORTEST_ABBREVIATION = 4;

  private Suggestion() {}

  /**
   * The known word that differs from {@code word} by the fewest edits (insertion, deletion, change,
   * exchange of neighbours), if it is near enough: at most one edit for every three letters, and at
   * least one. Failing that, the only one that it abbreviates, or one with the same parts in
   * another order. Case and the separators within a word are ignored.
   */
  public static Optional<String> nearest(String word, Collection<String> known) {
    int limit = Math.max(1, word.length() / 3);
    String normalized = normalized(word);
    return known.stream()
        .filter(candidate -> distance(normalized, normalized(candidate)) <= limit)
        .min(Comparator.comparingInt(candidate -> distance(normalized, normalized(candidate))))
        .or(() -> abbreviated(normalized, known))
        .or(() -> known.stream().filter(each -> parts(each).equals(parts(word))).findFirst());
  }

  private static List<String> parts(String word) {
    return Stream.of(normalized(word).split("-")).sorted().toList();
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

  /** The number of edits between two words. */
  public static int distance(String left, String right) {
    return new DamerauLevenshteinDistance().apply(left, right);
  }
}
