package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.StoreView;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The members that may lead while the store is unreachable; all others on the list have to accept a
 * leader. Pure.
 */
public final class FailsafeList {
  private FailsafeList() {}

  /** The value for the key: API addresses of all members by name. */
  static SortedMap<String, String> of(StoreView store) {
    SortedMap<String, String> addresses = new TreeMap<>();
    store.members().values().stream()
        .filter(member -> !member.apiUrl().isEmpty())
        .forEach(member -> addresses.put(member.name(), member.apiUrl()));
    return addresses;
  }

  /**
   * The members that a leader has to ask: those on the list as read, and those that it would write.
   * This leader may have written the list since it was read, with or without an answer.
   */
  public static SortedMap<String, String> toAsk(StoreView store, String me) {
    SortedMap<String, String> addresses = of(store);
    addresses.putAll(store.failsafe());
    addresses.remove(me);
    return addresses;
  }
}
