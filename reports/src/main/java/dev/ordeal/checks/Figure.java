package dev.ordeal.checks;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Locale;
import java.util.Optional;
import java.util.function.DoubleFunction;

/**
 * A named value that a check measured, such as the length of an outage. {@code unit} is {@code s},
 * {@code ms}, {@code 1}, {@code %} or {@code B}.
 *
 * @param value NaN if it was not observed
 * @param certainty in files only for a lower bound, since the value tells the others apart
 */
public record Figure(String name, double value, String unit, @JsonIgnore Certainty certainty) {
  /** How much the evidence says about a value. */
  public enum Certainty {
    EXACT,
    /** The true value may be greater. It can break an upper limit, but never hold one. */
    AT_LEAST,
    NOT_OBSERVED
  }

  /** A lower bound of zero says nothing, so it is not observed either. */
  public Figure {
    if (Double.isNaN(value)
        || certainty == Certainty.NOT_OBSERVED
        || (certainty == Certainty.AT_LEAST && value == 0)) {
      value = Double.NaN;
      certainty = Certainty.NOT_OBSERVED;
    }
  }

  /** An exact figure, unless the value is NaN. */
  public Figure(String name, double value, String unit) {
    this(name, value, unit, Certainty.EXACT);
  }

  @JsonCreator
  static Figure read(
      @JsonProperty("name") String name,
      @JsonProperty("value") double value,
      @JsonProperty("unit") String unit,
      @JsonProperty("at_least") Optional<Boolean> atLeast) {
    return new Figure(
        name, value, unit, atLeast.orElse(false) ? Certainty.AT_LEAST : Certainty.EXACT);
  }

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

  /** The same value as a lower bound. */
  public Figure asLowerBound() {
    return new Figure(name, value, unit, Certainty.AT_LEAST);
  }

  /** Whether the value is known, exactly or as a lower bound. */
  public boolean hasValue() {
    return certainty != Certainty.NOT_OBSERVED;
  }

  /** Whether the true value may be greater. */
  @JsonProperty("at_least")
  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  public boolean isLowerBound() {
    return certainty == Certainty.AT_LEAST;
  }

  /** {@code 3.402 s}, {@code at least 17.3 s} or {@code unknown}; counts have no unit. */
  public String text() {
    return text(number ->
        String.format(Locale.ROOT, "%.3f", number).replaceFirst("\\.?0+$", "")
            + (unit.equals("1") ? "" : " " + unit));
  }

  /** The same with another notation of the value and its unit. */
  public String text(DoubleFunction<String> notation) {
    return hasValue() ? (isLowerBound() ? "at least " : "") + notation.apply(value) : "unknown";
  }
}
