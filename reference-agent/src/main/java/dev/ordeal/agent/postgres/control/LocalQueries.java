package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.configuration.SettingRow;
import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.postgres.connection.ServerAnswer;
import dev.ordeal.agent.postgres.connection.SyncRepProcess;
import dev.ordeal.agent.postgres.slots.PhysicalSlots;
import dev.ordeal.agent.postgres.storage.ControlData;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The port to SQL on the local server. Each statement has a time limit, unless it says otherwise.
 */
public interface LocalQueries {
  /** The SQL state of a server that is starting, stopping or recovering from a crash. */
  String CANNOT_CONNECT_NOW = "57P03";

  /** The agent's connections, separate so that none blocks another. */
  enum Session {
    /** For the cycle's inspection. */
    HEARTBEAT,
    /** For changes, and for all methods that name no session. */
    WORK,
    /** For the REST API. */
    REST
  }

  ServerAnswer status(Session session) throws SQLException;

  /** The timeline that a standby is replaying; needs a new connection. */
  int replayedTimeline() throws SQLException;

  /** Whether a new connection gets any answer within {@code limit}, even a refusal. */
  boolean answersNewConnection(Duration limit);

  /** Opens a new session and ends it; may take minutes. */
  void logIn() throws SQLException;

  /** When the configuration was last loaded, in any form. */
  String loadedAt() throws SQLException;

  /** The checkpointer and the WAL senders; asked in {@link Session#HEARTBEAT}. */
  List<SyncRepProcess> syncRepProcesses() throws SQLException;

  List<SettingRow> settings() throws SQLException;

  /** Whether a parameter is smaller than the WAL requires, according to {@code control}. */
  boolean hasTooSmallParameters(ControlData control) throws SQLException;

  /** Whether replay is paused or delayed, with neither an upstream nor a WAL receiver. */
  boolean pausesWithoutUpstream() throws SQLException;

  /**
   * Whether {@code primary_conninfo} is empty and the startup process sleeps between two attempts
   * to find WAL. It has then stopped the WAL receiver, and reloads before the next attempt.
   */
  boolean sleepsWithoutUpstream() throws SQLException;

  /**
   * A WAL sender.
   *
   * @param name {@code application_name}
   * @param last the last confirmed position and the time of the last command, in any form
   */
  record SenderActivity(String name, String last) {}

  /** In a stable order; asked in {@link Session#REST}. */
  List<SenderActivity> senderActivity() throws SQLException;

  /** The process ids of logical WAL senders; asked in {@link Session#HEARTBEAT}. */
  List<Long> logicalSenders() throws SQLException;

  /**
   * Requests a promotion without waiting for it; returns the id of the startup process, or nothing
   * if the postmaster was not signalled.
   */
  Optional<Long> requestPromotion() throws SQLException;

  /** The id of the startup process while the server is in recovery. */
  Optional<Long> startupInRecovery() throws SQLException;

  /**
   * If replay waits for a session, terminates all users' sessions that are in a transaction, and
   * returns their number.
   */
  int endRecoveryConflict() throws SQLException;

  /** Writes a checkpoint in a session of its own, without a time limit. */
  void checkpoint() throws SQLException;

  /** Makes {@link #checkpoint} fail; the checkpointer itself goes on. */
  void cancelCheckpoint() throws SQLException;

  /** Where the ancestors of a primary's timeline ended. */
  List<HistoryLine> timelineHistory() throws SQLException;

  /** All replication slots except temporary ones. */
  List<PhysicalSlots.Slot> slots() throws SQLException;

  void change(PhysicalSlots.Step step) throws SQLException;

  /** Closes all connections; the next use reconnects. */
  void close();
}
