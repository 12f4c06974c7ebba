package dev.ordeal.yaml;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;

/** Shapes of scalar values. */
public final class Scalars {
  /** A string that is not blank. */
  public static final Shape<String> TEXT =
      scalar(
          "a string",
          text(".*\\S.*|[\\s\\S]*\\S[\\s\\S]*"),
          "write at least one character",
          text -> text.isBlank() ? Optional.empty() : Optional.of(text.strip()));

  private static final Duration LONGEST = Duration.ofDays(365);
  private static final long LARGEST = 1L << 50;

  /** A duration longer than zero. */
  public static final Shape<Duration> DURATION =
      duration()
          .that(
              time -> time.isPositive(),
              "a duration must be greater than zero",
              "use a value such as 5s or 250ms")
          .that(
              time -> time.compareTo(LONGEST) <= 0,
              "a duration must not exceed " + Quantity.text(LONGEST),
              "");

  /** A duration of either sign, but not zero. */
  public static final Shape<Duration> OFFSET =
      duration()
          .that(
              time -> !time.isZero(),
              "an offset must not be zero",
              "use a value such as 10m or -2h")
          .that(
              time -> time.abs().compareTo(LONGEST.multipliedBy(10)) <= 0,
              "an offset must not exceed " + Quantity.text(LONGEST.multipliedBy(10)),
              "");

  public static final Shape<Double> RATE =
      quantity(
          "a rate",
          Quantity.RATE,
          "a number per second, minute or hour, such as 200/s",
          Quantity::rate);

  public static final Shape<Long> SIZE =
      quantity(
              "a size",
              Quantity.SIZE,
              "a number with its unit (B, KB, MB, GB, TB), such as 64KB or 1MB",
              Quantity::size)
          .that(bytes -> bytes <= LARGEST, "a size must not exceed 1024TB", "");

  /** A share as a fraction between 0 and 1. */
  public static final Shape<Double> PERCENT =
      quantity(
              "a percentage", Quantity.PERCENT, "a number with %, such as 99.5%", Quantity::percent)
          .that(share -> share <= 1, "a percentage must not exceed 100%", "");

  /** Bytes per second. */
  public static final Shape<Long> BANDWIDTH =
      quantity(
              "a bandwidth",
              Quantity.BANDWIDTH,
              "bytes per second with their unit (B, KB, MB, GB), such as 64KB/s",
              Quantity::bandwidth)
          .that(
              bytes -> bytes > 0,
              "a bandwidth must be greater than zero",
              "to stop all traffic, use `cut` with `by: stall`")
          .that(bytes -> bytes <= LARGEST, "a bandwidth must not exceed 1024TB/s", "");

  /** A boolean. YAML 1.2 knows only true and false; on and off are accepted too, in any case. */
  public static final Shape<Boolean> SWITCH =
      scalar(
          "`on` or `off`",
          Shape.schema("enum", List.of(true, false, "on", "off")),
          "",
          text ->
              switch (text.toLowerCase(Locale.ROOT)) {
                case "on", "true" -> Optional.of(true);
                case "off", "false" -> Optional.of(false);
                default -> Optional.empty();
              });

  private Scalars() {}

  /**
   * A duration in whole milliseconds from {@code least} to {@code most}.
   *
   * @param component the component that has this limit, for problems
   */
  public static Shape<Duration> milliseconds(String component, Duration least, Duration most) {
    return DURATION.that(
        time ->
            time.compareTo(least) >= 0
                && time.compareTo(most) <= 0
                && time.toNanos() % 1_000_000 == 0,
        component
            + " accepts only whole milliseconds from "
            + Quantity.text(least)
            + " to "
            + Quantity.text(most),
        "");
  }

  /** A whole number from {@code least} to {@code most}. */
  public static Shape<Integer> count(int least, int most) {
    SequencedMap<String, Object> schema = Shape.schema("type", "integer");
    schema.put("minimum", least);
    schema.put("maximum", most);
    return scalar(
        "a whole number",
        schema,
        least == most
            ? "the only valid value is " + least
            : "valid values are from " + least + " to " + most,
        text -> {
          if (!text.matches("-?[0-9]{1,9}")) {
            return Optional.empty();
          }
          int number = Integer.parseInt(text);
          return number < least || number > most ? Optional.empty() : Optional.of(number);
        });
  }

  /** One of several keywords, each with its value. */
  public static <T> Shape<T> oneOf(String what, SequencedMap<String, T> keywords) {
    List<String> known = List.copyOf(keywords.sequencedKeySet());
    return Shape.of(
        // Plain `none` and `off` are strings in YAML 1.2.
        () -> Shape.schema("enum", known),
        (node, problems) -> {
          if (!(node instanceof LocatedNode.Scalar scalar)) {
            return unexpected(node, what, "use one of " + String.join(", ", known), problems);
          }
          return Optional.ofNullable(keywords.get(scalar.text()))
              .or(() ->
                  problems.none(
                      node.position(),
                      "`" + scalar.text() + "` is not " + what,
                      Suggestion.hint(scalar.text(), known)));
        });
  }

  /** The constants of an enum, written in lower case with hyphens. */
  public static <E extends Enum<E>> Shape<E> oneOf(String what, Class<E> type) {
    return oneOf(what, List.of(type.getEnumConstants()));
  }

  /** Some constants of an enum, written in lower case with hyphens. */
  public static <E extends Enum<E>> Shape<E> oneOf(String what, List<E> constants) {
    SequencedMap<String, E> keywords = new LinkedHashMap<>();
    for (E constant : constants) {
      keywords.put(word(constant), constant);
    }
    return oneOf(what, keywords);
  }

  /** How a constant is written in files: {@code ANY_REPLICA} as {@code any-replica}. */
  public static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static Shape<Duration> duration() {
    return quantity(
        "a duration",
        Quantity.DURATION,
        "a number with its unit (ms, s, m, h, d), such as 250ms, 5s or 1m30s",
        Quantity::duration);
  }

  private static <T> Shape<T> quantity(
      String what, String form, String hint, Function<String, Optional<T>> parse) {
    SequencedMap<String, Object> schema = text("^" + form + "$");
    // Editors show this instead of the expression.
    schema.put("patternErrorMessage", "expected " + what + ": " + hint);
    return scalar(what, schema, "use " + hint, parse);
  }

  private static SequencedMap<String, Object> text(String pattern) {
    SequencedMap<String, Object> schema = Shape.schema("type", "string");
    schema.put("pattern", pattern);
    return schema;
  }

  /**
   * A single value.
   *
   * @param what what it is, with its article
   * @param hint how to write it; may be empty
   */
  public static <T> Shape<T> scalar(
      String what,
      SequencedMap<String, Object> schema,
      String hint,
      Function<String, Optional<T>> parse) {
    return Shape.of(
        () -> new LinkedHashMap<>(schema),
        (node, problems) -> {
          if (!(node instanceof LocatedNode.Scalar scalar)) {
            return unexpected(node, what, hint, problems);
          }
          String shown =
              scalar.text().isBlank() ? "an empty value" : "`" + scalar.text().strip() + "`";
          return parse
              .apply(scalar.text())
              .or(() ->
                  problems.none(node.position(), "expected " + what + ", not " + shown, hint));
        });
  }

  /** Reports a node of the wrong kind, such as a list in place of a scalar. */
  static <T> Optional<T> unexpected(LocatedNode node, String what, String hint, Problems problems) {
    return problems.none(node.position(), "expected " + what + ", not " + kind(node), hint);
  }

  /** Describes a node for a message. */
  static String kind(LocatedNode node) {
    return switch (node) {
      case LocatedNode.Scalar scalar -> "the value `" + scalar.text() + "`";
      case LocatedNode.Sequence ignored -> "a list";
      case LocatedNode.Mapping ignored -> "a mapping";
    };
  }
}
