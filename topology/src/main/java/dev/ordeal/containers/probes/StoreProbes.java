package dev.ordeal.containers.probes;

import dev.ordeal.containers.inspection.RunningPatroni;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reads and changes the configuration store at its members' own addresses, bypassing the links.
 * There is one implementation for each kind of store. Each call waits at most for its limit; unless
 * it names a member, it uses the first one that answers.
 */
public interface StoreProbes extends AutoCloseable {
  /** The value of a key, if it exists, and the store's revision at that time. */
  record Entry(Optional<String> value, long revision) {}

  /** Connects as the agents of a copy do from now on, with their login and their TLS. */
  void connectLike(RunningPatroni.Store agents);

  /** Tries a linearizable write through {@code member}. */
  Reach putThrough(NodeName member, String key, String value, Duration limit);

  /** Writes a key; false if no member confirms it. */
  boolean put(String key, String value, Duration limit);

  /** Reads a key linearizably; empty if no member answers. */
  Optional<Entry> get(String key, Duration limit);

  /** Deletes all keys with {@code prefix} and returns their number; empty if no member answers. */
  Optional<Long> deleteBelow(String prefix, Duration limit);

  /** The leader of the store itself; empty if no member knows one. */
  Optional<NodeName> leader(Duration limit);

  /** The ID of the lease that a key is bound to; empty if it has none or no member answers. */
  Optional<String> leaseOf(String key, Duration limit);

  /** Requests that a lease is revoked, which deletes its keys. */
  void revoke(String lease, Duration limit);

  /** Whether the store confirms that a lease no longer exists. */
  boolean isRevoked(String lease, Duration limit);

  /**
   * Passes the current state of {@code key} and every later change to {@code changes}, in order,
   * even while some members are down.
   *
   * @return ends the watch
   */
  Runnable watch(String key, Consumer<Entry> changes);

  @Override
  void close();
}
