package dev.ordeal.live.sessions;

/** The SQL fragments that the workload and the probes share. */
public final class Sql {
  /** The timeline that a server in recovery follows, or that a primary writes on. */
  public static final String TIMELINE =
      "case when pg_is_in_recovery()"
          + " then coalesce((select received_tli from pg_stat_wal_receiver),"
          + " (select timeline_id from pg_control_checkpoint()))"
          + " else ('x' || left(pg_walfile_name(pg_current_wal_insert_lsn()), 8))::bit(32)::int"
          + " end";

  /** The same, for statements that only a primary executes. */
  public static final String WRITTEN_TIMELINE =
      "('x' || left(pg_walfile_name(pg_current_wal_insert_lsn()), 8))::bit(32)::int";

  /** The start of the postmaster in microseconds; it tells servers apart where addresses do not. */
  public static final String START_TIME =
      "(extract(epoch from pg_postmaster_start_time()) * 1000000)::bigint";

  /** The columns that identify the server of a statement. */
  static final String SERVER = "host(inet_server_addr()), " + START_TIME;

  /**
   * Reads get those columns and the timeline from a view: Pgpool-II sends every statement to the
   * primary in which it sees a volatile function or a system catalog.
   */
  static final String SERVER_VIEW =
      "create or replace view PREFIX_server (address, start_time, timeline) as select %s, %s;"
          .formatted(SERVER, TIMELINE);

  private Sql() {}
}
