package dev.ordeal.checks;

import java.util.Locale;

/**
 * A number that a check found. {@code unit} is {@code s}, {@code ms}, {@code 1}, {@code %} or
 * {@code B}.
 *
 * @param value NaN if it is unknown because of missing samples
 */
public record Figure(String name, double value, String unit) {
  /** The time from the first lost write to the next fault, as named in stored files and metrics. */
  static final String LOSS_BEFORE_FAULT = "loss reaches back";

  /** The name for pages and terminals; {@link #name} is the one in files, which never changes. */
  public String label() {
    return name.equals(LOSS_BEFORE_FAULT) ? "first lost write to fault" : name;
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
