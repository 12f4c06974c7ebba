package dev.ordeal.agent.etcd;

import dev.ordeal.agent.store.MemberFailure;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The operations of etcd's v3 API that {@link EtcdStore} needs, on one member. Each call waits at
 * most for its limit. Reads are linearizable.
 */
public interface EtcdMemberApi extends AutoCloseable {
  /**
   * Reads all entries below {@code prefix} at one revision; the keys are returned without the
   * prefix.
   */
  Range range(String prefix, Duration limit) throws MemberFailure;

  /** Applies all writes if every condition holds, else none. */
  Transacted transact(List<Condition> when, List<Write> then, Duration limit) throws MemberFailure;

  /** Writes one key unconditionally. */
  void put(Write.Put write, Duration limit) throws MemberFailure;

  /** Grants a lease of at least {@code seconds} and returns its ID. */
  long grant(long seconds, Duration limit) throws MemberFailure;

  /** Renews a lease and returns its time to live in seconds, 0 if it has expired. */
  long keepAlive(long lease, Duration limit) throws MemberFailure;

  /** Remaining whole seconds of a lease without renewing it, -1 if it has expired. */
  long timeToLive(long lease, Duration limit) throws MemberFailure;

  /**
   * Watches the keys below {@code prefix} from now on and resumes after interruptions. Member keys
   * may be left out.
   */
  void follow(String prefix, Follower follower);

  @Override
  void close();

  /** A key's value, its revision and its lease, 0 for none. */
  record Entry(String value, long modRevision, long lease) {}

  /** The entries below a prefix. */
  record Range(Map<String, Entry> entries, long revision) {}

  /** Whether the conditions held, and etcd's revision afterwards. */
  record Transacted(boolean succeeded, long revision) {}

  /** A condition of a transaction. */
  sealed interface Condition {
    String key();

    /** The key does not exist. */
    record Absent(String key) implements Condition {}

    /** The key was last changed at that revision; 0 while it does not exist. */
    record Unchanged(String key, long modRevision) implements Condition {}

    /** The key has that value. */
    record Holds(String key, String value) implements Condition {}
  }

  /** A change in a transaction. */
  sealed interface Write {
    String key();

    /**
     * Sets a key.
     *
     * @param lease lease with which the key expires; 0 for none
     */
    record Put(String key, String value, long lease) implements Write {}

    /** Removes a key. */
    record Delete(String key) implements Write {}
  }

  /** Receives changes, from any thread. */
  interface Follower {
    /** {@code key}, without the prefix, was changed by the revision. */
    void changed(String key, long revision);

    /** The watch has started or resumed; changes may have been missed. */
    void interrupted();
  }
}
