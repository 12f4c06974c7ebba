package dev.ordeal.environment.fault;

import java.util.List;

/**
 * Keys of the cluster are deleted from the store: by {@code patronictl remove} of a running
 * cluster, manually, or by replacing the store with an empty one. Exercises what agents remember
 * without the store, and that the leader stays leader. Nothing to heal: the agents have to repair
 * it.
 */
public record DeleteKeys(Keys keys) implements Fault.OnKeys {
  @Override
  public FaultType type() {
    return FaultType.DELETE_KEYS;
  }

  @Override
  public List<String> targets() {
    return List.of(keys.words());
  }

  /** The deleted keys, by their names in Patroni. */
  public enum Keys {
    ALL(""),
    LEADER("leader"),
    MEMBERS("members/"),
    CONFIG("config"),
    INITIALIZE("initialize"),
    FAILOVER("failover"),
    HISTORY("history"),
    TIMELINE("timeline"),
    STATUS("status"),
    SYNC("sync"),
    FAILSAFE("failsafe");

    private final String path;

    Keys(String path) {
      this.path = path;
    }

    /** The name in the evidence. */
    public String words() {
      return path.isEmpty() ? "all keys" : "key " + path;
    }

    /** The prefix of the keys, relative to the cluster's path. */
    public String path() {
      return path;
    }
  }
}
