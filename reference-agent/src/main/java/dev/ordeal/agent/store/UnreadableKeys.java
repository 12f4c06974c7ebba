package dev.ordeal.agent.store;

import dev.ordeal.agent.json.Json;
import dev.ordeal.agent.policy.model.UnreadableKey;
import dev.ordeal.agent.store.KeyValueStore.Entry;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/** Tells invalid values from absent ones. A blank value or {@code null} counts as absent. Pure. */
final class UnreadableKeys {
  private UnreadableKeys() {}

  static Set<UnreadableKey> in(Map<String, Entry> entries, DecodedValueCache values) {
    Set<UnreadableKey> unreadable = EnumSet.noneOf(UnreadableKey.class);
    for (UnreadableKey key : UnreadableKey.values()) {
      Entry entry = entries.get(key.key());
      if (entry != null && !values.of(key.name(), entry.value(), value -> isReadable(key, value))) {
        unreadable.add(key);
      }
    }
    return unreadable;
  }

  private static boolean isReadable(UnreadableKey key, String value) {
    return StoreDecoding.isEmptied(value)
        || switch (key) {
          case STATUS -> StoreDecoding.status(value).isPresent();
          case FAILSAFE -> Json.object(value).isPresent();
          case HISTORY -> StoreDecoding.isWholeHistory(value);
          case TIMELINE -> StoreDecoding.timeline(value).isPresent();
        };
  }
}
