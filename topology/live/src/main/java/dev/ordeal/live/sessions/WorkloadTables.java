package dev.ordeal.live.sessions;

import dev.ordeal.environment.running.Probes;
import dev.ordeal.environment.running.RowSummary;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import dev.ordeal.names.Lsn;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/** The tables of the workload and the probes, and the function by which a probe writes. */
public final class WorkloadTables {
  private static final String DEFINITIONS =
      """
      create table if not exists PREFIX_append (
        id bigint generated always as identity primary key,
        writer text not null,
        number bigint not null,
        at timestamptz not null default clock_timestamp());
      create index if not exists PREFIX_append_by_writer on PREFIX_append (writer, number);
      create table if not exists PREFIX_register (key text primary key, value bigint not null);
      create table if not exists PREFIX_probe (
        id bigint generated always as identity,
        at timestamptz not null default clock_timestamp());
      -- A row of its own each time: an update would wait for one that hangs.
      create or replace function PREFIX_write_probe() returns int language plpgsql as $$
        declare timeline int;
        begin
          insert into PREFIX_probe default values returning %s into timeline;
          return timeline;
        end $$;
      """
              .formatted(Sql.WRITTEN_TIMELINE)
          + Sql.SERVER_VIEW;

  /**
   * Admits three writes at a time. Their locks last until the commit has ended, so the backends of
   * clients that have given up count too, also behind a pooler and on a stalled disk.
   */
  private static final String ADMISSION =
      """
      create function PREFIX_admit() returns void language plpgsql as $$
      begin
        for attempt in 1..10 loop
          for place in 1..3 loop
            if pg_try_advisory_xact_lock(hashtext('PREFIX_'), place) then return; end if;
          end loop;
          perform pg_sleep(0.01);
        end loop;
        raise too_many_connections using message = 'earlier writes of Ordeal are still waiting';
      end $$;
      """;

  /** Clients may log in as another user, whom a connection pooler may replace again. */
  private static final String GRANTS =
      "grant usage on schema SCHEMA to public; grant all on all tables in schema SCHEMA to public";

  /** The driver's property for the schema in which the tables are. */
  public static final String SCHEMA = "currentSchema";

  /** A property of a login: the beginning of all names, in a database that is not Ordeal's. */
  public static final String PREFIX = "ordealPrefix";

  private static final String TRUNCATE = "truncate PREFIX_append, PREFIX_register, PREFIX_probe;";
  private static final String DROP =
      "drop view if exists PREFIX_server; drop function if exists PREFIX_write_probe, PREFIX_admit;"
          + " drop table if exists PREFIX_append, PREFIX_register, PREFIX_probe;";

  private WorkloadTables() {}

  /** Fails if any of the names exists. */
  public static String creation(String prefix) {
    return (DEFINITIONS + ADMISSION)
        .replace(" if not exists", "")
        .replace(" or replace", "")
        .replace("PREFIX_", prefix);
  }

  /** Calls every function that the clients need, and those of the sensors if there are any. */
  public static String rehearsal(String prefix, boolean hasSensors) {
    return "select %1$sadmit(), %1$swrite_probe(), %2$s;".formatted(prefix, Sql.SERVER)
        + (hasSensors
            ? "select *, pg_current_wal_lsn(), pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()"
                + " from "
                + prefix
                + "server;"
            : "");
  }

  public static String removal(String prefix) {
    return DROP.replace("PREFIX_", prefix);
  }

  public static String prefix(Login login) {
    return login.properties().getOrDefault(PREFIX, "");
  }

  /**
   * Creates the login's schema, if it names one, and the tables that are missing, and empties all
   * of them.
   *
   * @return the WAL position after that
   */
  public static Lsn create(Endpoint endpoint, Login login, Duration limit) throws SQLException {
    try (Connection connection = JdbcConnector.open(endpoint, login, new Properties(), limit);
        Statement statement = connection.createStatement()) {
      connection.setNetworkTimeout(Runnable::run, (int) limit.toMillis());
      String schema = login.properties().get(SCHEMA);
      if (schema != null) {
        createSchema(statement, schema);
      }
      statement.execute((DEFINITIONS + TRUNCATE).replace("PREFIX_", ""));
      if (schema != null) {
        statement.execute(GRANTS.replace("SCHEMA", schema));
      }
      try (ResultSet row = statement.executeQuery("select pg_current_wal_insert_lsn()")) {
        row.next();
        return Lsn.parse(row.getString(1));
      }
    }
  }

  /** {@code if not exists} would need the right to create it even if it exists. */
  private static void createSchema(Statement statement, String schema) throws SQLException {
    try (ResultSet row = statement.executeQuery("select current_schema()")) {
      if (row.next() && schema.equals(row.getString(1))) {
        return;
      }
    }
    statement.execute("create schema " + schema);
  }

  /**
   * What a failed query proves: a replica that was promoted before it had the tables has lost all
   * rows.
   */
  public static Optional<Probes.Rows> rowsAfter(SQLException error) {
    return Optional.of(RowSummary.of(List.of())).filter(_ -> "42P01".equals(error.getSQLState()));
  }
}
