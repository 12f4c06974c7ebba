package dev.ordeal.contracts.postgres;

import dev.ordeal.agent.configuration.BootstrapSection;
import dev.ordeal.agent.cycle.Postgres;
import dev.ordeal.agent.postgres.PostgresServer;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.contracts.postgres.ServerFixture.Commit;
import dev.ordeal.contracts.postgres.ServerFixture.Node;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.postgresql.PGConnection;

/** A node of the contract with a real server on this machine. */
final class RealNode implements Node {
  private static final String HOST = "127.0.0.1";
  private static final Duration POLL_INTERVAL = Duration.ofMillis(2);

  private final World world;
  private final String name;
  private final int port;
  private final Path folder;
  private final Map<String, String> passwords;
  private final List<PostgresServer> agents = new ArrayList<>();
  private final List<Socket> idleSockets = new ArrayList<>();
  private final List<Connection> keptSessions = new ArrayList<>();
  private List<String> baseBackupOptions = List.of("--checkpoint=fast");
  private BootstrapSection bootstrap =
      new BootstrapSection(
          Map.of(),
          List.of("--data-checksums", "--encoding=UTF8", "--no-sync"),
          Optional.empty(),
          List.of(),
          Optional.empty(),
          false);

  RealNode(World world, String name, int port, Path folder, Map<String, String> passwords) {
    this.world = world;
    this.name = name;
    this.port = port;
    this.folder = folder;
    this.passwords = passwords;
  }

  /** The data directory. */
  Path data() {
    return folder.resolve(name);
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public Postgres postgres() {
    return agents.isEmpty() ? anotherAgent() : agents.getFirst();
  }

  @Override
  public Postgres anotherAgent() {
    PostgresServer agent = new PostgresServer(world, settings());
    agents.add(agent);
    return agent;
  }

  /** Sets the pg_basebackup options of agents created from now on. */
  void copyWith(String... options) {
    baseBackupOptions = List.of(options);
  }

  /** Sets the bootstrap method of agents created from now on. */
  void bootstrapWith(BootstrapSection how) {
    bootstrap = how;
  }

  /** Runs statements as the superuser, each in its own transaction. */
  void run(String... statements) {
    try (Connection session = open(ServerFixture.LIMIT);
        Statement statement = session.createStatement()) {
      for (String each : statements) {
        statement.execute(each);
      }
    } catch (SQLException e) {
      throw new AssertionError(name + " refuses", e);
    }
  }

  /** Runs {@code sql} in a session that stays open until the end of the test. */
  Connection keepsSession(String sql) {
    try {
      Connection session = open(ServerFixture.LIMIT);
      keptSessions.add(session);
      try (Statement statement = session.createStatement()) {
        statement.execute(sql);
      }
      return session;
    } catch (SQLException e) {
      throw new AssertionError(name + " refuses", e);
    }
  }

  /** Creates the table {@code report}, and uses it here in a transaction that never times out. */
  void readsReport(RealNode primary, String sql) {
    run("ALTER SYSTEM SET max_standby_streaming_delay = -1", "SELECT pg_reload_conf()");
    primary.run("CREATE TABLE report AS SELECT generate_series(1, 10) AS n");
    Lsn end = primary.postgres().inspect().wal().position().orElseThrow();
    ServerFixture.until(
        world,
        POLL_INTERVAL,
        () -> postgres().inspect().wal().replayed().orElseThrow().compareTo(end) >= 0);
    keepsSession("BEGIN; " + sql);
  }

  @Override
  public void holdUpReplay(Node primary) {
    readsReport((RealNode) primary, "TABLE report");
    ((RealNode) primary).run("DROP TABLE report");
  }

  private ServerSettings settings() {
    return new ServerSettings(
        "contract",
        name,
        data(),
        new ServerSettings.Programs(Path.of("/usr/lib/postgresql/bin"), Map.of()),
        new ServerSettings.Configuration(data().resolve("postgresql.conf"), Optional.empty()),
        new ServerSettings.Address(HOST, port, HOST, false),
        new ServerSettings.Logins(
            user("postgres", "POSTGRES"),
            user("replicator", "REPLICATOR"),
            user("rewind_user", "REWIND_USER"),
            "postgres",
            folder.resolve(name + ".pgpass")),
        new ServerSettings.ReplicaMethods(List.of("basebackup"), Map.of(), baseBackupOptions),
        new ServerSettings.Commands(Map.of(), Optional.empty(), Optional.empty()),
        bootstrap);
  }

  private ServerSettings.User user(String role, String password) {
    return new ServerSettings.User(
        role, Optional.ofNullable(passwords.get(password)), new TreeMap<>());
  }

  /** PostgreSQL recycles the old segments under new names. */
  @Override
  public void removeOldWal() {
    run(
        "ALTER SYSTEM SET wal_keep_size = 0",
        "SELECT pg_reload_conf()",
        "SELECT pg_switch_wal()",
        "CHECKPOINT",
        "SELECT pg_switch_wal()",
        "CHECKPOINT");
  }

  @Override
  public boolean hasHistoryOf(int timeline) {
    return Files.exists(data().resolve("pg_wal/%08X.history".formatted(timeline)));
  }

  @Override
  public boolean hasWalOf(int timeline) {
    String begin = "%08X".formatted(timeline);
    try (Stream<Path> files = Files.list(data().resolve("pg_wal"))) {
      return files
          .map(file -> String.valueOf(file.getFileName()))
          .anyMatch(name -> name.startsWith(begin) && !name.endsWith(".history"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public String host() {
    return HOST;
  }

  @Override
  public int port() {
    return port;
  }

  @Override
  public void createTable() {
    run("CREATE TABLE contract (number bigint, id bigserial)");
  }

  @Override
  public Commit write(long number, Duration limit) {
    try (Connection session = open(limit);
        Statement statement = session.createStatement()) {
      return insert(statement, number);
    } catch (SQLException e) {
      return Commit.REFUSED;
    }
  }

  private static Commit insert(Statement statement, long number) {
    try {
      statement.execute("INSERT INTO contract VALUES (" + number + ")");
      return Commit.ACKNOWLEDGED;
    } catch (SQLException e) {
      boolean lost = e.getSQLState().startsWith("08") || e.getSQLState().startsWith("57");
      return lost ? Commit.UNKNOWN : Commit.REFUSED;
    }
  }

  @Override
  public void connectWithoutLogin() {
    try {
      idleSockets.add(new Socket(HOST, port));
    } catch (IOException e) {
      // The server no longer listens.
    }
  }

  @Override
  public List<Long> rows() {
    List<Long> rows = new ArrayList<>();
    try (Connection session = open(ServerFixture.LIMIT);
        Statement statement = session.createStatement();
        ResultSet found = statement.executeQuery("SELECT number FROM contract ORDER BY id")) {
      while (found.next()) {
        rows.add(found.getLong(1));
      }
      return rows;
    } catch (SQLException e) {
      throw new AssertionError(name + " does not answer", e);
    }
  }

  /** Starts logical replication for a client that never confirms a change. */
  Connection consumeWithoutConfirming() throws SQLException {
    run("SELECT pg_create_logical_replication_slot('feed', 'test_decoding')");
    Properties properties = new Properties();
    properties.setProperty("replication", "database");
    properties.setProperty("assumeMinServerVersion", "10");
    properties.setProperty("preferQueryMode", "simple");
    Connection session = open(ServerFixture.LIMIT, properties);
    session
        .unwrap(PGConnection.class)
        .getCopyAPI()
        .copyDual("START_REPLICATION SLOT feed LOGICAL 0/0");
    return session;
  }

  private Connection open(Duration limit) throws SQLException {
    return open(limit, new Properties());
  }

  private Connection open(Duration limit, Properties properties) throws SQLException {
    String seconds = Long.toString(Math.max(1, limit.toSeconds()));
    properties.setProperty("user", "postgres");
    properties.setProperty("password", passwords.getOrDefault("POSTGRES", ""));
    properties.setProperty("connectTimeout", seconds);
    properties.setProperty("socketTimeout", seconds);
    return DriverManager.getConnection(
        "jdbc:postgresql://" + HOST + ":" + port + "/postgres", properties);
  }

  @Override
  public void kill() {
    kill(processes());
  }

  private void kill(List<ProcessHandle> all) {
    all.forEach(ProcessHandle::destroyForcibly);
    ServerFixture.until(world, POLL_INTERVAL, () -> all.stream().noneMatch(ProcessHandle::isAlive));
  }

  @Override
  public void awaitWaitingCommit() {
    ServerFixture.until(world, POLL_INTERVAL, () -> find("wait_event = 'SyncRep'").isPresent());
  }

  @Override
  public void killBackend() {
    process("query LIKE 'INSERT%' AND state = 'active'").destroyForcibly();
  }

  /**
   * Freezes the startup process and removes the promotion signal file, as if the startup process
   * had already read that file.
   */
  @Override
  public void startPromotion(TaskGroup agent, Runnable promotion) {
    freeze("startup");
    agent.spawn("promotion", promotion);
    Path signalFile = data().resolve("promote");
    ServerFixture.until(world, POLL_INTERVAL, () -> Files.exists(signalFile));
    RealServers.run("rm", signalFile.toString());
  }

  /** The postmaster kills a frozen child after 5 s. */
  @Override
  public void crash() {
    kill(List.of(process("backend_type = 'checkpointer'")));
  }

  /** The server process that matches {@code condition} in {@code pg_stat_activity}. */
  private ProcessHandle process(String condition) {
    return find(condition)
        .orElseThrow(() -> new AssertionError(name + " has no process where " + condition));
  }

  private Optional<ProcessHandle> find(String condition) {
    try (Connection session = open(ServerFixture.LIMIT);
        Statement statement = session.createStatement();
        ResultSet found =
            statement.executeQuery("SELECT pid FROM pg_stat_activity WHERE " + condition)) {
      return found.next() ? ProcessHandle.of(found.getLong(1)) : Optional.empty();
    } catch (SQLException e) {
      throw new AssertionError(name + " does not answer", e);
    }
  }

  /**
   * Freezes the postmaster first: then no child is new, and none that ends vanishes before its
   * signal, since nobody collects it.
   */
  @Override
  public void freeze() {
    freeze(processes().subList(0, 1));
    freeze(processes());
  }

  @Override
  public Runnable freeze(ServerFixture.ServerProcess which) {
    ProcessHandle frozen =
        switch (which) {
          case POSTMASTER -> processes().getFirst();
          case CHECKPOINTER -> process("backend_type = 'checkpointer'");
          case STARTUP -> process("backend_type = 'startup'");
        };
    freeze(List.of(frozen));
    return () -> RealServers.run("kill", "-CONT", Long.toString(frozen.pid()));
  }

  /** Freezes one server process until the server is killed. */
  void freeze(String type) {
    freeze(List.of(process("backend_type = '" + type + "'")));
  }

  private static void freeze(List<ProcessHandle> all) {
    List<String> command = new ArrayList<>(List.of("kill", "-STOP"));
    all.forEach(each -> command.add(Long.toString(each.pid())));
    RealServers.run(command.toArray(String[]::new));
  }

  /** The postmaster first, so that it cannot start more children. */
  private List<ProcessHandle> processes() {
    Optional<ProcessHandle> first =
        agents.stream()
            .flatMap(agent -> agent.process().stream())
            .findFirst()
            .flatMap(ProcessHandle::of);
    return first
        .map(handle -> Stream.concat(Stream.of(handle), handle.descendants()).toList())
        .orElse(List.of());
  }

  void closeSessions() {
    agents.forEach(PostgresServer::close);
    for (Connection session : keptSessions) {
      try {
        session.close();
      } catch (SQLException e) {
        throw new AssertionError(e);
      }
    }
    for (Socket socket : idleSockets) {
      try {
        socket.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
