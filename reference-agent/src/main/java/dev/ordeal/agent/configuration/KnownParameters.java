package dev.ordeal.agent.configuration;

import dev.ordeal.agent.configuration.ParameterRule.Kind;
import dev.ordeal.yaml.Suggestion;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parameters of an installed server, with the values it accepts. One unknown name or rejected
 * value would keep the server from starting, and a running one from applying any other change.
 * Pure.
 */
public final class KnownParameters {
  /** For a server that was not queried: everything is accepted as written. */
  public static final KnownParameters UNCHECKED = new KnownParameters(0, new TreeMap<>());

  private static final Pattern VERSION =
      Pattern.compile("\\(PostgreSQL\\) ([0-9]{1,4})(?:\\.([0-9]{1,4}))?");

  /** {@code extension.parameter}; the server's parser of files accepts nothing else. */
  private static final Pattern OF_EXTENSION =
      Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_$]*\\.[\\p{L}_][\\p{L}\\p{N}_$]*");

  private static final Pattern NUMBER = Pattern.compile("[-+0-9.]+(e[-+]?[0-9]+)?");

  /** The columns of {@code --describe-config}: name, context, group, type, … */
  private static final int TYPE = 3;

  private static final int LEAST = 5;
  private static final int MOST = 6;

  private final int majorVersion;
  private final SortedMap<String, ParameterRule> rules;

  private KnownParameters(int majorVersion, SortedMap<String, ParameterRule> rules) {
    this.majorVersion = majorVersion;
    this.rules = rules;
  }

  /**
   * Parses the server's own description.
   *
   * @param version the output of {@code postgres --version}
   * @param described the output of {@code postgres --describe-config}, one line per parameter
   */
  public static KnownParameters of(String version, String described) {
    Matcher numbers = VERSION.matcher(version);
    SortedMap<String, ParameterRule> rules = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    described
        .lines()
        .map(line -> line.split("\t", -1))
        .filter(columns -> columns.length > MOST)
        .forEach(columns -> rule(columns).ifPresent(rule -> rules.put(columns[0], rule)));
    if (!numbers.find() || rules.isEmpty()) {
      return UNCHECKED;
    }
    int major = Integer.parseInt(numbers.group(1));
    int minor = numbers.group(2) == null ? 0 : Integer.parseInt(numbers.group(2));
    UndescribedParameters.of(major, minor).forEach((name, rule) -> rules.putIfAbsent(name, rule));
    return new KnownParameters(major, rules);
  }

  /**
   * The parameters that the server accepts; others are ignored.
   *
   * @param path where they are configured
   * @param warnings one line for each that is ignored or changed
   */
  SortedMap<String, String> accepted(
      String path, SortedMap<String, String> written, List<String> warnings) {
    SortedMap<String, String> accepted = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    written.forEach((name, value) -> {
      String where = "`" + path + "." + name + "`";
      ParameterRule rule = rules.get(name);
      if (this == UNCHECKED || (rule == null && OF_EXTENSION.matcher(name).matches())) {
        accepted.put(name, value);
      } else if (rule == null) {
        warnings.add(
            "%s is ignored: PostgreSQL %d has no such parameter%s"
                .formatted(where, majorVersion, suggestion(name)));
      } else {
        Optional<String> taken = rule.accepted(value);
        if (taken.isEmpty()) {
          warnings.add("%s is ignored: `%s` is not %s".formatted(where, value, rule.expected()));
        } else if (!taken.get().equals(value)) {
          warnings.add(
              "%s is `%s`, which is out of range; using %s%s"
                  .formatted(where, value, taken.get(), inUnit(rule)));
        }
        taken.ifPresent(text -> accepted.put(name, text));
      }
    });
    return accepted;
  }

  /** A description of the values that the server accepts, if it would reject this one. */
  Optional<String> expected(String name, String value) {
    return Optional.ofNullable(rules.get(name))
        .filter(rule -> rule.accepted(value).isEmpty())
        .map(ParameterRule::expected);
  }

  private String suggestion(String name) {
    return Suggestion.nearest(name, rules.keySet())
        .map(known -> "; did you mean `" + known + "`?")
        .orElse("");
  }

  /** The major version in the output of {@code postgres --version}. */
  public static Optional<Integer> majorVersionIn(String version) {
    return VERSION.matcher(version).results().findFirst().map(it -> Integer.valueOf(it.group(1)));
  }

  private static String inUnit(ParameterRule rule) {
    return rule.unit().isEmpty() ? "" : " (" + rule.unit() + ")";
  }

  private static Optional<ParameterRule> rule(String[] columns) {
    return Arrays.stream(Kind.values())
        .filter(kind -> kind.name().equals(columns[TYPE]))
        .findFirst()
        .map(kind ->
            new ParameterRule(
                kind,
                UndescribedParameters.unit(columns[0]),
                limit(columns[LEAST]),
                limit(columns[MOST]),
                UndescribedParameters.enumValues(columns[0])));
  }

  private static Optional<BigDecimal> limit(String text) {
    return NUMBER.matcher(text).matches() ? Optional.of(new BigDecimal(text)) : Optional.empty();
  }
}
