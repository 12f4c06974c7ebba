package dev.ordeal.agent.policy.model;

/**
 * Identifies a lease of etcd or a session of ZooKeeper or Consul. Only the store's client
 * interprets the text.
 */
public record LeaseId(String text) {

  /** The lease of a key that does not expire. */
  public static final LeaseId NONE = new LeaseId("");

  /** For stores that number their leases, with 0 for none. */
  public static LeaseId of(long number) {
    return number == 0 ? NONE : new LeaseId(Long.toHexString(number));
  }

  /** The reverse of {@link #of}. */
  public long number() {
    return isNone() ? 0 : Long.parseUnsignedLong(text, 16);
  }

  public boolean isNone() {
    return text.isEmpty();
  }

  @Override
  public String toString() {
    return isNone() ? "none" : text;
  }
}
