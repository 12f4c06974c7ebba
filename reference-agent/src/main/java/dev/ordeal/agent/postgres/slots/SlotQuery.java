package dev.ordeal.agent.postgres.slots;

import dev.ordeal.agent.postgres.connection.LocalSession;
import dev.ordeal.names.Lsn;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads {@code pg_replication_slots} and applies the required changes. */
public final class SlotQuery {
  private SlotQuery() {}

  /**
   * Creates, drops and advances slots; see {@link PhysicalSlots#steps}. An error for one slot does
   * not prevent the other changes.
   *
   * @param logical names of permanent logical slots, which are only read here
   * @return positions from which the required slots retain WAL, and the confirmed positions of
   *     logical slots
   */
  public static SortedMap<String, Lsn> apply(
      LocalSession session,
      SortedMap<String, PhysicalSlots.Wanted> wanted,
      Set<String> logical,
      Predicate<PhysicalSlots.Slot> ignored,
      Optional<Lsn> replayed)
      throws SQLException {
    List<PhysicalSlots.Slot> present = read(session);
    @Nullable SQLException failure = null;
    for (PhysicalSlots.Step step : PhysicalSlots.steps(present, wanted, ignored, replayed)) {
      try {
        session.text(step.sql(), step.values().toArray(String[]::new));
      } catch (SQLException e) {
        failure = failure == null ? e : failure;
      }
    }
    if (failure != null) {
      throw failure;
    }
    SortedMap<String, Lsn> positions = new TreeMap<>();
    for (PhysicalSlots.Slot slot : present) {
      if (slot.isPhysical() ? wanted.containsKey(slot.name()) : logical.contains(slot.name())) {
        slot.position().ifPresent(lsn -> positions.put(slot.name(), lsn));
      }
    }
    return positions;
  }

  /** All slots except temporary ones. */
  public static List<PhysicalSlots.Slot> read(LocalSession session) throws SQLException {
    return session.rows(
        // Some columns exist only since PostgreSQL 16 or 17; as JSON they may be absent.
        "SELECT slot_name, slot_type, active, restart_lsn::text,"
            + " confirmed_flush_lsn::text, database, plugin, xmin IS NOT NULL,"
            + " wal_status IS NOT DISTINCT FROM 'lost'"
            + " OR to_jsonb(slot) ->> 'conflicting' IS NOT DISTINCT FROM 'true',"
            + " to_jsonb(slot) ->> 'failover' IS NOT DISTINCT FROM 'true',"
            + " to_jsonb(slot) ->> 'synced' IS NOT DISTINCT FROM 'true'"
            + " FROM pg_replication_slots AS slot WHERE NOT temporary",
        row ->
            new PhysicalSlots.Slot(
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
                row.getBoolean(11)));
  }
}
