package dev.ordeal.agent.configuration.values;

import dev.ordeal.yaml.Problems;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A section of the configuration, read leniently. A value that cannot be read is noted as a problem
 * at its position, and counts as absent.
 */
public final class Section {
  private final String path;
  private final Map<String, Object> values;
  private final ConfigurationLayer document;
  private final Problems problems;

  private Section(
      String path, Map<String, Object> values, ConfigurationLayer document, Problems problems) {
    this.path = path;
    this.values = values;
    this.document = document;
    this.problems = problems;
  }

  public static Section of(ConfigurationLayer document, Problems problems) {
    return new Section("", document.values(), document, problems);
  }

  public boolean has(String key) {
    return values.containsKey(key);
  }

  public boolean isEmpty() {
    return values.isEmpty();
  }

  /** The section of this name; an empty one where it is absent. */
  public Section section(String key) {
    Object value = values.get(key);
    if (value != null && !(value instanceof Map)) {
      wrong(key, "expected a mapping");
    }
    return new Section(
        pathOf(key), LenientValues.mapOf(value == null ? Map.of() : value), document, problems);
  }

  /** All values, as written. */
  public Map<String, Object> values() {
    return new LinkedHashMap<>(values);
  }

  public Optional<Object> value(String key) {
    return Optional.ofNullable(values.get(key));
  }

  public Optional<String> text(String key) {
    return read(
            key,
            "a string",
            value -> isScalar(value) ? Optional.of(LenientValues.text(value)) : Optional.empty())
        .filter(text -> !text.isBlank());
  }

  public String text(String key, String otherwise) {
    return text(key).orElse(otherwise);
  }

  /** A required text; empty, with a problem noted, if it is missing. */
  public Optional<String> needText(String key, String hint) {
    Optional<String> text = text(key);
    if (text.isEmpty()) {
      missing(key, hint);
    }
    return text;
  }

  public Optional<Path> path(String key) {
    return read(
        key,
        "a path",
        value -> {
          try {
            return Optional.of(Path.of(LenientValues.text(value)));
          } catch (InvalidPathException impossible) {
            return Optional.empty();
          }
        });
  }

  public Optional<Boolean> truth(String key) {
    return read(key, "`on` or `off`", LenientValues::truth);
  }

  public boolean truth(String key, boolean otherwise) {
    return truth(key).orElse(otherwise);
  }

  /** A whole number between two bounds, both included. */
  public long whole(String key, long otherwise, long least, long most) {
    return read(
            key,
            "an integer from " + least + " to " + most,
            value ->
                LenientValues.whole(value, "B").filter(number -> number >= least && number <= most))
        .orElse(otherwise);
  }

  public Optional<Duration> seconds(String key) {
    return read(
        key,
        "a number of seconds",
        value -> LenientValues.duration(value).filter(time -> !time.isNegative()));
  }

  /** One of several keywords, in any letter case. */
  public String word(String key, String otherwise, List<String> choices) {
    return read(
            key,
            "one of " + String.join(", ", choices),
            value ->
                choices.stream().filter(LenientValues.text(value)::equalsIgnoreCase).findFirst())
        .orElse(otherwise);
  }

  public List<String> texts(String key) {
    return list(key, "strings", LenientValues::texts);
  }

  public List<String> lines(String key) {
    return list(key, "lines", LenientValues::lines);
  }

  private List<String> list(String key, String of, Function<Object, List<String>> reader) {
    return read(
            key,
            "a list of " + of,
            value -> isTexts(value) ? Optional.of(reader.apply(value)) : Optional.empty())
        .orElse(List.of());
  }

  /** Texts by name, in the order of their names. */
  public SortedMap<String, String> textsByName(String key) {
    return new TreeMap<>(LenientValues.textsByName(section(key).values));
  }

  public Optional<HostAndPort> address(String key, int port) {
    return read(key, "host:port", value -> HostAndPort.parse(LenientValues.text(value), port));
  }

  public Optional<ListenAddress> listenAddress(String key, int port) {
    return read(
        key,
        "host:port or host,host:port",
        value -> ListenAddress.parse(LenientValues.text(value), port));
  }

  /** Notes that a required key is missing. */
  public void missing(String key, String hint) {
    problems.add(document.keyAt(path), "`" + pathOf(key) + "` is missing", hint);
  }

  /** Notes that the value of a key is invalid. */
  public void wrong(String key, String hint) {
    problems.add(
        document.valueAt(pathOf(key)), "`" + pathOf(key) + "` is " + shown(values.get(key)), hint);
  }

  /** Notes that a key contradicts another one. */
  public void conflict(String key, String problem, String hint) {
    problems.add(document.keyAt(pathOf(key)), problem, hint);
  }

  public String pathOf(String key) {
    return ConfigurationLayer.join(path, key);
  }

  public <T> Optional<T> read(String key, String hint, Function<Object, Optional<T>> reader) {
    Object value = values.get(key);
    if (value == null) {
      return Optional.empty();
    }
    Optional<T> read = reader.apply(value);
    if (read.isEmpty()) {
      wrong(key, "expected " + hint);
    }
    return read;
  }

  private static boolean isTexts(Object value) {
    return value instanceof List<?> list
        ? list.stream().allMatch(item -> item != null && isScalar(item))
        : isScalar(value);
  }

  private static boolean isScalar(Object value) {
    return !(value instanceof Map) && !(value instanceof List);
  }

  private static String shown(@org.jspecify.annotations.Nullable Object value) {
    return switch (value) {
      case null -> "absent";
      case Map<?, ?> ignored -> "a mapping";
      case List<?> ignored -> "a list";
      default -> "`" + LenientValues.text(value) + "`";
    };
  }
}
