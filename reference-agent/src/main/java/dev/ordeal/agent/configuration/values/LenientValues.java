package dev.ordeal.agent.configuration.values;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads single values as leniently as Patroni does: booleans as on or off, numbers as text, with or
 * without a unit, lists as text with commas. Values are those of a YAML or JSON parser: texts,
 * numbers, booleans, lists, maps.
 */
public final class LenientValues {
  private static final Pattern QUANTITY =
      Pattern.compile(
          "([-+]?(?:[0-9]+(?:\\.[0-9]*)?|\\.[0-9]+)(?:[eE][-+]?[0-9]{1,3})?)\\s*([a-zA-Z]*)");
  private static final Pattern OCTAL = Pattern.compile("([-+]?)0([0-7]{1,20})");
  private static final Pattern HEXADECIMAL = Pattern.compile("([-+]?)0[xX]([0-9a-fA-F]{1,15})");
  private static final BigDecimal NANOSECONDS_IN_A_MICROSECOND = BigDecimal.valueOf(1_000);

  /** About 292 years; longer times do not fit a count of nanoseconds. */
  private static final BigDecimal LONGEST = BigDecimal.valueOf(Long.MAX_VALUE);

  private LenientValues() {}

  /** {@code on}, {@code true}, {@code yes}, {@code 1} and their opposites, in any letter case. */
  public static Optional<Boolean> truth(Object value) {
    return switch (text(value).strip().toLowerCase(Locale.ROOT)) {
      case "on", "true", "yes", "1" -> Optional.of(true);
      case "off", "false", "no", "0" -> Optional.of(false);
      default -> Optional.empty();
    };
  }

  /**
   * A number, converted where it carries a unit.
   *
   * @param unit the default unit and that of the result; if empty, a value with a unit is not a
   *     number
   */
  public static Optional<BigDecimal> real(Object value, String unit) {
    if (value instanceof Number || value instanceof String) {
      return plainNumber(text(value).strip(), unit);
    }
    return Optional.empty();
  }

  /** As {@link #real}, rounded half away from zero to a whole number that fits a long. */
  public static Optional<Long> whole(Object value, String unit) {
    return real(value, unit)
        .map(number -> number.setScale(0, RoundingMode.HALF_UP))
        .filter(number -> number.abs().compareTo(LONGEST) <= 0)
        .map(BigDecimal::longValue);
  }

  /** A duration; a number without a unit is in seconds, fractions included. */
  public static Optional<Duration> duration(Object value) {
    return real(value, "us")
        .map(number -> isBare(value) ? number.multiply(BigDecimal.valueOf(1_000_000)) : number)
        .map(microseconds -> microseconds.multiply(NANOSECONDS_IN_A_MICROSECOND))
        .filter(nanoseconds -> nanoseconds.abs().compareTo(LONGEST) <= 0)
        .map(nanoseconds -> Duration.ofNanos(nanoseconds.longValue()));
  }

  /** A number of bytes. */
  static Optional<Long> bytes(Object value) {
    return whole(value, "B");
  }

  /** A text; booleans as PostgreSQL prints them, numbers without exponent. */
  public static String text(Object value) {
    return switch (value) {
      case Boolean truth -> truth ? "on" : "off";
      case BigDecimal number -> number.toPlainString();
      case Double number -> BigDecimal.valueOf(number).toPlainString().replaceAll("\\.0$", "");
      default -> String.valueOf(value);
    };
  }

  /** A list of texts: a list, or one text with items separated by commas. */
  public static List<String> texts(Object value) {
    if (value instanceof List<?> list) {
      return list.stream().map(LenientValues::text).toList();
    }
    return Arrays.stream(text(value).split(","))
        .map(String::strip)
        .filter(item -> !item.isEmpty())
        .toList();
  }

  /** Lines: a list, or one text of several lines; commas are kept. */
  static List<String> lines(Object value) {
    if (value instanceof List<?> list) {
      return list.stream().map(LenientValues::text).toList();
    }
    return text(value).lines().filter(line -> !line.isBlank()).toList();
  }

  /** A map with texts as values; keys are case-insensitive, as PostgreSQL's names are. */
  static SortedMap<String, String> textsByName(Object value) {
    SortedMap<String, String> texts = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    if (value instanceof Map<?, ?> map) {
      map.forEach((name, each) -> {
        if (each != null) {
          texts.put(String.valueOf(name), text(each));
        }
      });
    }
    return texts;
  }

  /** A map without null values at any level; empty if it is not a map. */
  public static Map<String, Object> mapOf(Object value) {
    Map<String, Object> copy = new java.util.LinkedHashMap<>();
    if (value instanceof Map<?, ?> map) {
      map.forEach((key, each) -> {
        if (key != null && each != null) {
          copy.put(String.valueOf(key), withoutNulls(each));
        }
      });
    }
    return copy;
  }

  private static Object withoutNulls(Object value) {
    return switch (value) {
      case Map<?, ?> map -> mapOf(map);
      case List<?> list -> {
        List<Object> copy = new ArrayList<>();
        for (Object item : list) {
          if (item != null) {
            copy.add(withoutNulls(item));
          }
        }
        yield copy;
      }
      default -> value;
    };
  }

  private static Optional<BigDecimal> plainNumber(String text, String unit) {
    Matcher octal = OCTAL.matcher(text);
    if (octal.matches()) {
      return Optional.of(new BigDecimal(Long.parseLong(octal.group(1) + octal.group(2), 8)));
    }
    Matcher hexadecimal = HEXADECIMAL.matcher(text);
    if (hexadecimal.matches()) {
      return Optional.of(
          new BigDecimal(Long.parseLong(hexadecimal.group(1) + hexadecimal.group(2), 16)));
    }
    Matcher parts = QUANTITY.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    BigDecimal number = new BigDecimal(parts.group(1));
    if (parts.group(2).isEmpty()) {
      return Optional.of(number);
    }
    Optional<Units.Unit> from = Units.of(parts.group(2));
    Optional<Units.Unit> to = Units.of(unit);
    if (from.isEmpty() || to.isEmpty() || from.get().kind() != to.get().kind()) {
      return Optional.empty();
    }
    return Optional.of(
        number.multiply(from.get().size()).divide(to.get().size(), MathContext.DECIMAL64));
  }

  private static boolean isBare(Object value) {
    String text = text(value).strip();
    return !text.isEmpty() && !Character.isLetter(text.charAt(text.length() - 1));
  }
}
