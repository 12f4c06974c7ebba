package dev.ordeal.agent.configuration;

import dev.ordeal.agent.configuration.values.LenientValues;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Replaces invalid values of PostgreSQL parameters by those in effect. Pure. */
public final class PreviousParameters {
  private PreviousParameters() {}

  /**
   * A section {@code postgresql} in which each invalid parameter that had a valid value before
   * still has it.
   *
   * @param warnings receives one line for each of them
   */
  public static Map<String, Object> kept(
      Map<String, Object> section,
      Map<String, Object> before,
      KnownParameters known,
      List<String> warnings) {
    Map<String, Object> corrected = new LinkedHashMap<>(section);
    for (String key : List.of("parameters", "recovery_conf")) {
      Map<String, Object> values = LenientValues.mapOf(section.getOrDefault(key, Map.of()));
      Map<String, Object> previous = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
      previous.putAll(LenientValues.mapOf(before.getOrDefault(key, Map.of())));
      for (Map.Entry<String, Object> each : values.entrySet()) {
        Optional<String> expected = expected(each.getKey(), each.getValue(), known);
        Object earlier = previous.get(each.getKey());
        if (expected.isPresent()
            && earlier != null
            && expected(each.getKey(), earlier, known).isEmpty()) {
          warnings.add(
              "`postgresql.%s.%s` is `%s`; expected %s; keeping the previous value"
                  .formatted(
                      key, each.getKey(), LenientValues.text(each.getValue()), expected.get()));
          each.setValue(earlier);
          corrected.put(key, values);
        }
      }
    }
    return corrected;
  }

  /** A description of the valid values; empty if {@code value} is one. */
  private static Optional<String> expected(String name, Object value, KnownParameters known) {
    if (value instanceof Map) {
      return Optional.of("a single value");
    }
    return CommandLineParameter.expected(name, value)
        .or(() -> known.expected(name, LenientValues.text(value)));
  }
}
