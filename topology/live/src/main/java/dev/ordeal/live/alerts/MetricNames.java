package dev.ordeal.live.alerts;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds the metrics of an expression, in the form in which Prometheus prints it. */
final class MetricNames {
  /** Strings, selectors, ranges and lists of labels. */
  private static final Pattern NO_METRICS =
      Pattern.compile(
          "\"(?:\\\\.|[^\"\\\\])*+\"|\\b(?:by|without|on|ignoring|group_left|group_right)"
              + " ?\\([^)]*\\)");

  private static final Pattern BRACKETS = Pattern.compile("\\{[^}]*}|\\[[^]]*]");

  /** A parenthesis follows the name of a function. */
  private static final Pattern NAME = Pattern.compile("(?<![\\w:.])[a-zA-Z_:][\\w:]*+(?! *\\()");

  private static final List<String> KEYWORDS =
      List.of("and", "or", "unless", "bool", "offset", "atan2", "Inf", "NaN");

  private MetricNames() {}

  static List<String> in(String expression) {
    return NAME.matcher(
            BRACKETS.matcher(NO_METRICS.matcher(expression).replaceAll(" ")).replaceAll(" "))
        .results()
        .map(MatchResult::group)
        .filter(name -> !KEYWORDS.contains(name))
        .distinct()
        .toList();
  }
}
