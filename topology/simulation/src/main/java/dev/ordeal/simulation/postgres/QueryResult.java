package dev.ordeal.simulation.postgres;

import dev.ordeal.environment.running.ChangeStream;
import java.util.List;

/** The result of a login or a statement. */
public sealed interface QueryResult {
  /** The login succeeded. */
  record Ready() implements QueryResult {}

  /**
   * A statement succeeded.
   *
   * @param value the value read, or 1 after a successful compare-and-set
   */
  record Done(String node, int timeline, long value) implements QueryResult {}

  /** The server is a replica and did not attempt the write. */
  record InRecovery() implements QueryResult {}

  /** {@code lsn} in bytes: the flushed position of a primary, the replayed one of a replica. */
  record View(boolean recovery, int timeline, long lsn, boolean streaming) implements QueryResult {}

  record Names(List<String> names) implements QueryResult {}

  record Numbers(List<Long> numbers) implements QueryResult {}

  record Changes(ChangeStream.Batch batch) implements QueryResult {}

  /** The statement failed with the SQLSTATE {@code state}; the session stays open. */
  record Failed(String state, String message) implements QueryResult {}

  /** The login failed or the session ended, with the SQLSTATE {@code state}. */
  record Ended(String state, String message) implements QueryResult {}
}
