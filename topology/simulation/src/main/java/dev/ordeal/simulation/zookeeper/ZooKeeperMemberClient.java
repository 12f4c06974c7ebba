package dev.ordeal.simulation.zookeeper;

import dev.ordeal.agent.store.MemberFailure;
import dev.ordeal.agent.zookeeper.ZooKeeperApi;
import dev.ordeal.environment.Link;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.network.ConnectionAttempt;
import dev.ordeal.simulation.network.Network;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.SimulatedWorld;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * An agent's client of one member. A request that gets no answer may still be executed.
 *
 * <p>Replaces ZooKeeper's client library. Not simulated: its threads and buffers.
 */
final class ZooKeeperMemberClient implements ZooKeeperApi {
  private final SimulatedWorld world;
  private final Network network;
  private final OsProcess process;
  private final Link link;
  private final LongSupplier agentDelay;

  /**
   * @param agentDelay the delay of the process before it sends a transaction that changes nodes, in
   *     nanoseconds; called for each one
   */
  ZooKeeperMemberClient(
      SimulatedZooKeeper cluster, OsProcess process, NodeName member, LongSupplier agentDelay) {
    this.world = cluster.world();
    this.network = cluster.network();
    this.process = process;
    this.link = new Link(process.host().name(), member.value(), cluster.clientPort());
    this.agentDelay = agentDelay;
  }

  @Override
  public Connection open(Duration timeout, Duration limit) throws MemberFailure {
    return connect((member, answer) -> member.open(timeout, answer), limit);
  }

  @Override
  public Connection resume(Session session, Duration limit) throws MemberFailure {
    return connect(
        (member, answer) -> member.resume(session.id(), session.timeout(), answer), limit);
  }

  private Connection connect(ClientConnection.Request handshake, Duration limit)
      throws MemberFailure {
    long end = world.nanos() + limit.toNanos();
    Mailbox<Optional<Calls>> results = world.mailbox();
    ConnectionAttempt attempt =
        network.connect(
            process,
            link,
            opened -> results.put(Optional.of(new Calls(opened))),
            () -> results.put(Optional.empty()));
    Optional<Optional<Calls>> result = results.take(limit);
    attempt.giveUp();
    Calls calls =
        result
            .orElseThrow(() -> unreachable("no connection within the time limit"))
            .orElseThrow(() -> unreachable("connection refused"));
    try {
      Response.Connected connected =
          calls.call(handshake, Response.Connected.class, Duration.ofNanos(end - world.nanos()));
      return new SessionConnection(
          calls, new Session(connected.session(), "", connected.timeout()));
    } catch (MemberFailure e) {
      calls.connection.close();
      throw e;
    }
  }

  private static MemberFailure unreachable(String why) {
    return new MemberFailure(MemberFailure.Kind.UNREACHABLE, why);
  }

  @Override
  public String toString() {
    return link.destination() + ":" + link.port();
  }

  /** Blocking calls over one connection. */
  private final class Calls {
    final ClientConnection connection;
    @Nullable Watcher watcher;

    /** An empty response stands for the end of the connection. */
    private final List<Mailbox<Optional<Response>>> pending = new ArrayList<>();

    Calls(dev.ordeal.simulation.network.Connection opened) {
      this.connection = new ClientConnection(world, opened, this::ended);
    }

    private void ended() {
      pending.forEach(responses -> responses.put(Optional.empty()));
      if (watcher != null) {
        watcher.ended();
      }
    }

    <T extends Response> T call(ClientConnection.Request request, Class<T> type, Duration limit)
        throws MemberFailure {
      if (!connection.isOpen()) {
        throw unreachable("the connection was lost");
      }
      Mailbox<Optional<Response>> responses = world.mailbox();
      pending.add(responses);
      connection.send(request, response -> responses.put(Optional.of(response)));
      Optional<Optional<Response>> result =
          responses.take(limit.isNegative() ? Duration.ZERO : limit);
      pending.remove(responses);
      Response response =
          result
              .orElseThrow(() -> unreachable("no answer within the time limit"))
              .orElseThrow(() -> unreachable("the connection was lost"));
      return switch (response) {
        case Response.SessionExpired _ ->
            throw new MemberFailure(MemberFailure.Kind.LEASE_GONE, "the session has expired");
        case Response.SessionMoved _ -> throw unreachable("the session has moved");
        case Response.Invalid(String why) ->
            throw new MemberFailure(MemberFailure.Kind.REFUSED, why);
        default -> type.cast(response);
      };
    }
  }

  private final class SessionConnection implements Connection {
    private final Calls calls;
    private final Session session;

    SessionConnection(Calls calls, Session session) {
      this.calls = calls;
      this.session = session;
    }

    @Override
    public Session session() {
      return session;
    }

    @Override
    public boolean isOpen() {
      return calls.connection.isOpen();
    }

    @Override
    public Snapshot read(List<String> nodes, List<String> parents, Duration limit)
        throws MemberFailure {
      return calls
          .call(
              (member, answer) -> member.read(nodes, parents, answer), Response.Found.class, limit)
          .snapshot();
    }

    @Override
    public Outcome multi(List<Operation> operations, Duration limit) throws MemberFailure {
      long delay = 0;
      if (!operations.stream().allMatch(Operation.Check.class::isInstance)) {
        delay = agentDelay.getAsLong();
        world.sleep(Duration.ofNanos(delay));
      }
      List<Operation> sent = List.copyOf(operations);
      return calls
          .call(
              (member, answer) -> member.multi(sent, answer),
              Response.Transacted.class,
              limit.minusNanos(delay))
          .outcome();
    }

    @Override
    public void watch(String path, Watcher watcher, Duration limit) throws MemberFailure {
      calls.watcher = watcher;
      calls.call(
          calls.connection.watch(path, change -> watcher.changed(change.path(), change.zxid())),
          Response.Done.class,
          limit);
    }

    @Override
    public void closeSession(Duration limit) throws MemberFailure {
      try {
        calls.call(ClientHandler::closeSession, Response.Done.class, limit);
      } finally {
        disconnect();
      }
    }

    @Override
    public void disconnect() {
      calls.connection.close();
    }
  }
}
