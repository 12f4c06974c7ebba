package dev.ordeal.agent.postgres.local;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.postgres.connection.LocalSession;
import dev.ordeal.agent.postgres.control.ServerComponents;
import dev.ordeal.agent.postgres.control.ServerInspection;
import dev.ordeal.agent.postgres.creation.ServerInstallation;
import dev.ordeal.agent.postgres.slots.LogicalSlots;
import dev.ordeal.agent.postgres.slots.PhysicalSlots;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Runs the plan of {@link LogicalSlots}. Each step has its own session, since it needs a particular
 * database and may take long.
 */
final class LogicalSlotKeeping {
  private final ServerInstallation installation;
  private final ServerComponents parts;
  private final ServerInspection inspection;

  LogicalSlotKeeping(
      ServerInstallation installation, ServerComponents parts, ServerInspection inspection) {
    this.installation = installation;
    this.parts = parts;
    this.inspection = inspection;
  }

  /**
   * @param leader empty on the leader
   * @return whether copied slots need a restart as a replica
   */
  boolean keep(StoreView store, Optional<Upstream> leader) {
    SortedMap<String, LogicalSlots.Wanted> wanted =
        LogicalSlots.wanted(parts.configuration().dynamic());
    try {
      List<PhysicalSlots.Slot> present = parts.queries().slots();
      LogicalSlots.Plan plan = LogicalSlots.plan(present, wanted, leader.map(_ -> replica(store)));
      for (LogicalSlots.Step step : plan.steps()) {
        try (LocalSession session =
            LocalSession.withoutTimeout(
                installation.settings(),
                installation.address(),
                "Patroni heartbeat",
                step.database())) {
          session.text(step.sql(), step.values().toArray(String[]::new));
        }
      }
      return !plan.toCopy().isEmpty()
          && hasLogicalWalLevel()
          && installation.slotCopies().fetch(leader.orElseThrow(), plan.toCopy());
    } catch (SQLException e) {
      throw new PortFailure.Unavailable(
          "could not update the logical replication slots: " + e.getMessage(), e);
    }
  }

  /** With a lower {@code wal_level}, a server that has logical slots refuses to start. */
  private boolean hasLogicalWalLevel() {
    return parts.configuration().parameter("wal_level").filter("logical"::equals).isPresent();
  }

  private LogicalSlots.Replica replica(StoreView store) {
    return new LogicalSlots.Replica(
        store.status().slots(), inspection.last().flatMap(server -> server.wal().replayed()));
  }
}
