package dev.ordeal.agent.main;

import java.security.Security;

/**
 * The JVM keeps the address of a host name for 30 s, and a failed lookup for 10 s. A leader would
 * lose its lease in that time when the members of the store get new addresses.
 */
final class AddressCache {
  private AddressCache() {}

  /** Takes effect only before the first lookup. */
  static void shorten() {
    Security.setProperty("networkaddress.cache.ttl", "1");
    Security.setProperty("networkaddress.cache.negative.ttl", "1");
    // While lookups fail, the last address stays in use.
    Security.setProperty("networkaddress.cache.stale.ttl", "30");
  }
}
