package dev.ordeal.simulation.zookeeper;

import dev.ordeal.agent.zookeeper.ZooKeeperApi.Operation;
import dev.ordeal.simulation.network.Connection;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A member's end of the connection of one client. Requests are executed and answered in their
 * order: a read or a ping waits for the writes before it, and the member then answers it alone.
 */
final class ClientHandler {
  static final int PACKET_BYTES = 300;

  private final SimulatedZooKeeper cluster;
  private final ZooKeeperServer server;
  private final Connection connection;
  private final Deque<Request> requests = new ArrayDeque<>();
  private Response.@Nullable Connected session;
  private @Nullable Watch watch;
  private boolean closing;

  private record Watch(String path, Consumer<DataTree.Change> onChange) {}

  /** A request that is not answered yet. */
  private static final class Request {
    /** Starts the request; it completes at once unless it needs the leader. */
    final Consumer<Consumer<Response>> work;

    final boolean isWrite;
    final Consumer<Response> answer;
    boolean started;
    @Nullable Response response;

    Request(Consumer<Consumer<Response>> work, boolean isWrite, Consumer<Response> answer) {
      this.work = work;
      this.isWrite = isWrite;
      this.answer = answer;
    }
  }

  ClientHandler(SimulatedZooKeeper cluster, ZooKeeperServer server, Connection connection) {
    this.cluster = cluster;
    this.server = server;
    this.connection = connection;
    connection.serveBy(this);
  }

  /** Creates a session. This and every other {@code answer} runs at the client. */
  void open(Duration requested, Consumer<Response> answer) {
    Duration timeout = cluster.negotiate(requested);
    role()
        .ifPresent(role ->
            role.submit(
                new LoggedTransaction.CreateSession(cluster.nextSession(), timeout),
                response -> connected(response, answer)));
  }

  void resume(long id, Duration requested, Consumer<Response> answer) {
    Duration timeout = cluster.negotiate(requested);
    server.disconnect(id);
    role()
        .ifPresent(role ->
            role.revalidate(
                id,
                timeout,
                live ->
                    connected(
                        live ? new Response.Connected(id, timeout) : new Response.SessionExpired(),
                        answer)));
  }

  private void connected(Response response, Consumer<Response> answer) {
    connection.answer(PACKET_BYTES, () -> answer.accept(response));
    if (response instanceof Response.Connected connected) {
      session = connected;
    } else {
      close();
    }
  }

  void ping(Consumer<Response> answer) {
    local(_ -> new Response.Done(), answer);
  }

  void read(List<String> nodes, List<String> parents, Consumer<Response> answer) {
    local(tree -> new Response.Found(tree.read(nodes, parents)), answer);
  }

  void stat(String path, Consumer<Response> answer) {
    local(tree -> new Response.Stat(tree.at(path), server.appliedIndex()), answer);
  }

  /** Adds a persistent, recursive watch; {@code onChange} runs at the client. */
  void watch(String path, Consumer<DataTree.Change> onChange, Consumer<Response> answer) {
    local(
        _ -> {
          watch = new Watch(path, onChange);
          return new Response.Done();
        },
        answer);
  }

  void multi(List<Operation> operations, Consumer<Response> answer) {
    write(new LoggedTransaction.Multi(session().session(), operations), answer);
  }

  void closeSession(Consumer<Response> answer) {
    closing = true;
    write(new LoggedTransaction.CloseSession(session().session()), answer);
  }

  private void local(Function<DataTree, Response> work, Consumer<Response> answer) {
    receive(new Request(done -> done.accept(work.apply(server.tree())), false, answer));
  }

  private void write(LoggedTransaction transaction, Consumer<Response> answer) {
    receive(new Request(done -> role().ifPresent(r -> r.submit(transaction, done)), true, answer));
  }

  private void receive(Request request) {
    role()
        .ifPresent(role -> {
          role.touch(session().session(), session().timeout());
          requests.add(request);
          proceed();
        });
  }

  private void proceed() {
    while (!requests.isEmpty()) {
      Request first = requests.getFirst();
      start(first);
      Response response = first.response;
      if (response == null) {
        requests.stream().takeWhile(request -> request.isWrite).toList().forEach(this::start);
        return;
      }
      requests.removeFirst();
      connection.answer(PACKET_BYTES, () -> first.answer.accept(response));
      if (response instanceof Response.SessionMoved || closing && requests.isEmpty()) {
        close();
      }
    }
  }

  private void start(Request request) {
    if (!request.started) {
      request.started = true;
      request.work.accept(response -> {
        request.response = response;
        if (request.isWrite) {
          proceed();
        }
      });
    }
  }

  void report(DataTree.Change change) {
    Watch set = watch;
    if (set != null
        && (set.path().equals("/") || (change.path() + "/").startsWith(set.path() + "/"))) {
      connection.answer(PACKET_BYTES, () -> set.onChange().accept(change));
    }
  }

  /** Whether the connection belongs to a session that its client has not asked to close. */
  boolean holds(long id) {
    return session != null && session.session() == id && !closing;
  }

  void close() {
    requests.clear();
    connection.closeByServer();
    server.forget(this);
  }

  /** The role of the member; if it serves no clients, the connection is closed. */
  private Optional<EnsembleRole> role() {
    Optional<EnsembleRole> role = server.serving().filter(_ -> connection.isOpenAtServer());
    if (role.isEmpty()) {
      close();
    }
    return role;
  }

  private Response.Connected session() {
    if (session == null) {
      throw new IllegalStateException("a request came before the session was established");
    }
    return session;
  }
}
