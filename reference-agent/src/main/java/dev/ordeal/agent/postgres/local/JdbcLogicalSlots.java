package dev.ordeal.agent.postgres.local;

import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.postgres.connection.Connections;
import dev.ordeal.agent.postgres.connection.LocalSession;
import dev.ordeal.agent.postgres.creation.ServerInstallation;
import dev.ordeal.agent.postgres.slots.LogicalSlotAccess;
import dev.ordeal.agent.postgres.slots.LogicalSlots;
import dev.ordeal.agent.postgres.slots.PhysicalSlots;
import dev.ordeal.agent.postgres.slots.SlotQuery;
import dev.ordeal.names.Lsn;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The logical slots of real servers. A statement about a slot has its own session, since it needs a
 * particular database and may take long.
 */
record JdbcLogicalSlots(ServerInstallation installation) implements LogicalSlotAccess {
  private static final String DRAFT = "ordeal_new_logical_slot";
  private static final String TIMELINE =
      "SELECT pg_catalog.left(pg_catalog.pg_walfile_name(pg_catalog.pg_current_wal_lsn()), 8)";

  @Override
  public Set<String> origins() throws SQLException {
    return new TreeSet<>(
        installation
            .work()
            .rows(
                "SELECT roname FROM pg_replication_origin WHERE roname LIKE '%s%%'"
                    .formatted(LogicalSlots.ORIGIN_PREFIX),
                row -> row.getString(1)));
  }

  @Override
  public void createOrigin(String name) throws SQLException {
    installation.work().text("SELECT pg_replication_origin_create(?)", name);
  }

  @Override
  public void dropOrigin(String name) throws SQLException {
    installation.work().text("SELECT pg_replication_origin_drop(?)", name);
  }

  /** A temporary slot does the part that may fail or take long. */
  @Override
  public void create(LogicalSlots.Wanted slot, Recording record) throws SQLException {
    try (LocalSession session = sessionFor(slot)) {
      session.text("SELECT pg_create_logical_replication_slot(?, ?, true)", DRAFT, slot.plugin());
      session.text(
          "SELECT count(pg_drop_replication_slot(slot_name)) FROM pg_replication_slots"
              + " WHERE slot_name = ? AND (plugin, database) IS DISTINCT FROM (?::name, ?::name)",
          slot.name(),
          slot.plugin(),
          slot.database());
      requireFreeSlot(session, slot);
      record.run();
      session.text("SELECT pg_copy_logical_replication_slot(?, ?, false)", DRAFT, slot.name());
      // The end of the session would drop it only after the next slot has asked for its name.
      session.text("SELECT pg_drop_replication_slot(?)", DRAFT);
    }
  }

  private static void requireFreeSlot(LocalSession session, LogicalSlots.Wanted slot)
      throws SQLException {
    String free =
        "SELECT current_setting('max_replication_slots')::int - count(*) FROM pg_replication_slots";
    if (session.text(free).equals("0")) {
      throw new SQLException(
          "creating \"" + slot.name() + "\" needs two free slots; increase max_replication_slots");
    }
  }

  @Override
  public void advance(LogicalSlots.Wanted slot, Lsn to) throws SQLException {
    try (LocalSession session = sessionFor(slot)) {
      session.text("SELECT pg_replication_slot_advance(?, ?::pg_lsn)", slot.name(), to.toString());
    }
  }

  private LocalSession sessionFor(LogicalSlots.Wanted slot) {
    return LocalSession.withoutTimeout(
        installation.settings(), installation.address(), "Patroni heartbeat", slot.database());
  }

  @Override
  public OfLeader read(Upstream leader) throws SQLException {
    try (Connection connection = Connections.open(installation.settings(), leader)) {
      return read(connection);
    }
  }

  private static OfLeader read(Connection leader) throws SQLException {
    try (Statement statement = leader.createStatement()) {
      List<PhysicalSlots.Slot> slots = new ArrayList<>();
      try (ResultSet rows = statement.executeQuery(SlotQuery.SQL)) {
        while (rows.next()) {
          slots.add(SlotQuery.slot(rows));
        }
      }
      try (ResultSet row = statement.executeQuery(TIMELINE)) {
        row.next();
        return new OfLeader(Integer.parseUnsignedInt(row.getString(1), 16), slots);
      }
    }
  }

  @Override
  public OfLeader fetch(Upstream leader, List<String> names, Lsn replayed) throws SQLException {
    try (Connection connection = Connections.open(installation.settings(), leader)) {
      installation.slotCopies().fetch(new RemoteFiles(connection), names, replayed);
      return read(connection);
    }
  }

  @Override
  public boolean installAtNextStart() {
    return installation.slotCopies().accept();
  }

  @Override
  public void discard() {
    installation.slotCopies().forget();
  }
}
