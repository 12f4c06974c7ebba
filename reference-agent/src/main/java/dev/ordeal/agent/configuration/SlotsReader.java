package dev.ordeal.agent.configuration;

import dev.ordeal.agent.configuration.values.LenientValues;
import dev.ordeal.agent.configuration.values.Section;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the permanent and the ignored replication slots of the key {@code config}. The agent drops
 * all other slots, which cannot be undone, so an unreadable value never counts as an absent one.
 * Pure.
 */
final class SlotsReader {
  /** The keys of the permanent slots, old ones first. */
  private static final List<String> KEYS =
      List.of("permanent_replication_slots", "permanent_slots", "slots");

  private static final String IGNORED = "ignore_slots";
  private static final List<String> PROPERTIES = List.of("name", "type", "database", "plugin");
  private static final Pattern NAME = Pattern.compile("[a-z0-9_]{1,63}");

  private SlotsReader() {}

  /**
   * A copy in which each slot without properties ({@code null}, {@code false}, 0, an empty text or
   * list) has an empty map. Null values are removed when the configuration is read.
   */
  static Map<String, Object> withBareSlots(Map<String, Object> configuration) {
    Map<String, Object> copy = new LinkedHashMap<>(configuration);
    for (String key : KEYS) {
      if (configuration.get(key) instanceof Map<?, ?> written) {
        Map<String, Object> slots = new LinkedHashMap<>();
        written.forEach(
            (name, slot) -> slots.put(String.valueOf(name), isEmpty(slot) ? Map.of() : slot));
        copy.put(key, slots);
      }
    }
    return copy;
  }

  private static boolean isEmpty(@Nullable Object value) {
    return switch (value) {
      case null -> true;
      case Boolean truth -> !truth;
      case Number number -> number.doubleValue() == 0;
      case String text -> text.isEmpty();
      case List<?> list -> list.isEmpty();
      default -> false;
    };
  }

  /** The properties of the permanent slots by name, always with {@code type}. */
  static Map<String, Map<String, Object>> permanent(Section root, List<String> warnings) {
    Map<String, Map<String, Object>> slots = new LinkedHashMap<>();
    Optional<Section> first =
        KEYS.stream().map(root::section).filter(section -> !section.isEmpty()).findFirst();
    first.ifPresent(written -> {
      for (String name : written.values().keySet()) {
        if (NAME.matcher(name).matches()) {
          slot(written, name).ifPresent(slot -> slots.put(name, slot));
        } else {
          warnings.add(
              "`"
                  + written.pathOf(name)
                  + "` is ignored: invalid slot name; use up to 63 of a-z, 0-9 and _");
        }
      }
    });
    return slots;
  }

  private static Optional<Map<String, Object>> slot(Section slots, String name) {
    Map<String, Object> slot = slots.section(name).values();
    boolean decodes = !isEmpty(slot.get("database")) && !isEmpty(slot.get("plugin"));
    slot.putIfAbsent("type", decodes ? "logical" : "physical");
    if ("physical".equals(slot.get("type")) || (decodes && "logical".equals(slot.get("type")))) {
      return Optional.of(slot);
    }
    slots.wrong(name, "expected the type `physical`, or `logical` with database and plugin");
    return Optional.empty();
  }

  /** The matchers of {@code ignore_slots}; as in Patroni, unknown properties do not count. */
  static List<Map<String, Object>> ignored(Section root) {
    if (!(root.value(IGNORED).orElse(List.of()) instanceof List<?> written)) {
      root.wrong(IGNORED, "expected a list of entries with name, type, database or plugin");
      return List.of();
    }
    List<Map<String, Object>> matchers = new ArrayList<>();
    for (Object each : written) {
      Map<String, Object> matcher = LenientValues.mapOf(each);
      matcher.keySet().retainAll(PROPERTIES);
      matcher.replaceAll((_, value) -> LenientValues.text(value));
      if (matcher.isEmpty()) {
        root.wrong(IGNORED, "expected entries with name, type, database or plugin");
      } else {
        matchers.add(matcher);
      }
    }
    return matchers;
  }

  /**
   * A matcher of the slots that the unreadable value at {@code path} may have been meant to keep;
   * one without properties matches all. Empty if the path has nothing to do with slots.
   */
  static Optional<Map<String, Object>> affectedBy(String path) {
    String[] keys = path.split("\\.", 2);
    if (!KEYS.contains(keys[0]) && !keys[0].equals(IGNORED)) {
      return Optional.empty();
    }
    return Optional.of(keys.length == 1 ? Map.of() : Map.of("name", keys[1]));
  }
}
