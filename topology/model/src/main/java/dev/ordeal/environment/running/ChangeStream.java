package dev.ordeal.environment.running;

import dev.ordeal.names.Lsn;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A consumer's session on a logical replication slot, used by one task until a call fails. */
public interface ChangeStream extends AutoCloseable {
  /** A row that a writer has inserted. */
  record Append(String writer, long number) {}

  /**
   * Changes in the order of their commits.
   *
   * @param end the WAL position after the last transaction; empty if there was none
   * @param complete false if the size of a batch has ended it before the end of the WAL
   * @param emptied where the tables were emptied for a trial; {@code appends} are the later ones
   */
  record Batch(List<Append> appends, Optional<Lsn> end, boolean complete, Optional<Lsn> emptied) {}

  /** The next changes that have not been confirmed. */
  Batch read(Duration limit) throws SessionFailure;

  /** Advances the slot. */
  void confirm(Lsn position, Duration limit) throws SessionFailure;

  @Override
  void close();
}
