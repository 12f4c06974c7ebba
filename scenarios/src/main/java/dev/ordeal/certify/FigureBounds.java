package dev.ordeal.certify;

import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Quantity;
import java.util.Optional;
import java.util.stream.Stream;

/** The values that the terms of a promise allow, in the unit of its figure; infinite if open. */
record FigureBounds(double least, double most) {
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
    return LocatedYaml.read("terms", terms, new Problems()).stream()
        .flatMap(root ->
            root instanceof LocatedNode.Mapping all ? all.entries().stream() : Stream.empty())
        .filter(term -> term.key().text().matches(keys))
        .findFirst()
        .flatMap(term ->
            term.value() instanceof LocatedNode.Scalar bound
                ? number(bound.text().strip(), unit)
                : Optional.empty());
  }

  private static Optional<Double> number(String text, String unit) {
    return switch (unit) {
      case "s" -> Quantity.duration(text).map(time -> time.toNanos() / 1e9);
      case "ms" -> Quantity.duration(text).map(time -> time.toNanos() / 1e6);
      case "%" -> Quantity.percent(text).map(share -> share * 100);
      default -> text.matches("\\d{1,15}") ? Optional.of(Double.valueOf(text)) : Optional.empty();
    };
  }
}
