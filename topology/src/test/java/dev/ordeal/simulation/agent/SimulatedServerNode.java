package dev.ordeal.simulation.agent;

import dev.ordeal.agent.cycle.Postgres;
import dev.ordeal.contracts.postgres.ServerFixture;
import dev.ordeal.contracts.postgres.ServerFixture.Commit;
import dev.ordeal.contracts.postgres.ServerFixture.Node;
import dev.ordeal.contracts.postgres.Settings;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.simulation.delays.DelaySampler;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.network.Connection;
import dev.ordeal.simulation.network.Network;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.simulation.ports.Decorator;
import dev.ordeal.simulation.ports.DisturbedCalls;
import dev.ordeal.simulation.postgres.Query;
import dev.ordeal.simulation.postgres.QueryResult;
import dev.ordeal.simulation.postgres.SimulatedServer;
import dev.ordeal.simulation.postgres.SqlPort;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.TaskGroup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** A node of the contract with a simulated server. */
record SimulatedServerNode(
    SimulatedWorld world,
    SimulatedServer server,
    String name,
    Postgres postgres,
    Network network,
    OsProcess client,
    Function<String, SimulatedServer> servers)
    implements Node {
  private static final String WRITER = "contract";
  private static final int BYTES = 100;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(1);

  SimulatedServerNode(
      SimulatedWorld world,
      Network network,
      SimulatedServer server,
      String name,
      Function<String, SimulatedServer> servers) {
    this(
        world,
        server,
        name,
        agent(world, network, name, servers, new DisturbedCalls(world, name)),
        network,
        new OsProcess(network.host(Network.JUDGE), "client"),
        servers);
  }

  static Postgres agent(
      SimulatedWorld world,
      Network network,
      String name,
      Function<String, SimulatedServer> servers,
      DisturbedCalls calls) {
    OsProcess process = new OsProcess(network.host(name), "agent");
    DelaySampler delays = new DelaySampler(Delays.shipped(), world.random("agent " + name));
    return new SimulatedPostgres(world, network, process, world.group("agent"), servers, delays)
        .connect(Decorator.NONE, calls);
  }

  @Override
  public Postgres anotherAgent() {
    return agent(world, network, name, servers, new DisturbedCalls(world, name));
  }

  @Override
  public void removeOldWal() {
    var parameters = new TreeMap<>(Map.of("wal_keep_size", "0"));
    postgres.configure(Settings.of(parameters, List.of()));
    server.switchWal();
    postgres.checkpoint();
    postgres.checkpoint();
  }

  @Override
  public Runnable freeze(ServerFixture.ServerProcess process) {
    if (process == ServerFixture.ServerProcess.POSTMASTER) {
      server.freezePostmaster();
      return server::thawPostmaster;
    }
    if (process == ServerFixture.ServerProcess.CHECKPOINTER) {
      server.freezeCheckpointer();
      return server::thawCheckpointer;
    }
    server.freezeReplay();
    return server::thawReplay;
  }

  @Override
  public void holdUpReplay(Node primary) {
    server.beginRecoveryConflict();
  }

  @Override
  public boolean hasHistoryOf(int timeline) {
    return server.data().walFolder().hasHistory(timeline);
  }

  @Override
  public boolean hasWalOf(int timeline) {
    try {
      return server.data().timelines().current() >= timeline
          || server.data().walFolder().hasSegmentOf(List.of(timeline));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public String host() {
    return name;
  }

  @Override
  public int port() {
    return ServicePorts.POSTGRESQL;
  }

  @Override
  public void createTable() {
    ask(new Query.CreateTables(), Duration.ofSeconds(5));
  }

  @Override
  public Commit write(long number, Duration limit) {
    return switch (ask(new Query.Append(WRITER, number), limit)) {
      case QueryResult.Done done -> Commit.ACKNOWLEDGED;
      case QueryResult.Ended ended -> ended.state().isEmpty() ? Commit.REFUSED : Commit.UNKNOWN;
      default -> Commit.REFUSED;
    };
  }

  /** A simulated server does not wait for connections that it refuses. */
  @Override
  public void connectWithoutLogin() {
    network.connect(client, link(), _ -> {}, () -> {});
  }

  @Override
  public List<Long> rows() {
    QueryResult result = ask(new Query.Rows(WRITER), Duration.ofSeconds(5));
    if (result instanceof QueryResult.Numbers(List<Long> numbers)) {
      return numbers;
    }
    throw new AssertionError(name + " does not answer: " + result);
  }

  private Link link() {
    return new Link(Network.JUDGE, name, ServicePorts.POSTGRESQL);
  }

  /** Runs a query over a new session; the result has no SQLSTATE where the login failed. */
  private QueryResult ask(Query query, Duration limit) {
    Mailbox<Connection> opened = world.mailbox();
    QueryResult result = askAndStayConnected(query, limit, opened);
    opened.take(Duration.ZERO).ifPresent(Connection::closeByClient);
    return result;
  }

  private QueryResult askAndStayConnected(Query query, Duration limit, Mailbox<Connection> opened) {
    Mailbox<QueryResult> results = world.mailbox();
    network.connect(
        client,
        link(),
        connection -> {
          opened.put(connection);
          login(connection, query, results);
        },
        () -> results.put(new QueryResult.Ended("", "refused")));
    return results.take(limit).orElse(new QueryResult.Ended("08006", "no answer"));
  }

  private static void login(Connection connection, Query query, Mailbox<QueryResult> results) {
    connection.whenLostByClient(() -> results.put(new QueryResult.Ended("08006", "lost")));
    connection.request(
        BYTES,
        () ->
            connection
                .service(SqlPort.class)
                .login(answer ->
                    connection.answer(
                        BYTES,
                        () -> {
                          if (answer instanceof QueryResult.Ready) {
                            submit(connection, query, results);
                          } else {
                            results.put(new QueryResult.Ended("", "not admitted"));
                          }
                        })));
  }

  private static void submit(Connection connection, Query query, Mailbox<QueryResult> results) {
    connection.request(
        BYTES,
        () ->
            connection
                .service(SqlPort.class)
                .submit(query, result -> connection.answer(BYTES, () -> results.put(result))));
  }

  @Override
  public void kill() {
    server.kill();
  }

  @Override
  public void killBackend() {
    if (!server.killBackend()) {
      throw new AssertionError("no session is open at " + name);
    }
  }

  /** Leaves a client session open for {@link #crash}: a login may outlast the promotion. */
  @Override
  public void startPromotion(TaskGroup agent, Runnable promotion) {
    askAndStayConnected(new Query.Rows(WRITER), Duration.ofSeconds(5), world.mailbox());
    agent.spawn("promotion", promotion);
    while (!server.isPromoting()) {
      world.sleep(POLL_INTERVAL);
    }
  }

  @Override
  public void crash() {
    killBackend();
  }

  @Override
  public void freeze() {
    server.freeze();
  }
}
