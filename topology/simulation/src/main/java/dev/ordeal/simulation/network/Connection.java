package dev.ordeal.simulation.network;

import dev.ordeal.environment.Link;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * An established connection between two processes. Each end closes independently; the other end
 * learns of it when the packet arrives.
 */
public final class Connection {
  private static final int CLOSE_BYTES = 60;

  private final Network network;
  private final LinkState linkState;
  private final OsProcess client;
  private final OsProcess server;
  private final Pipe requests;
  private final Pipe answers;
  private Runnable onClientLost = () -> {};
  private Runnable onServerLost = () -> {};
  private @Nullable Object service;
  private boolean clientOpen = true;
  private boolean serverOpen = true;

  Connection(Network network, LinkState linkState, OsProcess client, OsProcess server) {
    this.network = network;
    this.linkState = linkState;
    this.client = client;
    this.server = server;
    this.requests = new Pipe(network, this, true);
    this.answers = new Pipe(network, this, false);
    client.add(this);
    server.add(this);
  }

  public Link link() {
    return linkState.link;
  }

  LinkState linkState() {
    return linkState;
  }

  public OsProcess client() {
    return client;
  }

  /** Sets the server-side handler; called by the listener that accepts the connection. */
  public void serveBy(Object served) {
    service = served;
  }

  /**
   * The server-side handler.
   *
   * @throws IllegalStateException when the handler is of another type
   */
  public <T> T service(Class<T> type) {
    Object found = service;
    if (!type.isInstance(found)) {
      throw new IllegalStateException("the connection over " + link() + " is served by " + found);
    }
    return type.cast(found);
  }

  /** {@code action} runs once when the client loses the connection without closing it. */
  public void whenLostByClient(Runnable action) {
    onClientLost = action;
  }

  /** {@code action} runs once when the server loses the connection without closing it. */
  public void whenLostByServer(Runnable action) {
    onServerLost = action;
  }

  public boolean isOpenAtClient() {
    return clientOpen;
  }

  public boolean isOpenAtServer() {
    return serverOpen;
  }

  /** Sends from client to server; {@code arrival} runs when the server processes it. */
  public void request(int bytes, Runnable arrival) {
    request(bytes, 0, arrival);
  }

  /** The same; {@code arrival} runs after {@code workNanos} of processing by the server. */
  public void request(int bytes, long workNanos, Runnable arrival) {
    if (clientOpen) {
      requests.deliver(bytes, workNanos, arrival);
    }
  }

  /**
   * Sends from client to server a message that needs no handler, and therefore no scheduler step.
   * Returns the instant of its arrival; empty where it cannot be sent immediately, and was not
   * sent.
   */
  public OptionalLong inform(int bytes) {
    return clientOpen ? requests.inform(bytes) : OptionalLong.empty();
  }

  /** Sends from server to client; {@code arrival} runs when the client processes it. */
  public void answer(int bytes, Runnable arrival) {
    answer(bytes, 0, arrival);
  }

  /** The same; {@code arrival} runs after {@code workNanos} of processing by the client. */
  public void answer(int bytes, long workNanos, Runnable arrival) {
    if (serverOpen) {
      answers.deliver(bytes, workNanos, arrival);
    }
  }

  public void closeByClient() {
    if (clientOpen) {
      clientOpen = false;
      client.remove(this);
      requests.send(CLOSE_BYTES, this::lostByServer);
    }
  }

  public void closeByServer() {
    if (serverOpen) {
      serverOpen = false;
      server.remove(this);
      answers.send(CLOSE_BYTES, this::lostByClient);
    }
  }

  /** Enables keep-alive probes by the client's kernel (tcp(7), SO_KEEPALIVE). */
  public void keepAliveByClient() {
    new KeepAlive(network, this).begin();
  }

  /** Whether a keep-alive probe of the client's kernel gets any answer. */
  boolean answersProbes() {
    return !linkState.drops(true) && !linkState.drops(false) && server.host().isOn();
  }

  void closeBy(OsProcess process) {
    if (process == client) {
      closeByClient();
    } else {
      closeByServer();
    }
  }

  /** The kernel at one end resets it: a single packet, which is not retransmitted. */
  void resetBy(OsProcess process) {
    vanishAt(process);
    answerByReset(process == server);
  }

  /** The machine of one end is gone: it sends nothing any more. */
  void vanishAt(OsProcess process) {
    if (process == client) {
      clientOpen = false;
      requests.close();
    } else {
      serverOpen = false;
      answers.close();
    }
  }

  /** Resets both ends immediately. */
  public void resetBothEnds() {
    requests.close();
    answers.close();
    lostByClient();
    lostByServer();
  }

  /** A limit on its link has changed. */
  void limitChanged() {
    requests.limitChanged();
    answers.limitChanged();
  }

  /** The receiving process handles a request or an answer. */
  void deliver(boolean request, Runnable arrival) {
    if (request || clientOpen) {
      arrival.run();
    }
  }

  OsProcess receiver(boolean request) {
    return request ? server : client;
  }

  /** Whether the end that receives requests ({@code request}) or answers is closed. */
  boolean isClosedAtReceiver(boolean request) {
    return request ? !serverOpen : !clientOpen;
  }

  /** A closed end answers by a reset, which links can drop. */
  void answerByReset(boolean request) {
    if (linkState.drops(!request)) {
      return;
    }
    network.after(network.latency(linkState), () -> end(request));
  }

  /** Stops all traffic and notifies one end. */
  void end(boolean atClient) {
    requests.close();
    answers.close();
    if (atClient) {
      lostByClient();
    } else {
      lostByServer();
    }
  }

  private void lostByClient() {
    client.handle(() -> {
      if (clientOpen) {
        clientOpen = false;
        client.remove(this);
        onClientLost.run();
      }
    });
  }

  private void lostByServer() {
    server.handle(() -> {
      if (serverOpen) {
        serverOpen = false;
        server.remove(this);
        onServerLost.run();
      }
    });
  }
}
