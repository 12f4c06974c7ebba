package dev.ordeal.simulation.agent;

import dev.ordeal.agent.configuration.SettingRow;
import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.postgres.connection.ServerAnswer;
import dev.ordeal.agent.postgres.connection.SyncRepProcess;
import dev.ordeal.agent.postgres.control.LocalQueries;
import dev.ordeal.agent.postgres.slots.PhysicalSlots;
import dev.ordeal.agent.postgres.storage.ControlData;
import dev.ordeal.simulation.delays.DelaySampler;
import dev.ordeal.simulation.postgres.SimulatedDataDirectory;
import dev.ordeal.simulation.postgres.SimulatedServer;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import dev.ordeal.world.SimulatedWorld;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The agent's statements on a simulated server. */
final class SimulatedQueries implements LocalQueries {
  private final SimulatedWorld world;
  private final SimulatedServer server;
  private final SimulatedLocalSession heartbeat;
  private final SimulatedLocalSession work;
  private final SimulatedLocalSession rest;
  private final SimulatedLocalSession checkpoints;
  private final SimulatedLocalSession logins;
  private long cancellations;

  SimulatedQueries(SimulatedWorld world, SimulatedServer server, DelaySampler delays) {
    this.world = world;
    this.server = server;
    heartbeat = new SimulatedLocalSession(world, server, delays);
    work = new SimulatedLocalSession(world, server, delays);
    rest = new SimulatedLocalSession(world, server, delays);
    logins = new SimulatedLocalSession(world, server, delays);
    checkpoints = new SimulatedLocalSession(world, server, delays);
  }

  @Override
  public ServerAnswer status(Session session) throws SQLException {
    SimulatedLocalSession chosen =
        switch (session) {
          case HEARTBEAT -> heartbeat;
          case WORK -> work;
          case REST -> rest;
        };
    return chosen.reach().views().status();
  }

  /** Takes no time, since its caller holds a monitor. */
  @Override
  public int replayedTimeline() throws SQLException {
    if (!server.acceptsLogins() || !server.acceptsConnections()) {
      throw new SQLException("could not connect", SimulatedLocalSession.CONNECTION_FAILURE);
    }
    return server.data().replayedTimeline();
  }

  @Override
  public boolean answersNewConnection(Duration limit) {
    Moment end = world.monotonic().plus(limit);
    while (server.isAlive() && !server.acceptsLogins()) {
      if (!world.monotonic().isBefore(end)) {
        return false;
      }
      world.sleep(SimulatedLocalSession.POLL_INTERVAL);
    }
    return true;
  }

  @Override
  public void logIn() throws SQLException {
    logins.close();
    logins.connect();
  }

  @Override
  public Optional<Long> requestPromotion() throws SQLException {
    work.reach().promote();
    return Optional.of(server.incarnation());
  }

  @Override
  public void checkpoint() throws SQLException {
    long before = cancellations;
    Mailbox<Boolean> written = world.mailbox();
    checkpoints.close();
    checkpoints.reach().checkpoint(() -> written.put(true));
    long incarnation = server.incarnation();
    while (server.acceptsConnections()
        && server.incarnation() == incarnation
        && cancellations == before) {
      if (written.take(SimulatedLocalSession.POLL_INTERVAL).isPresent()) {
        return;
      }
    }
    throw new SQLException("the statement was cancelled, or its session has ended");
  }

  @Override
  public void cancelCheckpoint() throws SQLException {
    work.reach();
    cancellations++;
  }

  @Override
  public void change(PhysicalSlots.Step step) throws SQLException {
    SimulatedDataDirectory data = work.reach().data();
    if (server.isActive(step.name())) {
      throw new SQLException("replication slot " + step.name() + " is active");
    }
    switch (step.kind()) {
      case CREATE -> data.createSlot(step.name());
      case DROP -> {
        data.slots().drop(step.name());
        data.logicalSlots().drop(step.name());
      }
      case ADVANCE -> data.slots().advance(step.name(), step.position().orElseThrow().bytes());
    }
  }

  @Override
  public List<Long> logicalSenders() throws SQLException {
    heartbeat.reach();
    return List.of();
  }

  @Override
  public void close() {
    List.of(heartbeat, work, rest).forEach(SimulatedLocalSession::close);
  }

  @Override
  public String loadedAt() throws SQLException {
    return work.reach().views().loadedAt();
  }

  @Override
  public List<SyncRepProcess> syncRepProcesses() throws SQLException {
    return heartbeat.reach().views().syncRepProcesses();
  }

  @Override
  public List<SettingRow> settings() throws SQLException {
    return work.reach().views().settings();
  }

  @Override
  public boolean hasTooSmallParameters(ControlData control) throws SQLException {
    return work.reach().views().isReplayPaused();
  }

  @Override
  public boolean pausesWithoutUpstream() throws SQLException {
    return work.reach().views().pausesWithoutUpstream();
  }

  @Override
  public boolean sleepsWithoutUpstream() throws SQLException {
    return work.reach().views().sleepsWithoutUpstream();
  }

  @Override
  public List<SenderActivity> senderActivity() throws SQLException {
    return rest.reach().views().senderActivity();
  }

  @Override
  public int endRecoveryConflict() throws SQLException {
    return work.reach().endRecoveryConflict() ? 1 : 0;
  }

  @Override
  public Optional<Long> startupInRecovery() throws SQLException {
    return work.reach().isPrimary() ? Optional.empty() : Optional.of(server.incarnation());
  }

  @Override
  public List<HistoryLine> timelineHistory() throws SQLException {
    return work.reach().data().timelines().history();
  }

  @Override
  public List<PhysicalSlots.Slot> slots() throws SQLException {
    return work.reach().views().slots();
  }
}
