package dev.ordeal.live.sessions;

import dev.ordeal.environment.running.ChangeStream;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.names.Lsn;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Opens the logical slots of one cluster, each in the way that its plugin needs. */
final class SlotAccess {
  private final Supplier<HostList> hosts;
  private volatile Lsn published = new Lsn(0);

  /**
   * @param hosts the route to the primary, with a login that may use replication slots
   */
  SlotAccess(Supplier<HostList> hosts) {
    this.hosts = hosts;
  }

  ChangeStream open(String slot, Duration limit) throws SessionFailure {
    Connection connection = connect(limit);
    try {
      if (!query(
              connection,
              "select plugin from pg_replication_slots where slot_name = ?",
              slot,
              limit)
          .equals(Optional.of("pgoutput"))) {
        return new JdbcChangeStream(connection, slot);
      }
      publish(connection, limit);
      return PgoutputStream.open(connection, hosts.get(), slot, published, limit);
    } catch (SQLException e) {
      JdbcChangeStream.abort(connection);
      throw JdbcChangeStream.failure(e);
    }
  }

  void createFailoverSlot(String slot, Duration limit) throws SessionFailure {
    try (Connection connection = connect(limit)) {
      publish(connection, limit);
      query(
          connection,
          "select pg_create_logical_replication_slot(name, 'pgoutput', failover => true) from"
              + " cast(? as name) as name where name not in (select slot_name from"
              + " pg_replication_slots)",
          slot,
          limit);
    } catch (SQLException e) {
      throw JdbcChangeStream.failure(e);
    }
  }

  /** It has no updates, which would fail on tables without a key. */
  private void publish(Connection connection, Duration limit) throws SQLException {
    if (query(
            connection,
            "select pubname from pg_publication where pubname = ?",
            PgoutputStream.PUBLICATION,
            limit)
        .isEmpty()) {
      String create =
          "create publication %s for all tables with (publish = 'insert, truncate')"
              .formatted(PgoutputStream.PUBLICATION);
      published =
          Lsn.parse(
              SingleStatement.column(
                      connection, List.of(create, "select pg_current_wal_flush_lsn()"), limit)
                  .getFirst());
    }
  }

  private Connection connect(Duration limit) throws SessionFailure {
    try {
      return hosts.get().open(limit);
    } catch (SQLException e) {
      throw JdbcChangeStream.failure(e);
    }
  }

  private static Optional<String> query(
      Connection connection, String sql, String value, Duration limit) throws SQLException {
    try (var _ = JdbcDeadlines.after(limit, connection);
        PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.setString(1, value);
      try (ResultSet rows = statement.executeQuery()) {
        return rows.next() ? Optional.ofNullable(rows.getString(1)) : Optional.empty();
      }
    }
  }
}
