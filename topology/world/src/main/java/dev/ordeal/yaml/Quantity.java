package dev.ordeal.yaml;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses and formats numbers with units; the unit is required. Durations and sizes are capped at
 * {@link #LONGEST} and {@link #LARGEST}, so that arithmetic never overflows; each use has a lower
 * limit of its own.
 */
public final class Quantity {
  private static final String NUMBER = "[0-9]*\\.?[0-9]+";
  private static final String TIME =
      NUMBER + " ?(ms|s|secs?|seconds?|m|mins?|minutes?|h|hours?|d|days?)";
  private static final String PER_TIME = "( ?/ ?| per )(s|sec|second|m|min|minute|h|hour)";

  /** A duration as a regular expression, for schemas. */
  public static final String DURATION = "[-+]?(" + TIME + " ?)+";

  /** A rate as a regular expression, for schemas. */
  public static final String RATE = NUMBER + PER_TIME;

  /** A size as a regular expression, for schemas. */
  public static final String SIZE = NUMBER + " ?(B|[KMGT]i?B?|kB?|[kmgt]b)";

  /** Bytes a second as a regular expression, for schemas. */
  public static final String BANDWIDTH = SIZE + " ?/ ?s(ec|econd)?";

  /** A share as a regular expression, for schemas. */
  public static final String PERCENT = NUMBER + " ?%";

  /** The longest duration: a hundred years. */
  public static final Duration LONGEST = Duration.ofDays(36_500);

  /** The largest size: an exabyte. */
  public static final long LARGEST = 1L << 60;

  private static final Pattern ONE_TIME = Pattern.compile("(" + NUMBER + ") ?([a-z]+)");
  private static final Pattern NUMBER_AND_UNIT = Pattern.compile("(" + NUMBER + ")(.*)");
  private static final int MOST_CHARACTERS = 60;

  private Quantity() {}

  /**
   * {@code 250ms}, {@code 5 s}, {@code 1.5m}, {@code 1h30m}, {@code 2 days}, also negative; to the
   * nanosecond, at most {@link #LONGEST}.
   */
  public static Optional<Duration> duration(String written) {
    String text = normalized(written);
    if (!text.matches(DURATION)) {
      return Optional.empty();
    }
    BigDecimal seconds = BigDecimal.ZERO;
    BigDecimal unitBefore = BigDecimal.valueOf(Long.MAX_VALUE);
    Matcher times = ONE_TIME.matcher(text);
    while (times.find()) {
      BigDecimal unit = seconds(times.group(2));
      if (unit.compareTo(unitBefore) >= 0) {
        return Optional.empty();
      }
      unitBefore = unit;
      seconds = seconds.add(new BigDecimal(times.group(1)).multiply(unit));
    }
    long nanos =
        seconds
            .min(BigDecimal.valueOf(LONGEST.toSeconds()))
            .movePointRight(9)
            .setScale(0, RoundingMode.DOWN)
            .longValueExact();
    return Optional.of(Duration.ofNanos(text.startsWith("-") ? -nanos : nanos));
  }

  /** {@code 200/s}, {@code 30 / min}, {@code 5 per second}: occurrences per second. */
  public static Optional<Double> rate(String written) {
    return number(written, RATE)
        .map(parts -> {
          String unit = parts.group(2).replaceFirst("^( ?/ ?| per )", "");
          return new BigDecimal(parts.group(1)).doubleValue() / seconds(unit).doubleValue();
        });
  }

  /**
   * {@code 64KB}, {@code 1.5 MB}, {@code 512M}: whole bytes, in units of 1024 as in PostgreSQL; at
   * most {@link #LARGEST}.
   */
  public static Optional<Long> size(String written) {
    return number(written, SIZE)
        .map(parts ->
            new BigDecimal(parts.group(1))
                .multiply(BigDecimal.valueOf(bytes(parts.group(2).strip())))
                .min(BigDecimal.valueOf(LARGEST))
                .stripTrailingZeros())
        .filter(bytes -> bytes.scale() <= 0)
        .map(BigDecimal::longValueExact);
  }

  /** {@code 64KB/s}: bytes per second. */
  public static Optional<Long> bandwidth(String written) {
    String text = normalized(written);
    return text.matches(BANDWIDTH)
        ? size(text.substring(0, text.indexOf('/')).strip())
        : Optional.empty();
  }

  /** {@code 99.9%}: a fraction of one. */
  public static Optional<Double> percent(String written) {
    return number(written, PERCENT)
        .map(parts -> new BigDecimal(parts.group(1)).movePointLeft(2).doubleValue());
  }

  /** A duration as it is written in files, in the largest unit that gives a whole number. */
  public static String text(Duration time) {
    Map<String, Duration> units = new LinkedHashMap<>();
    units.put("d", Duration.ofDays(1));
    units.put("h", Duration.ofHours(1));
    units.put("m", Duration.ofMinutes(1));
    units.put("s", Duration.ofSeconds(1));
    return units.entrySet().stream()
        .filter(unit -> time.toNanos() % unit.getValue().toNanos() == 0)
        .findFirst()
        .map(unit -> time.dividedBy(unit.getValue()) + unit.getKey())
        .orElseGet(() ->
            BigDecimal.valueOf(time.toNanos(), 6).stripTrailingZeros().toPlainString() + "ms");
  }

  private static Optional<Matcher> number(String written, String form) {
    String text = normalized(written);
    Matcher parts = NUMBER_AND_UNIT.matcher(text);
    return text.matches(form) && parts.matches() ? Optional.of(parts) : Optional.empty();
  }

  /** Replaces the typographic spaces and minus signs that copied text may contain. */
  private static String normalized(String text) {
    return text.length() > MOST_CHARACTERS
        ? ""
        : text.replaceAll("[\\u00A0\\u2009\\u202F]", " ").replace('\u2212', '-').strip();
  }

  private static BigDecimal seconds(String unit) {
    if (unit.equals("ms")) {
      return new BigDecimal("0.001");
    }
    return BigDecimal.valueOf(
        switch (unit.charAt(0)) {
          case 'm' -> 60;
          case 'h' -> 3600;
          case 'd' -> 86_400;
          default -> 1;
        });
  }

  private static long bytes(String unit) {
    return switch (unit.toUpperCase(Locale.ROOT).charAt(0)) {
      case 'K' -> 1L << 10;
      case 'M' -> 1L << 20;
      case 'G' -> 1L << 30;
      case 'T' -> 1L << 40;
      default -> 1;
    };
  }
}
