package dev.ordeal.certify;

import dev.ordeal.yaml.Quantity;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The values that the terms of a promise allow, in the unit of its figure; infinite if open. */
record FigureBounds(double least, double most) {
  /** Text such as a query, which may have the words of a bound. A quoted bound has no colon. */
  private static final Pattern QUOTED = Pattern.compile("\"(?:\\\\.|[^\"\\\\])*+\"");

  static FigureBounds of(String terms, String unit) {
    return new FigureBounds(
        number("at-least|exactly", terms, unit).orElse(Double.NEGATIVE_INFINITY),
        number("at-most|within|exactly", terms, unit).orElse(Double.POSITIVE_INFINITY));
  }

  /** The bound that is written first, as a number in {@code unit}. */
  static Optional<Double> first(String terms, String unit) {
    return number("at-most|within|exactly|at-least", terms, unit);
  }

  private static Optional<Double> number(String keys, String terms, String unit) {
    Matcher bound =
        Pattern.compile("(?:" + keys + "): ([^,}]+)")
            .matcher(
                QUOTED
                    .matcher(terms)
                    .replaceAll(text ->
                        text.group().contains(":")
                            ? ""
                            : Matcher.quoteReplacement(text.group().replace("\"", ""))));
    if (!bound.find()) {
      return Optional.empty();
    }
    String text = bound.group(1).strip();
    return switch (unit) {
      case "s" -> Quantity.duration(text).map(time -> time.toNanos() / 1e9);
      case "ms" -> Quantity.duration(text).map(time -> time.toNanos() / 1e6);
      case "%" -> Quantity.percent(text).map(share -> share * 100);
      default -> text.matches("\\d{1,15}") ? Optional.of(Double.valueOf(text)) : Optional.empty();
    };
  }
}
