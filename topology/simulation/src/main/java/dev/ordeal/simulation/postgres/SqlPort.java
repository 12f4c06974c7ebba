package dev.ordeal.simulation.postgres;

import dev.ordeal.simulation.network.Connection;
import java.util.function.Consumer;

/** The server side of a client connection: a PostgreSQL backend or a proxy session. */
public interface SqlPort {
  int REQUEST_BYTES = 150;
  int ANSWER_BYTES = 100;

  /** Logs in; answers {@link QueryResult.Ready} or {@link QueryResult.Ended}. */
  void login(Consumer<QueryResult> answer);

  /** A random processing time of one statement. */
  long workNanos();

  /** Runs one statement, after {@link #workNanos} of processing. */
  void submit(Query query, Consumer<QueryResult> answer);

  /** Logs in over an open connection. */
  static void login(Connection open, Consumer<QueryResult> answer) {
    open.request(
        REQUEST_BYTES,
        () -> open.service(SqlPort.class).login(result -> back(open, result, answer)));
  }

  /** Sends a statement after the login. */
  static void submit(Connection open, Query query, Consumer<QueryResult> answer) {
    SqlPort port = open.service(SqlPort.class);
    open.request(
        REQUEST_BYTES,
        port.workNanos(),
        () -> port.submit(query, result -> back(open, result, answer)));
  }

  private static void back(Connection open, QueryResult result, Consumer<QueryResult> answer) {
    open.answer(ANSWER_BYTES, () -> answer.accept(result));
  }
}
