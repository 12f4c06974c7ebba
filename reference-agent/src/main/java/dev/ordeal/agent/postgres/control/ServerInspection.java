package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.postgres.connection.ServerAnswer;
import dev.ordeal.agent.postgres.storage.ControlData;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Determines the server's status by SQL while it runs and from its control file while it is down.
 * Keeps the last result.
 */
public final class ServerInspection {

  private final ServerComponents parts;

  private volatile Optional<String> systemIdentifier = Optional.empty();
  private volatile Optional<Inspected> last = Optional.empty();
  private volatile boolean replayPaused;

  /**
   * @param starts number of server starts before the inspection
   */
  private record Inspected(Server server, long starts) {}

  public ServerInspection(ServerComponents parts) {
    this.parts = parts;
  }

  public Server inspect() {
    long starts = parts.state().starts();
    Server seen = parts.postmaster().isAlive() ? running() : down();
    last = Optional.of(new Inspected(seen, starts));
    return seen;
  }

  /** The last result; empty before the first inspection. */
  public Optional<Server> last() {
    return last.map(Inspected::server);
  }

  /**
   * Records a promotion: if the next query gets no answer, the role from before must not be reused.
   */
  void promoted() {
    last = last.map(seen -> new Inspected(seen.server().promoted(), seen.starts()));
  }

  private Server running() {
    try {
      ServerAnswer answer = parts.query(LocalQueries.Session.HEARTBEAT);
      parts.state().answered();
      parts.probe().connectIfDue();
      parts.configuration().adoptSynchronousNames(answer.names());
      systemIdentifier = answer.instance().systemIdentifier();
      replayPaused = answer.replayPaused();
      parts.directory().growReserve();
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
                  answer.timeline(), answer.position(), answer.received(), answer.replayed()),
              new Server.Replication(
                  parts.configuration().upstream(),
                  answer.streaming(),
                  answer.standbys(),
                  answer.names()));
      return parts.written().in(seen);
    } catch (SQLException e) {
      if (LocalQueries.CANNOT_CONNECT_NOW.equals(e.getSQLState())) {
        parts.state().rejected(parts.world().monotonic());
      }
      return unanswered();
    }
  }

  /**
   * A running server that does not answer may still accept writes, so its last role is kept. If it
   * has not answered since its start, it is starting.
   */
  private Server unanswered() {
    ServerState state = parts.state().get();
    return last.filter(_ -> state == ServerState.RUNNING)
        .filter(seen -> seen.starts() == parts.state().starts())
        .map(Inspected::server)
        .filter(Server::isRunning)
        .orElseGet(() ->
            withoutAnswer(
                parts.state().unlessTransitional(ServerState.STARTING), Optional.empty()));
  }

  private Server down() {
    parts.queries().close();
    if (parts.state().isBeingCreated()) {
      return withoutAnswer(parts.state().get(), Optional.empty());
    }
    Optional<ControlData> control = parts.directory().control();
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
