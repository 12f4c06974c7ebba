package dev.ordeal.live.application;

import dev.ordeal.environment.Command;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.sessions.JdbcConnector;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLException;

/** Statements that run in one session, at a server's own address. */
public final class SqlCommand implements Command.Running {
  private static final Duration LOGIN_LIMIT = Duration.ofSeconds(10);

  private final FutureTask<Command.Result> task;
  private volatile @Nullable Statement current;
  private volatile boolean stopped;

  /** Starts them. */
  public SqlCommand(Endpoint server, Login login, Command command) {
    var own =
        new Login(
            command.database().orElse(login.database()),
            login.user(),
            login.password(),
            login.properties(),
            login.admission());
    task = new FutureTask<>(() -> run(server, own, command.parts()));
    Thread.ofVirtual().name("sql " + server).start(task);
  }

  private Command.Result run(Endpoint server, Login login, List<String> statements) {
    var simple = new Properties();
    simple.setProperty("preferQueryMode", "simple");
    try (Connection connection = JdbcConnector.open(server, login, simple, LOGIN_LIMIT);
        Statement statement = connection.createStatement()) {
      current = statement;
      statement.setEscapeProcessing(false);
      statement.setMaxRows(Command.MOST_OUTPUT);
      String output = "";
      for (int i = 0; i < statements.size() && !stopped; i++) {
        output = lastRows(statement, statements.get(i));
      }
      return new Command.Result(Optional.of(0), output);
    } catch (SQLException e) {
      boolean wasAnswered =
          current != null
              && e instanceof PSQLException error
              && error.getServerErrorMessage() != null;
      return new Command.Result(
          Optional.of(1).filter(_ -> wasAnswered), String.valueOf(e.getMessage()));
    }
  }

  /** Of several statements in one string, the last that returns rows counts. */
  private static String lastRows(Statement statement, String sql) throws SQLException {
    String output = "";
    for (boolean hasRows = statement.execute(sql);
        hasRows || statement.getUpdateCount() != -1;
        hasRows = statement.getMoreResults()) {
      if (hasRows) {
        output = rows(statement.getResultSet());
      }
    }
    return output;
  }

  private static String rows(ResultSet rows) throws SQLException {
    var output = new BoundedOutput();
    int columns = rows.getMetaData().getColumnCount();
    while (rows.next() && !output.isFull()) {
      for (int i = 1; i <= columns; i++) {
        output.add(Objects.toString(rows.getString(i), "") + (i < columns ? "|" : "\n"));
      }
    }
    return output.text();
  }

  /**
   * The first column of a query's rows.
   *
   * @throws EnvironmentFailed when it fails, or exceeds {@code limit}
   */
  public static List<Long> numbers(Endpoint server, Login login, String query, Duration limit) {
    var bounded = new Properties();
    bounded.setProperty("socketTimeout", Long.toString(Math.max(1, limit.toSeconds())));
    try (Connection connection = JdbcConnector.open(server, login, bounded, limit);
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      List<Long> numbers = new ArrayList<>();
      while (rows.next()) {
        numbers.add(rows.getLong(1));
      }
      return numbers;
    } catch (SQLException e) {
      throw new EnvironmentFailed(String.valueOf(e.getMessage()), e);
    }
  }

  @Override
  public Optional<Command.Result> await(Duration limit) {
    try {
      return Optional.of(task.get(limit.toNanos(), TimeUnit.NANOSECONDS));
    } catch (TimeoutException | CancellationException e) {
      return Optional.empty();
    } catch (ExecutionException e) {
      return Optional.of(Command.Result.none(String.valueOf(e.getCause())));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  /** Closing the connection alone would leave the statement running on the server. */
  @Override
  public String stop() {
    stopped = true;
    Statement running = current;
    try {
      if (running != null && !task.isDone()) {
        running.cancel();
      }
    } catch (SQLException e) {
      // The session has ended already.
    }
    task.cancel(true);
    return "";
  }
}
