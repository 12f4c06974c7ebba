package dev.ordeal.simulation;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.running.ChangeStream;
import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.names.Lsn;
import dev.ordeal.simulation.network.Connection;
import dev.ordeal.simulation.network.ConnectionAttempt;
import dev.ordeal.simulation.network.Network;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.simulation.postgres.Query;
import dev.ordeal.simulation.postgres.QueryResult;
import dev.ordeal.simulation.postgres.SqlPort;
import dev.ordeal.world.DurationText;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.SimulatedWorld;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A client session that runs one statement at a time. Outcomes are classified as in containers: an
 * error reported by a running server is definite, everything else is indefinite.
 */
final class SimulatedSession implements Session {
  private static final String LOST = "08006";
  private static final String REFUSED = "08001";

  private final Mailbox<QueryResult> inbox;
  private @Nullable Connection connection;
  private Optional<String> servedBy = Optional.empty();

  /**
   * Connects and logs in over {@code link}.
   *
   * @throws SessionFailure when that fails; always definite
   */
  SimulatedSession(
      SimulatedWorld world, Network network, OsProcess client, Link link, Duration limit)
      throws SessionFailure {
    this.inbox = world.mailbox();
    ConnectionAttempt attempt =
        network.connect(
            client,
            link,
            this::opened,
            () -> inbox.put(new QueryResult.Ended(REFUSED, link.destination() + " refused")));
    Optional<QueryResult> result = inbox.take(limit);
    if (result.isPresent() && result.get() instanceof QueryResult.Ready) {
      return;
    }
    attempt.giveUp();
    close();
    if (result.isPresent() && result.get() instanceof QueryResult.Ended ended) {
      throw failure(ClientOutcome.DEFINITE, ended.state(), ended.message());
    }
    throw failure(ClientOutcome.DEFINITE, "timeout", "no session within the time limit");
  }

  private void opened(Connection opened) {
    connection = opened;
    opened.whenLostByClient(
        () -> inbox.put(new QueryResult.Ended(LOST, "the connection was closed")));
    SqlPort.login(opened, inbox::put);
  }

  @Override
  public Optional<String> servedBy() {
    return servedBy;
  }

  @Override
  public Served append(String writer, long number, Duration limit) throws SessionFailure {
    QueryResult.Done done = ask(new Query.Append(writer, number), limit);
    return new Served(done.node(), done.timeline());
  }

  @Override
  public Read readLatest(String writer, Duration limit) throws SessionFailure {
    QueryResult.Done done = ask(new Query.ReadLatest(writer), limit);
    return new Read(done.node(), done.timeline(), done.value());
  }

  @Override
  public Read readRegister(String key, Duration limit) throws SessionFailure {
    QueryResult.Done done = ask(new Query.ReadRegister(key), limit);
    return new Read(done.node(), done.timeline(), done.value());
  }

  @Override
  public Served writeRegister(String key, long value, Duration limit) throws SessionFailure {
    QueryResult.Done done = ask(new Query.WriteRegister(key, value), limit);
    return new Served(done.node(), done.timeline());
  }

  @Override
  public Swapped compareAndSet(String key, long expected, long value, Duration limit)
      throws SessionFailure {
    QueryResult.Done done = ask(new Query.CompareAndSet(key, expected, value), limit);
    return new Swapped(done.node(), done.timeline(), done.value() == 1);
  }

  /** Creates the workload's tables. */
  void createTables(Duration limit) throws SessionFailure {
    ask(new Query.CreateTables(), limit);
  }

  /** This session as that of the consumer of {@code slot}. */
  ChangeStream consuming(String slot) {
    return new ChangeStream() {
      @Override
      public Batch read(Duration limit) throws SessionFailure {
        return ask(new Query.ReadChanges(slot), QueryResult.Changes.class, limit).batch();
      }

      @Override
      public void confirm(Lsn position, Duration limit) throws SessionFailure {
        ask(new Query.ConfirmChanges(slot, position.bytes()), limit);
      }

      @Override
      public void close() {
        SimulatedSession.this.close();
      }
    };
  }

  private QueryResult.Done ask(Query query, Duration limit) throws SessionFailure {
    QueryResult.Done done = ask(query, QueryResult.Done.class, limit);
    servedBy = Optional.of(done.node());
    return done;
  }

  private <T> T ask(Query query, Class<T> success, Duration limit) throws SessionFailure {
    Connection open = connection;
    if (open == null) {
      throw failure(ClientOutcome.DEFINITE, LOST, "the session is closed");
    }
    SqlPort.submit(open, query, inbox::put);
    Optional<QueryResult> result = inbox.take(limit);
    if (result.filter(success::isInstance).isPresent()) {
      return success.cast(result.get());
    }
    if (result.filter(QueryResult.Failed.class::isInstance).isEmpty()) {
      close();
    }
    if (result.isEmpty()) {
      throw failure(
          ClientOutcome.INDEFINITE, "timeout", "no answer within " + DurationText.of(limit));
    }
    switch (result.get()) {
      case QueryResult.Failed(String state, String message) ->
          throw failure(ClientOutcome.DEFINITE, state, message);
      case QueryResult.Ended(String state, String message) ->
          throw failure(ClientOutcome.INDEFINITE, state, message);
      default -> throw new IllegalStateException("no answer to " + query + ": " + result.get());
    }
  }

  private static SessionFailure failure(ClientOutcome outcome, String error, String message) {
    return new SessionFailure(outcome, error, message, null);
  }

  @Override
  public void close() {
    Connection open = connection;
    connection = null;
    if (open != null) {
      open.closeByClient();
    }
  }
}
