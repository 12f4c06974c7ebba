package dev.ordeal.simulation.postgres;

import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.network.Connection;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The process that serves one connection of a server. */
final class Backend implements SqlPort {
  private final Instance instance;
  private final SimulatedPostmaster postmaster;
  private final Connection connection;
  private boolean loggedIn;
  private boolean ended;
  private Consumer<QueryResult> waiting = result -> {};
  private boolean busy;

  Backend(Instance instance, Connection connection) {
    this.instance = instance;
    this.postmaster = instance.postmaster();
    this.connection = connection;
  }

  @Override
  public void login(Consumer<QueryResult> answer) {
    instance.backends().startLogin(this);
    postmaster.fork(() -> {
      QueryResult result =
          ended
              ? new QueryResult.Ended("57P01", "ended")
              : instance.backends().admit(this, instance.phase());
      loggedIn = result instanceof QueryResult.Ready;
      answer.accept(result);
      if (!loggedIn) {
        connection.closeByServer();
      }
    });
  }

  @Override
  public long workNanos() {
    return postmaster.sample(Delays::query);
  }

  @Override
  public void submit(Query query, Consumer<QueryResult> answer) {
    if (!ended) {
      busy = true;
      waiting = answer;
      instance.statements().execute(query, this::done);
    }
  }

  private void done(QueryResult result) {
    if (!ended && busy) {
      busy = false;
      waiting.accept(result);
    }
  }

  /** Starts a walsender for a standby; {@code answer} gets an empty value where that is refused. */
  void replicate(
      WalReceiver.Request request, BiConsumer<Optional<Timelines>, Optional<WalSender>> answer) {
    instance.backends().startLogin(this);
    postmaster.fork(() -> {
      instance.backends().forget(this);
      Optional<WalSender> sender =
          ended || !instance.phase().acceptsConnections()
              ? Optional.empty()
              : instance.senders().begin(connection, request);
      Optional<Timelines> histories =
          Optional.of(instance.timelines())
              .filter(_ -> !ended && instance.phase().acceptsConnections());
      connection.answer(200, () -> answer.accept(histories, sender));
      sender.ifPresent(WalSender::send);
    });
  }

  /** Ends the session; a running statement is answered with this error. */
  void end(String state, String message) {
    if (ended) {
      return;
    }
    ended = true;
    if (busy) {
      waiting.accept(new QueryResult.Ended(state, message));
    }
    connection.closeByServer();
  }

  void clientLost() {
    // A backend that waits for standbys or for a lock does not notice the loss of its client.
    if (!busy) {
      ended = true;
    }
    instance.backends().forget(this);
  }
}
