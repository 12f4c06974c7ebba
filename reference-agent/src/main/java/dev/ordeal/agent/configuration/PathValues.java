package dev.ordeal.agent.configuration;

import dev.ordeal.agent.configuration.values.ConfigurationLayer;
import dev.ordeal.agent.configuration.values.LenientValues;
import dev.ordeal.yaml.Position;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Accesses the values of a configuration without positions by their paths: keys joined by dots.
 * Pure.
 */
final class PathValues {
  private PathValues() {}

  /** A layer whose problems name the path instead of a file. */
  static ConfigurationLayer document(Map<String, Object> values) {
    Map<String, ConfigurationLayer.Place> places = new LinkedHashMap<>();
    note("", values, places);
    return new ConfigurationLayer(values, places);
  }

  private static void note(
      String path, Object value, Map<String, ConfigurationLayer.Place> places) {
    Position position = new Position(path, 1, 1);
    places.put(path, new ConfigurationLayer.Place(position, position));
    if (value instanceof Map<?, ?> map) {
      map.forEach((key, each) -> {
        if (each != null) {
          note(ConfigurationLayer.join(path, String.valueOf(key)), each, places);
        }
      });
    }
  }

  /**
   * Copies the value at a path, or removes it from {@code to} if {@code from} has none; returns
   * whether there was one.
   */
  static boolean copy(Map<String, Object> from, Map<String, Object> to, String path) {
    int dot = path.indexOf('.');
    String key = dot < 0 ? path : path.substring(0, dot);
    Object value = from.get(key);
    if (dot < 0) {
      if (value == null) {
        to.remove(key);
      } else {
        to.put(key, value);
      }
      return value != null;
    }
    Map<String, Object> inner = LenientValues.mapOf(to.getOrDefault(key, Map.of()));
    boolean copied =
        copy(LenientValues.mapOf(value == null ? Map.of() : value), inner, path.substring(dot + 1));
    to.put(key, inner);
    return copied;
  }
}
