package dev.ordeal.live.probes;

import dev.ordeal.environment.running.Probes.CommitView;
import dev.ordeal.environment.running.Probes.Rows;
import dev.ordeal.environment.running.Probes.ServerView;
import dev.ordeal.environment.running.RowSummary;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Event.RecoverySample.Work;
import dev.ordeal.evidence.Reach;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.sessions.ClientErrors;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import dev.ordeal.live.sessions.Ping;
import dev.ordeal.live.sessions.Sql;
import dev.ordeal.live.sessions.WorkloadTables;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.Role;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/** Queries one server, bypassing the links. */
final class ServerProbe implements AutoCloseable {
  /** Without the role {@code pg_read_all_stats}, a WAL receiver shows only its process ID. */
  private static final String TIMELINE =
      "case when not exists (select from pg_stat_wal_receiver where status is null) then "
          + Sql.TIMELINE
          + " end";

  /** A standby that delays replay on purpose is up to date when it has received the WAL. */
  private static final String POSITION =
      "case when not pg_is_in_recovery() then pg_current_wal_lsn()"
          + " when current_setting('recovery_min_apply_delay', true) <> '0'"
          + " then greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())"
          + " else pg_last_wal_replay_lsn() end";

  /**
   * Counts WAL that was written, not only what was flushed: a WAL receiver flushes only when more
   * arrives, which takes up to 15 s in an idle cluster.
   */
  private static final String VIEW = viewQuery("written_lsn");

  /** The last record that a standby has received may be incomplete, and then is never replayed. */
  private static final String BACKLOG =
      "pg_is_in_recovery() and pg_last_wal_receive_lsn() - pg_last_wal_replay_lsn() > 65536";

  /** A shutdown has the same SQLSTATE. */
  private static final Pattern RECOVERING =
      Pattern.compile("system is (starting up|in recovery mode|not yet accepting)");

  /**
   * The probes of a running cluster reconnect after this time. Otherwise TCP retransmission backoff
   * delays the first answer after a partition.
   */
  private static final Duration LONGEST_SILENCE = Duration.ofSeconds(3);

  private static final Duration PING_LIMIT = Duration.ofMillis(250);

  private static final int FIRST_VERSION_WITH_WRITTEN_LSN = 13;
  private static final String OLDER_VIEW = viewQuery("received_lsn");

  private static final String SENDERS =
      "select application_name, host(client_addr), sync_state from pg_stat_replication order by 1";

  /** Null from a server in recovery: an attempt to write there would log an error each time. */
  private static final String COMMIT =
      "select case when not pg_is_in_recovery() then %swrite_probe() end";

  private static final String STREAMING =
      "select application_name from pg_stat_replication where state = 'streaming' order by 1";

  private final Endpoint endpoint;
  private final String prefix;
  private final KeptConnection views;
  private final KeptConnection commits;
  private final KeptConnection queries;
  private volatile long connectedNs = System.nanoTime();

  ServerProbe(Endpoint endpoint, Login login) {
    this.endpoint = endpoint;
    this.prefix = WorkloadTables.prefix(login);
    this.views = KeptConnection.dedicated(endpoint, login);
    this.commits = KeptConnection.dedicated(endpoint, login);
    this.queries = new KeptConnection(endpoint, login);
  }

  private static String viewQuery(String received) {
    return "select pg_is_in_recovery(), "
        + TIMELINE
        + ", "
        + POSITION
        + ", exists (select from pg_stat_wal_receiver"
        + " where coalesce(status, 'streaming') = 'streaming' and coalesce(greatest("
        + received
        + ", pg_last_wal_receive_lsn()) >= pg_last_wal_replay_lsn(), true)), "
        + BACKLOG;
  }

  ServerView view(Duration limit) {
    try {
      ServerView view = views.executeWithRetry(limit, ServerProbe::readView);
      connectedNs = System.nanoTime();
      return view;
    } catch (SQLException e) {
      return noView(e);
    } catch (TimeoutException e) {
      if (!prefix.isEmpty() && System.nanoTime() - connectedNs > LONGEST_SILENCE.toNanos()) {
        connectedNs = System.nanoTime();
        // A server that reacts would keep the backends, and get new ones.
        if (!Ping.reacts(endpoint, PING_LIMIT)) {
          disconnect();
        }
      }
      return noView(e);
    }
  }

  private static ServerView noView(Exception error) {
    return new ServerView(
        ReachRules.of(error),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        false,
        Optional.of(Work.CRASH_RECOVERY)
            .filter(_ -> RECOVERING.matcher(String.valueOf(error.getMessage())).find()));
  }

  private static ServerView readView(Connection connection) throws SQLException {
    boolean isOlder =
        connection.getMetaData().getDatabaseMajorVersion() < FIRST_VERSION_WITH_WRITTEN_LSN;
    try (PreparedStatement statement = connection.prepareStatement(isOlder ? OLDER_VIEW : VIEW);
        ResultSet row = statement.executeQuery()) {
      row.next();
      String lsn = row.getString(3);
      return new ServerView(
          Reach.ANSWERED,
          Optional.of(row.getBoolean(1) ? Role.REPLICA : Role.PRIMARY),
          Optional.ofNullable(row.getObject(2, Integer.class)),
          Optional.ofNullable(lsn).map(Lsn::parse),
          row.getBoolean(4),
          row.getBoolean(5) ? Optional.of(Work.REPLAY) : Optional.empty());
    }
  }

  CommitView commit(Duration limit) {
    try {
      Optional<Integer> timeline = commits.execute(limit, this::writeTimeline);
      return new CommitView(
          timeline.isPresent() ? CommitResult.COMMITTED : CommitResult.READ_ONLY, timeline);
    } catch (TimeoutException e) {
      return new CommitView(CommitResult.SILENT, Optional.empty());
    } catch (SQLException e) {
      return new CommitView(resultOf(e), Optional.empty());
    }
  }

  /** What a failed write proves; one that may have been committed counts as silence. */
  static CommitResult resultOf(SQLException error) {
    if ("25006".equals(error.getSQLState())) {
      return CommitResult.READ_ONLY;
    }
    boolean connecting =
        error.getSQLState() != null
            && (error.getSQLState().startsWith("08001")
                || error.getSQLState().startsWith("08004")
                || error.getSQLState().equals("57P03"));
    if (connecting) {
      return switch (ReachRules.of(error)) {
        case REFUSED -> CommitResult.REFUSED;
        case SILENT -> CommitResult.SILENT;
        case ANSWERED, FAILED -> CommitResult.FAILED;
      };
    }
    return ClientErrors.ofStatement(error.getSQLState()) == ClientOutcome.DEFINITE
        ? CommitResult.FAILED
        : CommitResult.SILENT;
  }

  /**
   * The application names of the standbys that stream from this server; empty when it does not
   * answer.
   */
  Optional<List<String>> streaming(Duration limit) {
    return column(String.class, limit, STREAMING);
  }

  /**
   * A standby as its upstream server knows it.
   *
   * @param address empty for a connection through a Unix socket
   */
  record Standby(String applicationName, Optional<String> address) {}

  /**
   * The standbys for which commits wait, or may wait in a quorum; empty when the server does not
   * answer, or hides that from a user without privileges.
   */
  Optional<List<Standby>> synchronousStandbys(Duration limit) {
    try {
      return queries.executeWithRetry(limit, ServerProbe::readSynchronous);
    } catch (SQLException | TimeoutException e) {
      return Optional.empty();
    }
  }

  private static Optional<List<Standby>> readSynchronous(Connection connection)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(SENDERS);
        ResultSet rows = statement.executeQuery()) {
      List<Standby> standbys = new ArrayList<>();
      while (rows.next()) {
        String state = rows.getString(3);
        if (state == null) {
          return Optional.empty();
        }
        if (state.equals("sync") || state.equals("quorum")) {
          standbys.add(new Standby(rows.getString(1), Optional.ofNullable(rows.getString(2))));
        }
      }
      return Optional.of(standbys);
    }
  }

  boolean switchWal(Duration limit) {
    return column(String.class, limit, "select pg_switch_wal()::text").isPresent();
  }

  Optional<List<String>> logicalSlots(Duration limit) {
    return column(
        String.class,
        limit,
        "select slot_name::text from pg_replication_slots where slot_type = 'logical'");
  }

  Optional<Rows> rows(String writer, Duration limit) {
    return column(
            Long.class,
            limit,
            "select number from " + prefix + "append where writer = ? order by id",
            writer)
        .map(RowSummary::of)
        .or(() ->
            prefix.isEmpty()
                ? Optional.empty()
                : column(
                        Long.class,
                        limit,
                        "select 0::bigint where to_regclass(?) is not null or pg_is_in_recovery()",
                        prefix + "append")
                    .filter(List::isEmpty)
                    .map(RowSummary::of));
  }

  /** The first column of all rows; empty when the server does not answer. */
  private <T> Optional<List<T>> column(
      Class<T> type, Duration limit, String sql, String... parameters) {
    KeptConnection.Query<List<T>> query =
        connection -> {
          try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
              statement.setString(i + 1, parameters[i]);
            }
            List<T> values = new ArrayList<>();
            try (ResultSet rows = statement.executeQuery()) {
              while (rows.next()) {
                values.add(rows.getObject(1, type));
              }
            }
            return values;
          }
        };
    try {
      return Optional.of(queries.executeWithRetry(limit, query));
    } catch (SQLException | TimeoutException e) {
      return Optional.empty();
    }
  }

  private Optional<Integer> writeTimeline(Connection connection) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(COMMIT.formatted(prefix));
        ResultSet row = statement.executeQuery()) {
      row.next();
      int timeline = row.getInt(1);
      return row.wasNull() ? Optional.empty() : Optional.of(timeline);
    }
  }

  void disconnect() {
    views.drop();
    commits.drop();
    queries.drop();
  }

  @Override
  public void close() {
    views.close();
    commits.close();
    queries.close();
  }
}
