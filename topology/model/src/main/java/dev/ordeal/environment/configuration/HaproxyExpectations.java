package dev.ordeal.environment.configuration;

import dev.ordeal.environment.configuration.HaproxyFile.Line;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/** Applies the {@code expect} rules of a health check to the answers that agents give. */
final class HaproxyExpectations {
  /** They precede the match, each with one value. */
  private static final Set<String> OPTIONS =
      Set.of(
          "min-recv",
          "comment",
          "ok-status",
          "error-status",
          "tout-status",
          "on-success",
          "on-error",
          "status-code");

  private static final List<Integer> STATUSES = List.of(200, 503);
  private static final Pattern RANGES =
      Pattern.compile("\\d{1,5}(-\\d{1,5})?(,\\d{1,5}(-\\d{1,5})?){0,99}");

  private HaproxyExpectations() {}

  /** Those of 200 and 503 that satisfy all rules; empty if a rule tests more than the status. */
  static Optional<List<Integer>> passing(List<Line> rules) {
    List<Integer> passing = new ArrayList<>(STATUSES);
    for (Line rule : rules) {
      Optional<List<Integer>> satisfying = satisfying(rule);
      if (satisfying.isEmpty()) {
        return Optional.empty();
      }
      passing.retainAll(satisfying.get());
    }
    return Optional.of(passing);
  }

  private static Optional<List<Integer>> satisfying(Line rule) {
    int index = 2;
    while (OPTIONS.contains(rule.text(index))) {
      index += 2;
    }
    boolean inverse = rule.text(index).startsWith("!");
    index += rule.text(index).equals("!") ? 1 : 0;
    return matching(rule.text(0) + " " + rule.text(index).replace("!", ""), rule.text(index + 1))
        .map(found -> STATUSES.stream().filter(each -> found.contains(each) != inverse).toList());
  }

  private static Optional<List<Integer>> matching(String match, String pattern) {
    try {
      return switch (match) {
        case "http-check status" ->
            Optional.of(pattern)
                .filter(RANGES.asMatchPredicate())
                .map(ranges -> STATUSES.stream().filter(each -> isIn(ranges, each)).toList());
        case "http-check rstatus" -> {
          Pattern status = Pattern.compile(pattern);
          yield Optional.of(
              STATUSES.stream().filter(each -> status.matcher(each.toString()).find()).toList());
        }
        case "tcp-check string" -> inStatusLine(Pattern.compile(pattern, Pattern.LITERAL));
        case "tcp-check rstring" -> inStatusLine(Pattern.compile(pattern));
        default -> Optional.empty();
      };
    } catch (PatternSyntaxException onlyValidForHaproxy) {
      return Optional.empty();
    }
  }

  private static boolean isIn(String ranges, int status) {
    return Stream.of(ranges.split(",", -1))
        .map(range -> range.split("-", -1))
        .anyMatch(ends ->
            Integer.parseInt(ends[0]) <= status
                && status <= Integer.parseInt(ends[ends.length - 1]));
  }

  /** Whether a rule tells Patroni, which answers with HTTP/1.0, from the reference agent. */
  static boolean dependsOnVersion(Line rule) {
    return rule.is("tcp-check", "expect")
        && rule.words().stream().anyMatch(word -> word.text().matches(".*/1\\\\?\\.[01].*"));
  }

  /** What no status line contains may still be in the body. */
  private static Optional<List<Integer>> inStatusLine(Pattern pattern) {
    List<Integer> found = inStatusLine(pattern, "HTTP/1.0");
    return Optional.of(found)
        .filter(_ -> !found.isEmpty() && found.equals(inStatusLine(pattern, "HTTP/1.1")));
  }

  private static List<Integer> inStatusLine(Pattern pattern, String version) {
    return STATUSES.stream()
        .filter(status ->
            pattern
                .matcher(version + (status == 200 ? " 200 OK" : " 503 Service Unavailable"))
                .find())
        .toList();
  }
}
