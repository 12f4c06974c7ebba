package dev.ordeal.environment.compose;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A rule of the {@link AllowList}: keeps, changes or omits one value of a Compose project when it
 * is copied.
 */
@FunctionalInterface
interface AllowRule {
  /** Takes the value with everything in it. */
  AllowRule KEEP = (value, _) -> Optional.of(value.deepCopy());

  /** For a value that has no effect on containers, so that its absence needs no report. */
  AllowRule IGNORE = (_, _) -> Optional.empty();

  /** The copy's value; empty if it has none. Reports at {@code place} what it omits. */
  Optional<JsonNode> apply(JsonNode value, Place place);

  /**
   * A place in the model.
   *
   * @param keys from the top; the index of an element of a list, from 0
   * @param omissions receives what is omitted
   */
  record Place(List<String> keys, List<Omission> omissions) {
    Place below(String key) {
      List<String> longer = new ArrayList<>(keys);
      longer.add(key);
      return new Place(longer, omissions);
    }

    /** Reports that the copy lacks this key, or this value of it if {@code value} is not empty. */
    Optional<JsonNode> omit(String value, String reason) {
      omissions.add(new Omission(keys, value, reason));
      return Optional.empty();
    }
  }

  /** Omits the value, with a report unless it is empty or false. */
  static AllowRule omit(String reason) {
    return (value, place) -> isUnset(value) ? Optional.empty() : place.omit("", reason);
  }

  /** Takes a scalar only if its text is {@code allowed}. */
  static AllowRule only(Predicate<String> allowed, String reason) {
    return (value, place) -> {
      if (isUnset(value)) {
        return Optional.empty();
      }
      String text = value.isValueNode() ? value.asString() : "";
      return allowed.test(text) ? Optional.of(value) : place.omit(text, reason);
    };
  }

  /** Takes a scalar only if its text matches the regular expression {@code allowed}. */
  static AllowRule only(String allowed, String reason) {
    return only(text -> text.matches(allowed), reason);
  }

  /** Applies {@code rule} to each element of a list, or to each value of a mapping. */
  static AllowRule each(AllowRule rule) {
    return (value, place) -> {
      if (value.isArray()) {
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        for (int index = 0; index < value.size(); index++) {
          rule.apply(value.get(index), place.below(Integer.toString(index))).ifPresent(list::add);
        }
        return Optional.of(list);
      }
      return new Keys(Map.of(), rule).apply(value, place);
    };
  }

  /** A mapping of which the copy gets {@code names}, and no key that is not added. */
  static Keys keys(String... names) {
    return new Keys(Map.of(), omit("Ordeal does not support this setting in a copy"))
        .with(KEEP, names);
  }

  private static boolean isUnset(JsonNode value) {
    return value.isContainer()
        ? value.valueStream().allMatch(each -> each.isContainer() && isUnset(each))
        : value.isNull() || (value.isBoolean() && !value.asBoolean());
  }

  /**
   * A mapping with a rule for each key.
   *
   * @param others for keys without a rule
   */
  record Keys(Map<String, AllowRule> rules, AllowRule others) implements AllowRule {
    Keys with(AllowRule rule, String... names) {
      Map<String, AllowRule> more = new HashMap<>(rules);
      for (String name : names) {
        more.put(name, rule);
      }
      return new Keys(more, others);
    }

    /** Another reason for keys without a rule. */
    Keys otherwise(String reason) {
      return new Keys(rules, omit(reason));
    }

    @Override
    public Optional<JsonNode> apply(JsonNode value, Place place) {
      if (!value.isObject()) {
        return value.isNull() ? Optional.of(value) : place.omit("", "it is not a mapping");
      }
      ObjectNode mapping = JsonNodeFactory.instance.objectNode();
      for (var entry : value.properties()) {
        // Only a mapping with fixed keys has extensions; elsewhere `x-a` is a name.
        boolean extension = !rules.isEmpty() && entry.getKey().startsWith("x-");
        (extension ? IGNORE : rules.getOrDefault(entry.getKey(), others))
            .apply(entry.getValue(), place.below(entry.getKey()))
            .ifPresent(kept -> mapping.set(entry.getKey(), kept));
      }
      return Optional.of(mapping);
    }
  }
}
