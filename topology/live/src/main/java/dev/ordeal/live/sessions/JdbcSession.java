package dev.ordeal.live.sessions;

import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.world.DurationText;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;

/** A session over one JDBC connection; every operation is one statement and one round trip. */
final class JdbcSession implements Session {
  private final Connection connection;
  private final WorkloadStatements sql;
  private final ServingNodes nodes;
  private final Optional<String> clientAddress;
  private final Map<String, PreparedStatement> prepared = new HashMap<>();
  private volatile Optional<String> servedBy = Optional.empty();

  /** The result row of a statement; {@code value} is 0 where the statement returns none. */
  private record Row(@Nullable String address, long startTime, int timeline, long value) {}

  private record Answer(Optional<String> node, int timeline, long value) {}

  JdbcSession(
      Connection connection,
      WorkloadStatements sql,
      ServingNodes nodes,
      Optional<String> clientAddress) {
    this.clientAddress = clientAddress;
    this.connection = connection;
    this.sql = sql;
    this.nodes = nodes;
  }

  @Override
  public Optional<String> servedBy() {
    return servedBy;
  }

  @Override
  public Optional<String> clientAddress() {
    return clientAddress;
  }

  @Override
  public Served append(String writer, long number, Duration limit) throws SessionFailure {
    return served(execute(limit, sql.append, writer, number));
  }

  @Override
  public Read readLatest(String writer, Duration limit) throws SessionFailure {
    return read(execute(limit, sql.readLatest, writer));
  }

  @Override
  public Read readRegister(String key, Duration limit) throws SessionFailure {
    return read(execute(limit, sql.readRegister, key));
  }

  @Override
  public Served writeRegister(String key, long value, Duration limit) throws SessionFailure {
    return served(execute(limit, sql.writeRegister, key, value));
  }

  @Override
  public Swapped compareAndSet(String key, long expected, long value, Duration limit)
      throws SessionFailure {
    Answer answer =
        expected == 0
            ? execute(limit, sql.swapFromZero, key, value)
            : execute(limit, sql.swap, value, key, expected);
    return new Swapped(answer.node(), answer.timeline(), answer.value() == 1);
  }

  @Override
  public void close() {
    try {
      // Abort, not close: a peer that reads nothing must not block the client.
      connection.abort(Runnable::run);
    } catch (SQLException e) {
      // The connection is gone already.
    }
  }

  private static Served served(Answer answer) {
    return new Served(answer.node(), answer.timeline());
  }

  private static Read read(Answer answer) {
    return new Read(answer.node(), answer.timeline(), answer.value());
  }

  private Answer execute(Duration limit, String text, Object... arguments) throws SessionFailure {
    Row row = query(limit, text, arguments);
    // After the statement's limit has been lifted: this may ask the nodes.
    servedBy = nodes.of(row.address(), row.startTime());
    return new Answer(servedBy, row.timeline(), row.value());
  }

  private Row query(Duration limit, String text, Object... arguments) throws SessionFailure {
    JdbcDeadlines.Abort abort = JdbcDeadlines.after(limit, connection);
    try (abort) {
      PreparedStatement statement = prepared(text);
      for (int i = 0; i < arguments.length; i++) {
        statement.setObject(i + 1, arguments[i]);
      }
      Row row = row(statement, sql.isAdmitted(text));
      if (ClientErrors.isUnreplicated(statement.getWarnings())) {
        servedBy = nodes.of(row.address(), row.startTime());
        throw new SessionFailure(
            ClientOutcome.INDEFINITE,
            ClientErrors.UNREPLICATED,
            "committed, but the wait for synchronous replication was canceled",
            statement.getWarnings());
      }
      return row;
    } catch (SQLException e) {
      abort.close();
      if (abort.fired()) {
        if (sql.sharesDatabase && !sql.isAdmitted(text)) {
          Thread.ofVirtual().name("cancel").start(this::cancel);
        }
        throw new SessionFailure(
            ClientOutcome.INDEFINITE,
            ClientErrors.TIMEOUT,
            "no answer within " + DurationText.of(limit),
            e);
      }
      throw new SessionFailure(
          ClientErrors.ofStatement(e.getSQLState()),
          ClientErrors.name(e),
          String.valueOf(e.getMessage()),
          e);
    }
  }

  /** A backend that waits for a lock outlives its client, and only writes are limited otherwise. */
  private void cancel() {
    try {
      ((BaseConnection) connection).getQueryExecutor().sendQueryCancel();
    } catch (SQLException e) {
      // The server is not reachable, so no retry reaches it either.
    }
  }

  private static Row row(PreparedStatement statement, boolean isSecond) throws SQLException {
    statement.execute();
    if (isSecond) {
      statement.getMoreResults();
    }
    try (ResultSet rows = statement.getResultSet()) {
      rows.next();
      boolean hasValue = rows.getMetaData().getColumnCount() > 3;
      return new Row(
          rows.getString(1), rows.getLong(2), rows.getInt(3), hasValue ? rows.getLong(4) : 0);
    }
  }

  private PreparedStatement prepared(String text) throws SQLException {
    PreparedStatement statement = prepared.get(text);
    if (statement == null) {
      statement = connection.prepareStatement(text);
      prepared.put(text, statement);
    } else {
      statement.clearWarnings();
    }
    return statement;
  }
}
