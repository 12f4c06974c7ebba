package dev.ordeal.agent.json;

import java.io.StringWriter;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.jr.ob.JSON;
import tools.jackson.jr.ob.JSON.Feature;
import tools.jackson.jr.ob.JSONObjectException;

/**
 * Writes and reads plain values: strings, numbers, booleans, null, and lists and maps of them. A
 * integer is read as the first of Integer, Long and BigInteger that holds it, any other as Double.
 * Pure.
 */
public final class Json {
  /**
   * The greatest depth, far beyond any configuration. Values are processed recursively, and the
   * small stack of an agent's task overflowed at 500 levels.
   */
  static final int DEEPEST = 100;

  private static final JSON PLAIN =
      JSON.builder(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder().maxNestingDepth(DEEPEST).build())
                  .build())
          .build()
          .with(Feature.WRITE_NULL_PROPERTIES, Feature.FAIL_ON_UNKNOWN_TYPE_WRITE)
          .without(
              Feature.HANDLE_JAVA_BEANS,
              Feature.USE_DEFERRED_MAPS,
              Feature.FAIL_ON_DUPLICATE_MAP_KEYS);

  private Json() {}

  /**
   * {@code value}, compact, the keys of each map in its order.
   *
   * @throws JacksonException if it contains another type
   */
  public static String text(@Nullable Object value) {
    // Not asString: it takes a buffer from a pool without returning it.
    var text = new StringWriter();
    PLAIN.write(value, text);
    return text.toString();
  }

  /**
   * Parses {@code text}; a blank text is null. The last of duplicate keys counts; lists and maps
   * are mutable.
   *
   * @throws JacksonException when it is not JSON, more than one value, or too deep
   */
  public static @Nullable Object value(String text) {
    try (JsonParser parser = PLAIN.createParser(text)) {
      if (parser.nextToken() == null) {
        return null;
      }
      Object value = PLAIN.anyFrom(parser);
      if (parser.nextToken() != null) {
        throw JSONObjectException.from(parser, "more than one value");
      }
      return value;
    }
  }

  /** Parses a JSON object; empty for anything else. */
  @SuppressWarnings("unchecked")
  public static Optional<Map<String, Object>> object(String text) {
    try {
      return value(text) instanceof Map<?, ?> map
          ? Optional.of((Map<String, Object>) map)
          : Optional.empty();
    } catch (JacksonException e) {
      return Optional.empty();
    }
  }
}
