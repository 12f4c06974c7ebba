package dev.ordeal.agent.configuration;

import dev.ordeal.agent.configuration.values.LenientValues;
import dev.ordeal.agent.configuration.values.Units;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;

/**
 * The values that a server accepts for a parameter.
 *
 * @param unit the default unit of a number, and that of the limits; empty where the parameter has
 *     none
 * @param least the least number; absent if unknown
 * @param most the greatest number; absent if unknown
 * @param enumValues the values of an enumeration; empty if unknown
 */
record ParameterRule(
    Kind kind,
    String unit,
    Optional<BigDecimal> least,
    Optional<BigDecimal> most,
    List<String> enumValues) {

  /** As {@code postgres --describe-config} calls them. */
  enum Kind {
    BOOLEAN,
    INTEGER,
    REAL,
    ENUM,
    STRING
  }

  /** A rule without limits. */
  static ParameterRule of(Kind kind, String unit, List<String> enumValues) {
    return new ParameterRule(kind, unit, Optional.empty(), Optional.empty(), enumValues);
  }

  /**
   * The value as the server accepts it; empty if it would be rejected. A number beyond a limit
   * becomes the limit, as in Patroni.
   */
  Optional<String> accepted(String value) {
    return switch (kind) {
      // PostgreSQL also accepts `t` and `n`, Patroni does not.
      case BOOLEAN -> Optional.of(value).filter(each -> LenientValues.truth(each).isPresent());
      case INTEGER ->
          number(value)
              .map(number -> within(number.setScale(0, RoundingMode.HALF_UP), value))
              .or(() -> Optional.of(value).filter(this::isOfUnknownUnit));
      case REAL ->
          number(value)
              .map(number -> within(number, value))
              .or(() -> Optional.of(value).filter(this::isOfUnknownUnit));
      case ENUM -> Optional.of(value).filter(this::isEnumValue);
      case STRING -> Optional.of(value);
    };
  }

  /** A description of the accepted values. */
  String expected() {
    return switch (kind) {
      case BOOLEAN -> "on or off";
      case INTEGER, REAL ->
          Units.of(unit)
              .map(each ->
                  each.kind() == Units.Kind.MEMORY
                      ? "a size, such as 64MB"
                      : "a duration, such as 500ms or 30s")
              .orElse("a number");
      case ENUM -> "one of " + String.join(", ", enumValues);
      case STRING -> "a string";
    };
  }

  private Optional<BigDecimal> number(String value) {
    return LenientValues.real(value, unit);
  }

  /** Whether it is a quantity whose unit only the server can check. */
  private boolean isOfUnknownUnit(String value) {
    return unit.isEmpty()
        && (LenientValues.real(value, "B").isPresent()
            || LenientValues.real(value, "ms").isPresent());
  }

  private String within(BigDecimal number, String value) {
    if (least.filter(limit -> number.compareTo(limit) < 0).isPresent()) {
      return least.get().toPlainString();
    }
    return most.filter(limit -> number.compareTo(limit) > 0)
        .map(BigDecimal::toPlainString)
        .orElse(value);
  }

  /** Enumerations with the value {@code on} accept the other booleans as well. */
  private boolean isEnumValue(String value) {
    return enumValues.isEmpty()
        || enumValues.stream().anyMatch(value::equalsIgnoreCase)
        || (enumValues.contains("on") && LenientValues.truth(value).isPresent());
  }
}
