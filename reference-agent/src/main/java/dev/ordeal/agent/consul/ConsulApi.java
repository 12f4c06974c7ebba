package dev.ordeal.agent.consul;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The requests of Consul's HTTP API that the agent needs, on one Consul agent. Each call is one
 * request and waits at most for its limit. Keys have no leading slash.
 */
public interface ConsulApi extends AutoCloseable {
  /** Identifies the Consul agent in messages. */
  String address();

  /** {@code GET /v1/kv/PREFIX?recurse}: all keys below {@code prefix} at one index. */
  Listing list(String prefix, Consistency consistency, Duration limit) throws ConsulFailure;

  /**
   * As {@link #list}, as a blocking query: answers when the index of the listing exceeds {@code
   * index}, or else after {@code wait} and up to a sixteenth more.
   */
  Listing listAfter(
      String prefix, Consistency consistency, long index, Duration wait, Duration limit)
      throws ConsulFailure;

  /** {@code PUT /v1/txn}: applies all operations in their order, or none. */
  Outcome transact(List<Operation> operations, Duration limit) throws ConsulFailure;

  /**
   * {@code PUT /v1/session/create} with the behavior {@code delete}.
   *
   * @return the session's ID
   * @throws ConsulFailure with status 500 and a text such as {@code Invalid Session TTL
   *     '1000000000', must be between [10s=24h0m0s]} if the servers refuse the time to live
   */
  String createSession(SessionRequest session, Duration limit) throws ConsulFailure;

  /** {@code PUT /v1/session/renew/ID}; false if the session does not exist. */
  boolean renewSession(String session, Duration limit) throws ConsulFailure;

  /** {@code PUT /v1/agent/service/register}; replaces a service with the same ID. */
  void register(Service service, Duration limit) throws ConsulFailure;

  /** {@code PUT /v1/agent/service/deregister/ID}; an unknown ID is no error. */
  void deregister(String serviceId, Duration limit) throws ConsulFailure;

  @Override
  void close();

  /** Which server answers a read. */
  enum Consistency {
    /** The leader, after a majority has confirmed that it still leads. */
    CONSISTENT,
    /** The server that believes to be the leader. */
    DEFAULT,
    /** Any server, even without a leader. */
    STALE
  }

  /**
   * A key.
   *
   * @param modifyIndex Raft index of its last change
   * @param session the session that has locked it
   */
  record Entry(String value, long modifyIndex, Optional<String> session) {}

  /**
   * The keys below a prefix.
   *
   * @param entries by key, without the prefix
   * @param index {@code X-Consul-Index}: that of the last change or deletion below the prefix
   */
  record Listing(Map<String, Entry> entries, long index) {}

  /**
   * @param timeToLive as sent; the servers end the session after twice this time
   * @param lockDelay how long the session's keys cannot be locked after its end
   * @param checks health checks whose failure ends the session
   */
  record SessionRequest(
      String name, Duration timeToLive, Duration lockDelay, List<String> checks) {}

  /**
   * An operation of a transaction. The text of a failed check begins with {@code key "}, {@code
   * failed to check}, {@code failed index check} or {@code failed session check}.
   */
  sealed interface Operation {
    String key();

    /** {@code check-not-exists}. */
    record CheckNotExists(String key) implements Operation {}

    /** {@code check-index}: fails if the key is absent or has another modify index. */
    record CheckIndex(String key, long modifyIndex) implements Operation {}

    /** {@code check-session}: fails if the key is absent or not locked by that session. */
    record CheckSession(String key, String session) implements Operation {}

    /** {@code set}: keeps the key's session. If nothing changes, neither does the modify index. */
    record Put(String key, String value) implements Operation {}

    /**
     * {@code lock}: as {@link Put}, and the key ends with the session. Fails with {@code invalid
     * session "ID"}, {@code failed to lock key "K", lock is already held} if another session has
     * locked it, or {@code failed to lock key "K" due to lock delay}.
     */
    record Lock(String key, String value, String session) implements Operation {}

    /** {@code delete}: succeeds also if the key is absent or locked. */
    record Delete(String key) implements Operation {}
  }

  /** The answer to a transaction. */
  sealed interface Outcome {
    /**
     * Status 200.
     *
     * @param modifyIndex the greatest among the keys that were checked, set or locked; 0 if none
     */
    record Applied(long modifyIndex) implements Outcome {}

    /** Status 409: nothing was changed. */
    record RolledBack(List<Failed> errors) implements Outcome {}
  }

  /**
   * An operation that failed.
   *
   * @param operation its position, from 0
   * @param what Consul's text
   */
  record Failed(int operation, String what) {}

  /** A service with an HTTP check; other clients may change its tags. */
  record Service(
      String id, String name, String address, int port, List<String> tags, HttpCheck check) {}

  /**
   * @param interval a duration in Consul's syntax, such as {@code 5s}
   * @param deregisterAfter how long the check may fail before Consul removes the service
   */
  record HttpCheck(
      String url, String interval, Duration deregisterAfter, Optional<String> tlsServerName) {}
}
