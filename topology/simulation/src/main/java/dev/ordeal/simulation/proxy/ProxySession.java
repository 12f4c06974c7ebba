package dev.ordeal.simulation.proxy;

import dev.ordeal.environment.configuration.ProxyModel.Listener;
import dev.ordeal.simulation.network.Connection;
import dev.ordeal.simulation.network.ConnectionAttempt;
import dev.ordeal.simulation.postgres.Query;
import dev.ordeal.simulation.postgres.QueryResult;
import dev.ordeal.simulation.postgres.SqlPort;
import dev.ordeal.world.Moment;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A session through the proxy, which forwards messages in both directions. It connects within
 * {@code timeout connect}, with retries, each after a pause of at most a second if the server
 * refused, and the last one to another server if the proxy has {@code option redispatch}.
 */
final class ProxySession implements SqlPort {
  private static final long LONGEST_TURN_AROUND_NANOS = 1_000_000_000;

  private final SimulatedProxy proxy;
  private final ProxyListener port;
  private final Connection client;
  private final Listener plan;
  private Optional<Consumer<QueryResult>> pendingLogin = Optional.empty();
  private Optional<BackendServer> server = Optional.empty();
  private @Nullable Connection serverConnection;
  private Moment lastMessage;
  private int attempt;
  private boolean ended;

  ProxySession(SimulatedProxy proxy, ProxyListener port, Connection client) {
    this.proxy = proxy;
    this.port = port;
    this.client = client;
    this.plan = port.settings();
    this.lastMessage = proxy.now();
    client.whenLostByServer(this::end);
    connect(Optional.empty());
  }

  private void connect(Optional<BackendServer> excluded) {
    Optional<BackendServer> chosen = ended ? Optional.empty() : port.choose(excluded);
    if (chosen.isEmpty()) {
      end();
      return;
    }
    int attemptNumber = ++attempt;
    server.ifPresent(before -> before.remove(this));
    server = chosen;
    chosen.get().add(this);
    ConnectionAttempt connecting =
        chosen
            .get()
            .connect(
                opened -> opened(attemptNumber, opened),
                () -> retry(attemptNumber, turnAroundNanos()));
    proxy.after(
        plan.connectTimeout().toNanos(),
        () -> {
          if (attemptNumber == attempt && serverConnection == null) {
            connecting.giveUp();
            retry(attemptNumber, 0);
          }
        });
  }

  private long turnAroundNanos() {
    return Math.min(plan.connectTimeout().toNanos(), LONGEST_TURN_AROUND_NANOS);
  }

  private void retry(int number, long pause) {
    if (number != attempt || ended) {
      return;
    }
    int attemptNumber = ++attempt;
    if (number > plan.retries()) {
      end();
      return;
    }
    Optional<BackendServer> excluded =
        plan.redispatch() && number == plan.retries() ? server : Optional.empty();
    proxy.after(
        pause,
        () -> {
          if (attemptNumber == attempt) {
            attempt = number;
            connect(excluded);
          }
        });
  }

  private void opened(int number, Connection opened) {
    if (number != attempt || ended) {
      opened.closeByClient();
      return;
    }
    serverConnection = opened;
    lastMessage = proxy.now();
    opened.whenLostByClient(this::end);
    pendingLogin.ifPresent(answer -> SqlPort.login(opened, forwarded(answer)));
  }

  @Override
  public void login(Consumer<QueryResult> answer) {
    Connection open = serverConnection;
    if (open == null) {
      pendingLogin = Optional.of(answer);
    } else {
      SqlPort.login(open, forwarded(answer));
    }
  }

  /** The proxy forwards messages without a delay. */
  @Override
  public long workNanos() {
    return 0;
  }

  @Override
  public void submit(Query query, Consumer<QueryResult> answer) {
    Connection open = serverConnection;
    if (open == null) {
      throw new IllegalStateException("a statement before the login");
    }
    SqlPort.submit(open, query, forwarded(answer));
  }

  /** Notes a message from the client now, and the answer when it passes. */
  private Consumer<QueryResult> forwarded(Consumer<QueryResult> answer) {
    lastMessage = proxy.now();
    return result -> {
      lastMessage = proxy.now();
      answer.accept(result);
    };
  }

  /** How long no message has passed; 0 until the server is connected. */
  long idleNanos() {
    return serverConnection == null ? 0 : proxy.now().since(lastMessage).toNanos();
  }

  /** Closes both connections. */
  void end() {
    if (!ended) {
      ended = true;
      attempt++;
      server.ifPresent(behind -> behind.remove(this));
      client.closeByServer();
      Connection open = serverConnection;
      if (open != null) {
        open.closeByClient();
      }
    }
  }
}
