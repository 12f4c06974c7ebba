package dev.ordeal.live.sessions;

import dev.ordeal.environment.running.ChangeStream;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.names.Lsn;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a slot with the SQL functions of logical decoding. */
record JdbcChangeStream(Connection connection, String slot) implements ChangeStream {
  private static final int MOST_ROWS = 50_000;
  private static final String READ =
      "select lsn::text, data, ordinality"
          + " from pg_logical_slot_peek_changes(?, null, "
          + MOST_ROWS
          + ") with ordinality"
          + " where data like 'COMMIT%' or data like 'table %append: INSERT:%'"
          + " or data like 'table %append, %probe: TRUNCATE:%'";
  private static final Pattern APPEND =
      Pattern.compile("writer\\[text]:'([^']*)' number\\[bigint]:(\\d+)");

  @Override
  public Batch read(Duration limit) throws SessionFailure {
    List<Append> appends = new ArrayList<>();
    Optional<Lsn> end = Optional.empty();
    Optional<Lsn> emptied = Optional.empty();
    long decoded = 0;
    try (var _ = JdbcDeadlines.after(limit, connection);
        PreparedStatement statement = connection.prepareStatement(READ)) {
      statement.setString(1, slot);
      try (ResultSet rows = statement.executeQuery()) {
        while (rows.next()) {
          decoded = rows.getLong(3);
          Matcher row = APPEND.matcher(rows.getString(2));
          if (row.find()) {
            appends.add(new ChangeStream.Append(row.group(1), Long.parseLong(row.group(2))));
          } else if (rows.getString(2).contains(": TRUNCATE:")) {
            appends.clear();
            emptied = Optional.of(Lsn.parse(rows.getString(1)));
          } else {
            end = Optional.of(Lsn.parse(rows.getString(1)));
          }
        }
      }
    } catch (SQLException e) {
      throw failure(e);
    }
    return new Batch(appends, end, decoded < MOST_ROWS, emptied);
  }

  @Override
  public void confirm(Lsn position, Duration limit) throws SessionFailure {
    try (var _ = JdbcDeadlines.after(limit, connection);
        PreparedStatement statement =
            connection.prepareStatement("select pg_replication_slot_advance(?, ?::pg_lsn)")) {
      statement.setString(1, slot);
      statement.setString(2, position.toString());
      statement.execute();
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  static SessionFailure failure(SQLException e) {
    return new SessionFailure(
        ClientErrors.ofStatement(e.getSQLState()),
        ClientErrors.name(e),
        String.valueOf(e.getMessage()),
        e);
  }

  @Override
  public void close() {
    abort(connection);
  }

  static void abort(Connection connection) {
    try {
      connection.abort(Runnable::run);
    } catch (SQLException e) {
      // The connection is gone already.
    }
  }
}
