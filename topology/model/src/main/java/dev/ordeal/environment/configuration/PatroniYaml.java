package dev.ordeal.environment.configuration;

import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Problems;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads YAML as Patroni does, by the rules of YAML 1.1: {@code on} and {@code no} are booleans,
 * {@code 0644} is octal, and the last of duplicate keys counts.
 *
 * <p>In the result, a scalar that is not quoted is {@code true}, {@code false}, {@code null} or a
 * decimal number. Every string is marked as quoted.
 */
public final class PatroniYaml {
  private static final Pattern TRUE = Pattern.compile("yes|Yes|YES|true|True|TRUE|on|On|ON");
  private static final Pattern FALSE = Pattern.compile("no|No|NO|false|False|FALSE|off|Off|OFF");
  private static final Pattern NULL = Pattern.compile("~|null|Null|NULL|");
  private static final Pattern WHOLE =
      Pattern.compile(
          "(?<sign>[-+]?)(?:0b_*(?<binary>[01][01_]*)|0x_*(?<hex>\\p{XDigit}[\\p{XDigit}_]*)"
              + "|(?<octal>0[0-7_]*)|(?<decimal>[1-9][0-9_]*(?::[0-5]?[0-9]){0,9}))");
  private static final Pattern REAL = Pattern.compile("-?(0|[1-9][0-9]*)\\.[0-9]+([eE][-+]\\d+)?");

  private PatroniYaml() {}

  /**
   * The only document of {@code text}; empty, with a problem noted, if it is invalid or empty.
   *
   * @param file the name of the file in problems
   */
  public static Optional<LocatedNode> read(String file, String text, Problems problems) {
    return LocatedYaml.readAsPyYaml(file, text, problems).map(PatroniYaml::resolved);
  }

  /** Whether {@code node} is null, as a key without a value is. */
  public static boolean isNull(LocatedNode node) {
    return node instanceof LocatedNode.Scalar scalar
        && !scalar.quoted()
        && scalar.text().equals("null");
  }

  /** The text of the scalar under keys with dots in between; empty if it is absent or null. */
  public static Optional<String> text(LocatedNode root, String path) {
    return root.at(path).orElse(null) instanceof LocatedNode.Scalar scalar && !isNull(scalar)
        ? Optional.of(scalar.text())
        : Optional.empty();
  }

  /** The text of a scalar, or the items of a list with commas in between; empty for the rest. */
  public static String joined(LocatedNode node) {
    return switch (node) {
      case LocatedNode.Scalar scalar -> isNull(scalar) ? "" : scalar.text();
      case LocatedNode.Sequence list ->
          list.items().stream().map(PatroniYaml::joined).collect(Collectors.joining(","));
      case LocatedNode.Mapping _ -> "";
    };
  }

  /** Whether Python takes {@code node} for true: all but false, null, zero and what is empty. */
  static boolean isTruthy(LocatedNode node) {
    return switch (node) {
      case LocatedNode.Scalar scalar ->
          scalar.quoted()
              ? !scalar.text().isEmpty()
              : !List.of("false", "null", "0", "0.0").contains(scalar.text());
      case LocatedNode.Sequence sequence -> !sequence.items().isEmpty();
      case LocatedNode.Mapping mapping -> !mapping.entries().isEmpty();
    };
  }

  private static LocatedNode resolved(LocatedNode node) {
    return switch (node) {
      case LocatedNode.Scalar scalar when scalar.quoted() -> scalar;
      case LocatedNode.Scalar scalar ->
          canonical(scalar.text())
              .map(text -> new LocatedNode.Scalar(scalar.position(), text, false))
              .orElseGet(() -> new LocatedNode.Scalar(scalar.position(), scalar.text(), true));
      case LocatedNode.Sequence sequence ->
          new LocatedNode.Sequence(
              sequence.position(), sequence.items().stream().map(PatroniYaml::resolved).toList());
      case LocatedNode.Mapping mapping ->
          new LocatedNode.Mapping(
              mapping.position(),
              mapping.entries().stream()
                  .map(entry -> new LocatedNode.Entry(entry.key(), resolved(entry.value())))
                  .toList());
    };
  }

  /** Empty for a string. */
  private static Optional<String> canonical(String text) {
    if (TRUE.matcher(text).matches()) {
      return Optional.of("true");
    }
    if (FALSE.matcher(text).matches()) {
      return Optional.of("false");
    }
    if (NULL.matcher(text).matches()) {
      return Optional.of("null");
    }
    Matcher whole = WHOLE.matcher(text);
    if (whole.matches()) {
      BigInteger size = magnitude(whole);
      return Optional.of((whole.group("sign").equals("-") ? size.negate() : size).toString());
    }
    return Optional.of(text).filter(REAL.asMatchPredicate());
  }

  private static BigInteger magnitude(Matcher whole) {
    if (whole.group("binary") != null) {
      return number(whole.group("binary"), 2);
    }
    if (whole.group("hex") != null) {
      return number(whole.group("hex"), 16);
    }
    if (whole.group("octal") != null) {
      return number(whole.group("octal"), 8);
    }
    return Arrays.stream(whole.group("decimal").split(":", -1))
        .map(part -> number(part, 10))
        .reduce(BigInteger.ZERO, (high, low) -> high.multiply(BigInteger.valueOf(60)).add(low));
  }

  private static BigInteger number(String digits, int radix) {
    return new BigInteger(digits.replace("_", ""), radix);
  }
}
