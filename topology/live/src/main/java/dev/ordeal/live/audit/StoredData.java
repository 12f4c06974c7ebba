package dev.ordeal.live.audit;

import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import dev.ordeal.live.sessions.SingleStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the contents of one server as the superuser, for the audit of its integrity. */
record StoredData(Endpoint server, Login login) {
  static final Duration LIMIT = Duration.ofMinutes(30);

  /**
   * A query for each logged table, except that of the sensors, which still write. The sum does not
   * depend on the order of the rows.
   */
  private static final String DIGEST_QUERIES =
      """
      SELECT format('SELECT concat(count(*), ''/'', sum(hashtextextended(ROW(t.*)::text, 0)), '' '', %L::text)
        FROM ONLY %I.%I AS t', concat_ws('.', current_database(), nspname, relname), nspname, relname)
      FROM pg_class AS c JOIN pg_namespace AS n ON n.oid = relnamespace
      WHERE relkind IN ('r', 'm') AND relispopulated AND relpersistence = 'p' AND c.oid >= 16384
        AND NOT (relname = 'probe' AND 'ordeal' IN (current_database(), nspname))
      """;

  StoredData in(String database) {
    return new StoredData(
        server, new Login(database, login.user(), login.password(), login.properties()));
  }

  List<String> databases() throws SQLException {
    return column("SELECT datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2");
  }

  /** A WAL position after all earlier commits, also asynchronous ones. */
  String position() throws SQLException {
    return column("SELECT pg_logical_emit_message(true, 'ordeal', '')").getFirst();
  }

  /** The number and a hash of the rows of every table, by its name. */
  SortedMap<String, String> digests() throws SQLException {
    SortedMap<String, String> digests = new TreeMap<>();
    for (String name : databases()) {
      StoredData database = in(name);
      for (String line : database.column(database.column(DIGEST_QUERIES).toArray(String[]::new))) {
        String[] parts = line.split(" ", 2);
        digests.put(parts[1], parts[0]);
      }
    }
    return digests;
  }

  /** The first column of all rows of these statements. */
  List<String> column(String... statements) throws SQLException {
    String settings =
        "SET max_parallel_workers_per_gather = 0; SET jit = off; SET statement_timeout = 0";
    return SingleStatement.column(
        server, login, Stream.concat(Stream.of(settings), Stream.of(statements)).toList(), LIMIT);
  }
}
