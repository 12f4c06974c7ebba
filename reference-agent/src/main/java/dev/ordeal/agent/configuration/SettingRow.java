package dev.ordeal.agent.configuration;

import dev.ordeal.agent.configuration.values.LenientValues;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;

/**
 * A row of {@code pg_settings}.
 *
 * @param setting the current value, in {@code unit}
 * @param unit {@code kB}, {@code 8kB}, {@code ms} and the like
 * @param type {@code bool}, {@code integer}, {@code real}, {@code enum} or {@code string}
 * @param pendingRestart whether the files contain a value that needs a restart
 */
public record SettingRow(
    String name, String setting, Optional<String> unit, String type, boolean pendingRestart) {

  /** The query for these columns, in their order. */
  public static final String QUERY =
      "SELECT name, setting, unit, vartype, pending_restart FROM pg_settings";

  /** Reads the current row of {@link #QUERY}. */
  public static SettingRow read(ResultSet row) throws SQLException {
    return new SettingRow(
        row.getString(1),
        Objects.requireNonNullElse(row.getString(2), ""),
        Optional.ofNullable(row.getString(3)),
        row.getString(4),
        row.getBoolean(5));
  }

  /** Whether the current value equals {@code wanted}, however the two are written. */
  public boolean isAlready(String wanted) {
    return switch (type) {
      case "bool" -> isSameTruth(wanted);
      case "integer" ->
          LenientValues.whole(setting, "").isPresent()
              && LenientValues.whole(setting, "").equals(LenientValues.whole(wanted, unitOrNone()));
      case "real" ->
          LenientValues.real(setting, "")
              .flatMap(now ->
                  LenientValues.real(wanted, unitOrNone()).map(then -> now.compareTo(then) == 0))
              .orElse(false);
      case "enum" -> setting.equalsIgnoreCase(wanted.strip()) || isSameTruth(wanted);
      default -> setting.equals(wanted);
    };
  }

  /** The current value in a readable unit: {@code 128MB}. */
  public String shown() {
    return shown(setting);
  }

  /** Another value of this parameter, in a readable unit. */
  public String shown(String value) {
    return switch (type) {
      case "bool" -> LenientValues.truth(value).map(LenientValues::text).orElse(value);
      case "integer" ->
          LenientValues.whole(value, unitOrNone())
              .map(number -> HumanUnits.of(java.math.BigDecimal.valueOf(number), unitOrNone()))
              .orElse(value);
      case "real" ->
          LenientValues.real(value, unitOrNone())
              .map(number -> HumanUnits.of(number, unitOrNone()))
              .orElse(value);
      default -> value;
    };
  }

  /** Enumerations such as {@code synchronous_commit} include booleans. */
  private boolean isSameTruth(String wanted) {
    return LenientValues.truth(setting).isPresent()
        && LenientValues.truth(setting).equals(LenientValues.truth(wanted));
  }

  private String unitOrNone() {
    return unit.orElse("");
  }
}
