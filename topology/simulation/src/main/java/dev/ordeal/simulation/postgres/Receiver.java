package dev.ordeal.simulation.postgres;

/** What a commit can wait for: PostgreSQL tells replication clients apart by name alone. */
interface Receiver {
  /** Its {@code application_name}. */
  String name();

  /** The position that it has confirmed. */
  long flushed();
}
