package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Impairment;
import dev.ordeal.agent.policy.model.Impairment.Kind;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.postgres.process.ServerProcess;
import dev.ordeal.agent.postgres.process.ServerStateTracker;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.Role;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Checks in the background what clients need and the agent's open sessions do not: a new
 * connection, a login, and a flush to the disk of the WAL.
 */
public final class ServerHealth {
  private static final Duration CONNECTION_LIMIT = Duration.ofSeconds(5);

  /** SQL states of a file that is forbidden, of a failed system call, and of corruption. */
  private static final List<String> OWN_CAUSES = List.of("42501", "58", "XX");

  private static final Impairment NO_CONNECTION =
      new Impairment(Kind.FAULT, "postgres does not accept new connections");
  private static final Impairment NO_FLUSH =
      new Impairment(Kind.FAULT, "the disk of pg_wal does not complete writes");

  /** The cause may be load, a user's lock or an authentication service. */
  private static final Impairment SLOW_LOGIN =
      new Impairment(Kind.WARNING, "postgres does not complete the agent's login");

  private final TaskGroup group;
  private final ServerProcess postmaster;
  private final DataFiles directory;
  private final LocalQueries queries;
  private final Supplier<DynamicSettings> settings;
  private final ServerStateTracker state;
  private final RepeatedCheck disk;
  private final List<RepeatedCheck> checks;
  private boolean begun;
  private long starts;
  private Optional<Lsn> flushed = Optional.empty();
  private Optional<Impairment> queryFailure = Optional.empty();

  /** Empty unless the last status query was answered. */
  private volatile Optional<Role> role = Optional.empty();

  private volatile boolean closed;

  ServerHealth(
      World world, TaskGroup group, ServerComponents.Ports ports, ServerStateTracker state) {
    this.group = group;
    this.postmaster = ports.postmaster();
    this.directory = ports.directory();
    this.queries = ports.queries();
    this.settings = ports.configuration()::dynamic;
    this.state = state;
    this.disk = new RepeatedCheck(world, settings, this::flush, NO_FLUSH);
    this.checks =
        List.of(
            new RepeatedCheck(world, settings, this::logIn, SLOW_LOGIN),
            new RepeatedCheck(world, settings, this::connect, NO_CONNECTION),
            disk);
  }

  /** The most serious result; returns at once. The first call starts the checks. */
  public synchronized Optional<Impairment> impairment() {
    if (!begun) {
      begun = true;
      for (RepeatedCheck check : checks) {
        group.spawn(
            "health checks",
            () -> check.run(group, () -> isUp() && postmaster.isAlive(), () -> closed));
      }
    }
    if (starts != state.starts()) {
      starts = state.starts();
      checks.forEach(RepeatedCheck::forget);
      queryFailure = Optional.empty();
    }
    return Stream.concat(
            checks.stream().flatMap(check -> check.impairment().stream()), queryFailure.stream())
        .filter(_ -> isUp())
        .max(Comparator.comparing(Impairment::preventsService).thenComparing(Impairment::lasted));
  }

  /** A disk to which the server has flushed more WAL is at most slow. */
  synchronized void queryAnswered(Role as, Optional<Lsn> position) {
    role = Optional.of(as);
    queryFailure = Optional.empty();
    if (!position.equals(flushed)) {
      flushed = position;
      disk.progressed();
    }
  }

  /** Whether the server has answered with an error that no start or stop causes. */
  static boolean isRefusal(SQLException error) {
    return !hasState(error, List.of("08", "57P"));
  }

  synchronized void queryFailed(SQLException error) {
    role = Optional.empty();
    queryFailure =
        isRefusal(error)
            ? Optional.of(described(Kind.WARNING, "the agent cannot query postgres", error))
            : Optional.empty();
  }

  public void close() {
    closed = true;
  }

  private boolean isUp() {
    ServerState now = state.get();
    return now == ServerState.RUNNING || now == ServerState.STARTING;
  }

  private Optional<Impairment> connect() {
    return queries.answersNewConnection(CONNECTION_LIMIT)
        ? Optional.empty()
        : Optional.of(NO_CONNECTION);
  }

  /** An error may concern only the agent's file. If it concerns the WAL too, the server ends. */
  private Optional<Impairment> flush() {
    try {
      directory.probeWalDisk();
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(described(Kind.WARNING, "the agent cannot write to pg_wal", e));
    }
  }

  private Optional<Impairment> logIn() {
    try {
      if (state.get() == ServerState.RUNNING || postmaster.takesConnections()) {
        queries.logIn();
      }
      return Optional.empty();
    } catch (SQLException e) {
      if (LocalQueries.CANNOT_CONNECT_NOW.equals(e.getSQLState())) {
        return role.map(as -> smartShutdown(as, e));
      }
      return Optional.of(
          hasState(e, OWN_CAUSES)
              ? described(Kind.FAULT, "postgres refuses logins", e)
              : described(Kind.WARNING, "the agent cannot log in", e));
    }
  }

  /**
   * Other shutdowns and crash recovery end the agent's sessions. These must not hold up a server
   * that the agent will not restart.
   */
  private Impairment smartShutdown(Role as, SQLException refusal) {
    if (as != Role.PRIMARY || settings.get().paused()) {
      queries.close();
    }
    return described(Kind.SHUTDOWN, "postgres refuses logins", refusal);
  }

  private static boolean hasState(SQLException error, List<String> prefixes) {
    return prefixes.stream().anyMatch(String.valueOf(error.getSQLState())::startsWith);
  }

  private static Impairment described(Kind kind, String what, Exception error) {
    return new Impairment(
        kind, what + ": " + String.valueOf(error.getMessage()).lines().findFirst().orElse(""));
  }
}
