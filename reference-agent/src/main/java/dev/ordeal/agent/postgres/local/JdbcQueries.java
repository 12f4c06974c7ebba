package dev.ordeal.agent.postgres.local;

import dev.ordeal.agent.configuration.SettingRow;
import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.postgres.configuration.StandbyParameters;
import dev.ordeal.agent.postgres.connection.LocalAddress;
import dev.ordeal.agent.postgres.connection.LocalSession;
import dev.ordeal.agent.postgres.connection.NewLogin;
import dev.ordeal.agent.postgres.connection.ServerAnswer;
import dev.ordeal.agent.postgres.connection.ServerQuery;
import dev.ordeal.agent.postgres.connection.ServerSessions;
import dev.ordeal.agent.postgres.connection.StartupRequest;
import dev.ordeal.agent.postgres.connection.SyncRepProcess;
import dev.ordeal.agent.postgres.connection.SyncRepProcessQuery;
import dev.ordeal.agent.postgres.control.LocalQueries;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.agent.postgres.slots.PhysicalSlots;
import dev.ordeal.agent.postgres.slots.SlotQuery;
import dev.ordeal.agent.postgres.storage.ControlData;
import dev.ordeal.agent.postgres.storage.TimelineFork;
import dev.ordeal.world.World;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** The statements for the local server. Like {@link ServerQuery}, they avoid views. */
record JdbcQueries(
    World world,
    ServerSettings server,
    LocalAddress address,
    ServerSessions sessions,
    LockedStandby locked)
    implements LocalQueries {
  private static final String PAUSES_WITHOUT_UPSTREAM =
      """
      SELECT count(*) FROM pg_stat_get_activity(NULL) WHERE backend_type = 'startup'
        AND wait_event IN ('RecoveryPause', 'RecoveryApplyDelay')
        AND current_setting('primary_conninfo') = ''
        AND NOT EXISTS (SELECT FROM pg_stat_get_activity(NULL) WHERE backend_type = 'walreceiver')\
      """;

  private static final String SLEEPS_WITHOUT_UPSTREAM =
      "SELECT count(*) FROM pg_stat_get_activity(NULL) WHERE backend_type = 'startup'"
          + " AND wait_event = 'RecoveryRetrieveRetryInterval'"
          + " AND current_setting('primary_conninfo') = ''";

  /** PostgreSQL does not show who pins a buffer, and the next record may conflict with another. */
  private static final String END_RECOVERY_CONFLICT =
      """
      SELECT count(pg_terminate_backend(pid) OR NULL) FROM pg_stat_get_activity(NULL)
      WHERE backend_type IN ('client backend', 'walsender')
        AND application_name NOT IN ('Patroni heartbeat', 'Patroni restapi')
        AND pid IN (SELECT pid FROM pg_lock_status())
        AND EXISTS (SELECT FROM pg_stat_get_activity(NULL) WHERE backend_type = 'startup'
          AND (wait_event_type IN ('Lock', 'BufferPin') OR wait_event LIKE 'RecoveryConflict%'))\
      """;

  private static final String SENDER_ACTIVITY =
      "SELECT a.application_name, concat(w.flush_lsn,"
          // Without track_activities a probe leaves no trace, so every sender counts as active.
          + " coalesce(a.state_change, clock_timestamp()))"
          + " FROM pg_stat_get_wal_senders() AS w, pg_stat_get_activity(w.pid) AS a";
  private static final String LOGICAL_SENDERS =
      "SELECT pid FROM pg_stat_get_activity(NULL) WHERE backend_type = 'walsender'"
          + " AND datid IS NOT NULL";

  private static final String CANCEL_CHECKPOINT =
      "SELECT pg_cancel_backend(pid) FROM pg_stat_get_activity(NULL) WHERE state = 'active'"
          + " AND application_name = 'Patroni heartbeat' AND query = 'CHECKPOINT'";

  private static final String HISTORY =
      "SELECT encode(pg_read_binary_file('pg_wal/'"
          + " || substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8)"
          + " || '.history', 0, 1000000, true), 'hex')";

  @Override
  public ServerAnswer status(Session session) throws SQLException {
    LocalSession chosen =
        switch (session) {
          case HEARTBEAT -> sessions.heartbeat();
          case WORK -> sessions.work();
          case REST -> sessions.rest();
        };
    try {
      return locked.remember(ServerQuery.parse(chosen.text(ServerQuery.SQL)));
    } catch (SQLException e) {
      rethrowUnlessLocked(e);
      return locked.status().orElseThrow(() -> e);
    }
  }

  private static void rethrowUnlessLocked(SQLException failure) throws SQLException {
    if (!LocalSession.LOCK_NOT_AVAILABLE.equals(failure.getSQLState())) {
      throw failure;
    }
  }

  @Override
  public int replayedTimeline() throws SQLException {
    return LocalSession.replayedTimeline(server, address);
  }

  @Override
  public boolean answersNewConnection(Duration limit) {
    return new StartupRequest(world, address).isAnswered(limit);
  }

  @Override
  public void logIn() throws SQLException {
    new NewLogin(server, address).attempt();
  }

  @Override
  public String loadedAt() throws SQLException {
    return sessions.work().text("SELECT pg_conf_load_time()");
  }

  @Override
  public List<SyncRepProcess> syncRepProcesses() throws SQLException {
    return SyncRepProcessQuery.read(sessions.heartbeat());
  }

  @Override
  public List<SettingRow> settings() throws SQLException {
    return sessions.work().rows(SettingRow.QUERY, SettingRow::read);
  }

  @Override
  public boolean hasTooSmallParameters(ControlData control) throws SQLException {
    return !StandbyParameters.tooSmall(sessions.work(), control).isEmpty();
  }

  @Override
  public boolean pausesWithoutUpstream() throws SQLException {
    return sessions.work().text(PAUSES_WITHOUT_UPSTREAM).equals("1");
  }

  @Override
  public boolean sleepsWithoutUpstream() throws SQLException {
    return sessions.work().text(SLEEPS_WITHOUT_UPSTREAM).equals("1");
  }

  @Override
  public List<SenderActivity> senderActivity() throws SQLException {
    return sessions
        .rest()
        .rows(
            SENDER_ACTIVITY,
            row -> new SenderActivity(String.valueOf(row.getString(1)), row.getString(2)));
  }

  @Override
  public List<Long> logicalSenders() throws SQLException {
    return sessions.heartbeat().rows(LOGICAL_SENDERS, row -> row.getLong(1));
  }

  @Override
  public Optional<Long> requestPromotion() throws SQLException {
    try {
      return startupIf("pg_promote(false)");
    } catch (SQLException e) {
      rethrowUnlessLocked(e);
      return locked.requestPromotion();
    }
  }

  @Override
  public Optional<Long> startupInRecovery() throws SQLException {
    try {
      return startupIf("pg_is_in_recovery()");
    } catch (SQLException e) {
      rethrowUnlessLocked(e);
      Optional<Long> startup = locked.startupProcess();
      // The end of recovery has released the lock, unless the server has crashed.
      return startup.isPresent() ? startup : startupIf("pg_is_in_recovery()");
    }
  }

  @Override
  public int endRecoveryConflict() throws SQLException {
    try {
      return Integer.parseInt(sessions.work().text(END_RECOVERY_CONFLICT));
    } catch (SQLException e) {
      rethrowUnlessLocked(e);
      return locked.endRecoveryConflict();
    }
  }

  /** The aggregate is computed before {@code condition}, so the process cannot end in between. */
  private Optional<Long> startupIf(String condition) throws SQLException {
    String query =
        "SELECT CASE WHEN "
            + condition
            + " THEN coalesce(max(pid), 0) END"
            + " FROM pg_stat_get_activity(NULL) WHERE backend_type = 'startup'";
    return Optional.of(sessions.work().text(query))
        .filter(pid -> !pid.isEmpty())
        .map(Long::valueOf);
  }

  @Override
  public void checkpoint() throws SQLException {
    try (LocalSession session = LocalSession.withoutTimeout(server, address, "Patroni heartbeat")) {
      session.execute("CHECKPOINT");
    }
  }

  @Override
  public void cancelCheckpoint() throws SQLException {
    sessions.work().execute(CANCEL_CHECKPOINT);
  }

  @Override
  public List<HistoryLine> timelineHistory() throws SQLException {
    // The reason in a line may name a restore point, in any encoding.
    byte[] file = HexFormat.of().parseHex(sessions.work().text(HISTORY));
    return TimelineFork.parse(new String(file, StandardCharsets.UTF_8));
  }

  @Override
  public List<PhysicalSlots.Slot> slots() throws SQLException {
    return SlotQuery.read(sessions.work());
  }

  @Override
  public void change(PhysicalSlots.Step step) throws SQLException {
    sessions.work().text(step.sql(), step.values().toArray(String[]::new));
  }

  @Override
  public void close() {
    sessions.close();
    locked.forget();
  }
}
