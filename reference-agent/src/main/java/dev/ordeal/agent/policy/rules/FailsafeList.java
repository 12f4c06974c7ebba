package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.StoreMemory;
import dev.ordeal.agent.policy.model.StoreView;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The members that may lead while the store is unreachable; all others on the list have to accept a
 * leader. Pure.
 */
public final class FailsafeList {
  private FailsafeList() {}

  /**
   * The value for the key. Member keys expire while the store is down, so no member is removed
   * before it has had a time to live to write its key again.
   */
  static SortedMap<String, String> of(Observation seen) {
    SortedMap<String, String> addresses = members(seen.store());
    if (seen.now()
        .isBefore(StoreMemory.reachableSince(seen).plus(seen.settings().timing().timeToLive()))) {
      seen.store().failsafe().forEach(addresses::putIfAbsent);
    }
    return addresses;
  }

  private static SortedMap<String, String> members(StoreView store) {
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
    SortedMap<String, String> addresses = members(store);
    addresses.putAll(store.failsafe());
    addresses.remove(me);
    return addresses;
  }
}
