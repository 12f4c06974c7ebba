package dev.ordeal.checks;

import java.util.Locale;

/**
 * A number that a check found. {@code unit} is {@code s}, {@code ms}, {@code 1}, {@code %} or
 * {@code B}.
 *
 * @param value NaN if it is unknown because of missing samples
 */
public record Figure(String name, double value, String unit) {
  /** The name for pages and terminals; {@link #name} is the one in files, which never changes. */
  public String label() {
    return switch (name) {
      case "loss reaches back" -> "first lost write to fault";
      case "writes that failed and are there" -> "failed writes present";
      case "service degraded" -> "fault to restored service";
      case "slowest closing" -> "longest time to close a session";
      case "reads that went back" -> "reads of older data";
      default -> name;
    };
  }

  /** A figure without a value, because of missing samples. */
  public static Figure unknown(String name, String unit) {
    return new Figure(name, Double.NaN, unit);
  }

  /** Whether the value is known. */
  public boolean hasValue() {
    return !Double.isNaN(value);
  }

  /** {@code 3.402 s}; counts without a unit, at most three decimals; {@code unknown}. */
  public String text() {
    if (!hasValue()) {
      return "unknown";
    }
    String number = String.format(Locale.ROOT, "%.3f", value).replaceFirst("\\.?0+$", "");
    return unit.equals("1") ? number : number + " " + unit;
  }
}
