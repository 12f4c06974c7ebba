package dev.ordeal.agent.configuration.values;

import dev.ordeal.yaml.Position;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A layer of configuration: plain values, each with its position.
 *
 * @param values texts, numbers, booleans, lists and maps; never null
 * @param places by path: keys joined by dots, items of lists as {@code [0]}
 */
public record ConfigurationLayer(Map<String, Object> values, Map<String, Place> places) {
  public static final ConfigurationLayer EMPTY = new ConfigurationLayer(Map.of(), Map.of());

  /** The positions of a key and its value. */
  public record Place(Position key, Position value) {}

  /** This layer overridden by another: maps are merged key by key, everything else is replaced. */
  public ConfigurationLayer under(ConfigurationLayer top) {
    Map<String, Place> both = new LinkedHashMap<>(places);
    both.putAll(top.places);
    return new ConfigurationLayer(merged(values, top.values), both);
  }

  /** As {@link #under}, but a key that {@code file} sets to null is removed. */
  public ConfigurationLayer patchedBy(ConfigurationLayer file) {
    return new ConfigurationLayer(file.withoutNulled("", values, file.values), places).under(file);
  }

  /** A null has a place but no value. */
  private Map<String, Object> withoutNulled(String path, Map<?, ?> below, Map<?, ?> own) {
    Map<String, Object> kept = LenientValues.mapOf(below);
    kept.keySet().removeIf(key -> !own.containsKey(key) && places.containsKey(join(path, key)));
    kept.replaceAll((key, value) ->
        value instanceof Map<?, ?> inner && own.get(key) instanceof Map<?, ?> ownInner
            ? withoutNulled(join(path, key), inner, ownInner)
            : value);
    return kept;
  }

  /** The position of a path's value; that of the enclosing value if unknown. */
  public Position valueAt(String path) {
    return at(path).value();
  }

  /** The position of a path's last key; that of the enclosing value if unknown. */
  public Position keyAt(String path) {
    return at(path).key();
  }

  public static String join(String path, String key) {
    return path.isEmpty() ? key : path + "." + key;
  }

  private Place at(String path) {
    String nearest = path;
    while (true) {
      Place place = places.get(nearest);
      if (place != null) {
        return place;
      }
      if (nearest.isEmpty()) {
        Position unknown = new Position("configuration", 1, 1);
        return new Place(unknown, unknown);
      }
      int end = Math.max(nearest.lastIndexOf('.'), nearest.lastIndexOf('['));
      nearest = nearest.substring(0, Math.max(end, 0));
    }
  }

  private static Map<String, Object> merged(Map<?, ?> below, Map<?, ?> above) {
    Map<String, Object> both = LenientValues.mapOf(below);
    above.forEach((key, value) -> {
      Object old = both.get(String.valueOf(key));
      if (old instanceof Map<?, ?> oldMap && value instanceof Map<?, ?> newMap) {
        both.put(String.valueOf(key), merged(oldMap, newMap));
      } else {
        both.put(String.valueOf(key), value);
      }
    });
    return both;
  }
}
