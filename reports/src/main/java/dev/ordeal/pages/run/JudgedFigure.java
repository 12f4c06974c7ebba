package dev.ordeal.pages.run;

import dev.ordeal.checks.LongestPause;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.pages.Html;
import dev.ordeal.promises.Promises;
import dev.ordeal.safety.RunSafety;
import dev.ordeal.world.DurationText;

/**
 * Renders a measured figure beside its promised bound as HTML, above all that of the worst broken
 * promise.
 */
final class JudgedFigure {
  private JudgedFigure() {}

  /** Blank if no promise was broken, or none but that on the outage, which has its own figure. */
  static String html(Explanation why, RunSafety safety) {
    return why.cause()
        .filter(cause -> cause.outcome() == Outcome.FAIL && !cause.promise().equals("writes-out"))
        .map(cause -> cause.promise().equals("leaders-at-once") ? writers(safety) : figure(cause))
        .filter(text -> !text.isEmpty())
        .map("<p class=\"figure\">%s</p>\n"::formatted)
        .orElse("");
  }

  /** The figure of any verdict beside its bound. */
  static String html(Verdict verdict) {
    return "<p class=\"figure\">%s</p>\n".formatted(figure(verdict));
  }

  /** Blank if the promise was broken in another way, such as by two nodes on one timeline. */
  private static String writers(RunSafety safety) {
    long length = Math.round(safety.splitSeconds() * 1e9);
    return length == 0
        ? ""
        : Html.element("b", DurationText.of(length))
            + " with two nodes accepting writes at once, which the promise forbids";
  }

  /** The median may break {@code longest-pause} although the longest pause is within its bound. */
  private static String median(Verdict cause) {
    return cause.figures().stream()
        .filter(figure -> figure.name().equals(LongestPause.MEDIAN) && figure.hasValue())
        .map(figure -> "median " + Html.element("b", figure.text()) + "; ")
        .findFirst()
        .orElse("");
  }

  private static String figure(Verdict cause) {
    return Promises.comparedFigure(cause)
        .map(figure ->
            "%s: %s, %s%s%s promised"
                .formatted(
                    Html.text(figure.label()),
                    Html.element("b", figure.text()),
                    median(cause),
                    cause.promise().equals(Explanation.SERVICE) ? "recovery " : "",
                    Html.text(cause.bound())))
        .orElse("");
  }
}
