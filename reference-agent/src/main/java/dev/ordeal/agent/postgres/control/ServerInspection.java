package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.postgres.connection.ServerAnswer;
import dev.ordeal.agent.postgres.storage.ControlData;
import dev.ordeal.names.Role;
import dev.ordeal.world.Moment;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Determines the server's status by SQL while it runs and from its control file while it is down.
 * Keeps the last result.
 */
public final class ServerInspection {

  private final ServerComponents parts;
  private final SynchronousNamesWatch names;

  private volatile Optional<String> systemIdentifier = Optional.empty();
  private volatile Optional<Inspected> last = Optional.empty();
  private volatile boolean replayPaused;

  /** Whether the server has answered the last query with an error. */
  private volatile boolean refused;

  /** The number of server starts at this agent's request to promote, until it shows no effect. */
  private volatile Optional<Long> promotionRequested = Optional.empty();

  /**
   * @param starts number of server starts before the inspection
   * @param asOf when the inspection began that found {@code server}
   * @param repeated whether that was an earlier one
   */
  private record Inspected(Server server, long starts, Moment asOf, boolean repeated) {}

  public ServerInspection(ServerComponents parts) {
    this.parts = parts;
    this.names = new SynchronousNamesWatch(parts);
  }

  public Server inspect() {
    // A user's method may run a server of its own while it creates the data directory.
    if (!parts.state().isBeingCreated() && parts.postmaster().adoptNew()) {
      parts.state().starting(ServerState.STARTING);
    }
    long starts = parts.state().starts();
    Moment begun = parts.world().monotonic();
    boolean requestedBefore = promotionRequested.isPresent();
    Optional<Server> found = parts.postmaster().isAlive() ? running() : Optional.of(down());
    if (requestedBefore && found.filter(server -> server.replication().streaming()).isPresent()) {
      promotionRequested = Optional.empty();
    }
    Inspected seen =
        found
            .map(server -> new Inspected(server, starts, begun, false))
            .or(this::lastRunning)
            .orElseGet(() -> new Inspected(starting(), starts, begun, false));
    last = Optional.of(seen);
    return seen.server();
  }

  /** When the inspection began whose result the last one has repeated; empty if it has not. */
  public Optional<Moment> repeated() {
    return last.filter(Inspected::repeated).map(Inspected::asOf);
  }

  /** The last result; empty before the first inspection. */
  public Optional<Server> last() {
    return last.map(Inspected::server);
  }

  /** Records that the server may have been promoted, even if the request has failed. */
  void promotionRequested() {
    promotionRequested = Optional.of(parts.state().starts());
  }

  /** Empty without an answer. */
  private Optional<Server> running() {
    refused = false;
    try {
      Moment asked = parts.world().monotonic();
      ServerAnswer answer = parts.query(LocalQueries.Session.HEARTBEAT);
      parts.state().answered();
      parts.health().queryAnswered(answer.role(), answer.position());
      parts.configuration().adoptSynchronousNames(answer.names());
      systemIdentifier = answer.instance().systemIdentifier();
      replayPaused = answer.replayPaused();
      parts.directory().growReserve();
      if (answer.role() == Role.PRIMARY) {
        parts.directory().readControlAhead();
      }
      Server seen =
          new Server(
              parts.state().get(),
              Optional.of(answer.role()),
              new Server.Data(
                  Server.DataDirectory.VALID,
                  systemIdentifier,
                  false,
                  parts.directory().hasStandbySignal(),
                  parts.directory().isDiskFull()),
              new Server.Wal(
                  answer.timeline(),
                  answer.position(),
                  answer.received(),
                  answer.replayed(),
                  ancestors(answer)),
              new Server.Replication(
                  parts.configuration().upstream(),
                  answer.streaming(),
                  answer.standbys(),
                  answer.names(),
                  names.effectiveAt(answer, asked)));
      return Optional.of(parts.written().in(seen));
    } catch (SQLException e) {
      refused = ServerHealth.isRefusal(e);
      parts.health().queryFailed(e);
      if (LocalQueries.CANNOT_CONNECT_NOW.equals(e.getSQLState())) {
        parts.state().rejected(parts.world().monotonic());
      }
      return Optional.empty();
    }
  }

  private List<HistoryLine> ancestors(ServerAnswer answer) {
    try {
      return answer.role() == Role.REPLICA && answer.timeline().isPresent()
          ? parts.directory().timelineFiles().history(answer.timeline().get())
          : List.of();
    } catch (IOException _) {
      return List.of();
    }
  }

  /**
   * A running server that does not answer may still accept writes, so its last role is kept, unless
   * this agent has promoted it since: that removes {@code standby.signal} before any write. The
   * file alone is no evidence, since a supposed primary takes a free key without an election.
   */
  private Optional<Inspected> lastRunning() {
    return last.filter(_ -> parts.state().get() == ServerState.RUNNING)
        .filter(seen -> seen.starts() == parts.state().starts() && seen.server().isRunning())
        .map(seen -> {
          boolean promoted =
              seen.server().isReplica()
                  && promotionRequested.equals(Optional.of(seen.starts()))
                  && !parts.directory().hasStandbySignal();
          Server server = promoted ? seen.server().promoted() : seen.server();
          return new Inspected(server, seen.starts(), seen.asOf(), true);
        });
  }

  /** A server that has not answered since its start. It may serve others, but refuse the agent. */
  private Server starting() {
    Server server =
        withoutAnswer(parts.state().unlessTransitional(ServerState.STARTING), Optional.empty());
    boolean isPrimary =
        refused
            && !server.data().standbySignal()
            && parts.postmaster().takesConnections()
            && parts.directory().control().filter(ControlData::isInProduction).isPresent();
    return isPrimary ? server.promoted() : server;
  }

  private Server down() {
    parts.queries().close();
    if (parts.state().isBeingCreated()) {
      return withoutAnswer(parts.state().get(), Optional.empty());
    }
    Optional<ControlData> control = parts.directory().control();
    control.ifPresent(parts.written()::in);
    parts.state().ended(control.map(ControlData::isCleanlyStopped).orElse(true));
    return withoutAnswer(parts.state().get(), control);
  }

  /** The status of a server without an answer. */
  private Server withoutAnswer(ServerState state, Optional<ControlData> control) {
    control.map(ControlData::systemIdentifier).ifPresent(id -> systemIdentifier = Optional.of(id));
    DataFiles directory = parts.directory();
    return new Server(
        state,
        Optional.empty(),
        new Server.Data(
            directory.state(),
            directory.state() == Server.DataDirectory.VALID ? systemIdentifier : Optional.empty(),
            control.map(ControlData::isCleanlyStopped).orElse(false),
            directory.hasStandbySignal(),
            directory.isDiskFull()),
        new Server.Wal(
            control.map(ControlData::latestTimeline),
            control.map(ControlData::position),
            Optional.empty(),
            Optional.empty()),
        new Server.Replication(parts.configuration().upstream(), false, List.of(), ""));
  }

  /** A user may also have paused the replay; the agent must not end that. */
  public boolean replayWaitsForRestart() {
    Optional<ControlData> control = replayPaused ? parts.directory().control() : Optional.empty();
    try {
      return control.isPresent() && parts.queries().hasTooSmallParameters(control.get());
    } catch (SQLException e) {
      return false;
    }
  }
}
