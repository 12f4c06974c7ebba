package dev.ordeal.environment.running;

import java.time.Duration;
import java.util.Optional;

/**
 * A client session, used by one task. Every operation is one transaction and waits at most for its
 * limit; after a failure the session is unusable, unless a read-only server refused a write.
 */
public interface Session extends AutoCloseable {
  /**
   * The node that gave the latest result; empty before the first, or if it is unknown. Behind a
   * pooler it may change with each operation.
   */
  Optional<String> servedBy();

  /** The address that the proxy sees; empty if all clients share one. */
  default Optional<String> clientAddress() {
    return Optional.empty();
  }

  /** Inserts {@code number} for {@code writer}. */
  Served append(String writer, long number, Duration limit) throws SessionFailure;

  /** The largest number of {@code writer}; 0 if there is none. */
  Read readLatest(String writer, Duration limit) throws SessionFailure;

  /** The value of a register; 0 if it was never written. */
  Read readRegister(String key, Duration limit) throws SessionFailure;

  Served writeRegister(String key, long value, Duration limit) throws SessionFailure;

  /** Sets the register to {@code value} if it holds {@code expected}. */
  Swapped compareAndSet(String key, long expected, long value, Duration limit)
      throws SessionFailure;

  @Override
  void close();

  /** A write was acknowledged on {@code timeline}, by {@code node} if that is known. */
  record Served(Optional<String> node, int timeline) {
    public Served(String node, int timeline) {
      this(Optional.of(node), timeline);
    }
  }

  /** {@code node}, if it is known, answered {@code value}. */
  record Read(Optional<String> node, int timeline, long value) {
    public Read(String node, int timeline, long value) {
      this(Optional.of(node), timeline, value);
    }
  }

  /** Whether the register was set; if not, nothing changed. */
  record Swapped(Optional<String> node, int timeline, boolean swapped) {
    public Swapped(String node, int timeline, boolean swapped) {
      this(Optional.of(node), timeline, swapped);
    }
  }
}
