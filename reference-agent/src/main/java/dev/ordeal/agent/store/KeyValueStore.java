package dev.ordeal.agent.store;

import dev.ordeal.agent.cycle.Lease;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.StoreCapability;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The keys of one cluster in a replicated store. Keys are relative to the cluster's prefix: {@code
 * leader}, {@code members/node1}.
 *
 * <p>Methods are called from several tasks at once. Each retries, with any member of the store,
 * until its limit, and then throws {@link PortFailure.Unavailable}: the request may have taken
 * effect, or still take effect later. {@link PortFailure.Refused} means that it had no effect.
 * Messages begin with "could not", followed by {@code what} if the method has that parameter.
 *
 * <p>Every store guarantees:
 *
 * <ul>
 *   <li>Reads and transactions are atomic and linearizable; without a majority they fail.
 *   <li>Every put gives its key a greater revision than the key ever had, even if the value is the
 *       same or the key was deleted in between. Revisions are positive. They go back only if the
 *       store is restored from a snapshot or replaced.
 *   <li>The keys under a lease are deleted together when it ends. It ends if {@link #renew} is not
 *       called for its time to live, even while the process runs.
 * </ul>
 *
 * <p>No store guarantees that a lease lasts for its time to live: it may be ended from outside.
 */
public interface KeyValueStore extends AutoCloseable {

  /** Constant; does not contact the store. */
  Set<StoreCapability> capabilities();

  /** Reads all keys. Needs no lease. */
  Map<String, Entry> read(Duration limit);

  /**
   * Applies all writes if every condition holds, else none. No key is written twice. Needs no lease
   * of its own.
   *
   * @param what for messages, such as {@code "write /sync"}
   * @throws PortFailure.Refused if the conditions hold but the lease of a put has ended; a store
   *     that cannot evaluate conditions for an ended lease refuses in either case
   */
  Outcome transact(String what, List<Condition> when, List<Write> then, Duration limit);

  /** Writes one key unconditionally. */
  default void put(String what, Write.Put write, Duration limit) {
    transact(what, List.of(), List.of(write), limit);
  }

  /**
   * Obtains a new lease. Earlier leases of this client keep their keys until they end by
   * themselves.
   */
  Lease grant(Duration timeToLive, Duration limit);

  /**
   * Renews a lease of this client at the store's leader.
   *
   * @return false if the lease has ended, or no longer has the time to live that was granted
   */
  boolean renew(LeaseId lease, Duration limit);

  /**
   * Minimum remaining time of any lease, in whole seconds; empty if it does not exist. Only with
   * {@link StoreCapability#LEASE_LEFT}.
   */
  default Optional<Duration> leaseLeft(LeaseId lease, Duration limit) {
    throw new UnsupportedOperationException("this store does not report the time left of a lease");
  }

  /** Reports changes from now on, and resumes after interruptions. Called at most once. */
  void watch(Watcher watcher);

  /**
   * Receives each new value of this node's member key before it is written, for a store with a
   * service catalog. Returns at once and does not throw.
   */
  default void advertise(String name, Map<String, Object> member) {}

  /** Ends this client's tasks and connections. An agent that exits does not call this. */
  @Override
  void close();

  /** A key's value, the revision of its last put, and its lease or {@link LeaseId#NONE}. */
  record Entry(String value, long revision, LeaseId lease) {}

  /**
   * The result of a transaction.
   *
   * @param revision if it succeeded, the new revision of the key of its last put; otherwise, or
   *     without a put, unspecified
   * @param repeated whether an earlier attempt got no answer, so that a condition may have failed
   *     because of that attempt's own writes
   */
  record Outcome(boolean succeeded, long revision, boolean repeated) {}

  /** A condition of a transaction. */
  sealed interface Condition {
    String key();

    /** Whether it holds for the key's entry, which is empty if the key does not exist. */
    default boolean holdsFor(Optional<Entry> entry) {
      return switch (this) {
        case Absent _ -> entry.isEmpty();
        case Unchanged(String _, long revision) ->
            entry.map(Entry::revision).orElse(0L) == revision;
        case Holds(String _, String value) -> entry.map(Entry::value).equals(Optional.of(value));
        case Under(String _, LeaseId lease) -> entry.map(Entry::lease).equals(Optional.of(lease));
      };
    }

    /** The key does not exist. */
    record Absent(String key) implements Condition {}

    /** The key has that revision; 0 if it does not exist. */
    record Unchanged(String key, long revision) implements Condition {}

    /** The key has that value. */
    record Holds(String key, String value) implements Condition {}

    /** The key exists under that lease, which is one of this client. */
    record Under(String key, LeaseId lease) implements Condition {}
  }

  /** A change in a transaction. */
  sealed interface Write {
    String key();

    /**
     * Creates or overwrites a key, whatever lease it had.
     *
     * @param lease {@link LeaseId#NONE} or a lease of this client; of any client with {@link
     *     StoreCapability#HANDOVER}
     */
    record Put(String key, String value, LeaseId lease) implements Write {}

    /** Removes a key if it exists. */
    record Delete(String key) implements Write {}
  }

  /** Receives changes, from any thread, and returns at once. */
  interface Watcher {

    /**
     * A key was written or deleted. Several changes may be reported as one.
     *
     * @param revision that a put has given the key; for a deletion, a number that identifies the
     *     change; 0 if the store does not tell
     */
    void changed(String key, long revision);

    /** The watch has started or resumed; changes may have been missed. */
    void interrupted();
  }
}
