package dev.ordeal.agent.postgres.slots;

import dev.ordeal.agent.postgres.connection.LocalSession;
import dev.ordeal.names.Lsn;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Reads {@code pg_replication_slots}. */
public final class SlotQuery {
  /** All slots except temporary ones. */
  public static final String SQL =
      // Some columns exist only since PostgreSQL 16 or 17; as JSON they may be absent.
      "SELECT slot_name, slot_type, active, restart_lsn::text,"
          + " confirmed_flush_lsn::text, database, plugin, xmin IS NOT NULL,"
          + " wal_status IS NOT DISTINCT FROM 'lost'"
          + " OR to_jsonb(slot) ->> 'conflicting' IS NOT DISTINCT FROM 'true',"
          + " to_jsonb(slot) ->> 'failover' IS NOT DISTINCT FROM 'true',"
          + " to_jsonb(slot) ->> 'synced' IS NOT DISTINCT FROM 'true'"
          + " FROM pg_replication_slots AS slot WHERE NOT temporary";

  private SlotQuery() {}

  public static List<PhysicalSlots.Slot> read(LocalSession session) throws SQLException {
    return session.rows(SQL, SlotQuery::slot);
  }

  /** A row of {@link #SQL}. */
  public static PhysicalSlots.Slot slot(ResultSet row) throws SQLException {
    return new PhysicalSlots.Slot(
        row.getString(1),
        row.getString(2),
        row.getBoolean(3),
        Optional.ofNullable(row.getString(4)).map(Lsn::parse),
        Optional.ofNullable(row.getString(5)).map(Lsn::parse),
        Optional.ofNullable(row.getString(6)),
        Optional.ofNullable(row.getString(7)),
        row.getBoolean(8),
        row.getBoolean(9),
        row.getBoolean(10),
        row.getBoolean(11));
  }
}
