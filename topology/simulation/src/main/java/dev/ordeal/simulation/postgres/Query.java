package dev.ordeal.simulation.postgres;

/** A statement of a session; each is one transaction. */
public sealed interface Query {
  record Append(String writer, long number) implements Query {}

  record ReadLatest(String writer) implements Query {}

  record ReadRegister(String key) implements Query {}

  record WriteRegister(String key, long value) implements Query {}

  record CompareAndSet(String key, long expected, long value) implements Query {}

  /** A sensor's write; answers {@link QueryResult.InRecovery} on a replica. */
  record Probe() implements Query {}

  /** Creates the workload's tables. */
  record CreateTables() implements Query {}

  /** The server's state for the judge; answers {@link QueryResult.View}. */
  record View() implements Query {}

  /** The names of streaming standbys; answers {@link QueryResult.Names}. */
  record Streaming() implements Query {}

  /** All numbers of a writer; answers {@link QueryResult.Numbers}. */
  record Rows(String writer) implements Query {}

  /** The unconfirmed changes of a logical slot; answers {@link QueryResult.Changes}. */
  record ReadChanges(String slot) implements Query {}

  record ConfirmChanges(String slot, long position) implements Query {}
}
