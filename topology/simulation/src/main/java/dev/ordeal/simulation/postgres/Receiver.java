package dev.ordeal.simulation.postgres;

/**
 * A replication client whose confirmation a simulated commit can wait for; PostgreSQL tells them
 * apart by name alone.
 */
interface Receiver {
  /** Its {@code application_name}. */
  String name();

  /** The position that it has confirmed. */
  long flushed();
}
