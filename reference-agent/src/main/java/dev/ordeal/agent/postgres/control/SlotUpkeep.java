package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.replication.PermanentSlots;
import dev.ordeal.agent.postgres.slots.PhysicalSlots;
import dev.ordeal.names.Lsn;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Creates, drops and advances the physical replication slots. */
public record SlotUpkeep(ServerComponents parts, ServerInspection inspection) {
  /** Returns the positions from which the slots retain WAL. */
  public SortedMap<String, Lsn> keep(StoreView store, boolean isLeader, Set<String> retained) {
    DynamicSettings dynamic = parts.configuration().dynamic();
    if (!dynamic.slots().used()) {
      return new TreeMap<>();
    }
    String ownName = parts.name();
    Set<String> logical =
        isLeader || PermanentSlots.keepsLogical(store, ownName)
            ? dynamic.logicalSlots().keySet()
            : Set.of();
    Optional<Lsn> replayed =
        isLeader ? Optional.empty() : inspection.last().flatMap(server -> server.wal().replayed());
    boolean follows =
        inspection
            .last()
            .filter(it -> PhysicalSlots.followsPrimary(store, ownName, it))
            .isPresent();
    try {
      return apply(
          PhysicalSlots.wanted(store, dynamic, ownName, isLeader, retained),
          logical,
          PhysicalSlots.ignored(dynamic, logical, follows),
          replayed);
    } catch (SQLException e) {
      throw new PortFailure.Unavailable(
          "could not update the replication slots: " + e.getMessage(), e);
    }
  }

  /**
   * Creates, drops and advances slots; see {@link PhysicalSlots#steps}. An error for one slot does
   * not prevent the other changes.
   *
   * @param logical names of permanent logical slots, which are only read here
   * @return positions from which the required slots retain WAL, and the confirmed positions of
   *     logical slots
   */
  private SortedMap<String, Lsn> apply(
      SortedMap<String, PhysicalSlots.Wanted> wanted,
      Set<String> logical,
      Predicate<PhysicalSlots.Slot> ignored,
      Optional<Lsn> replayed)
      throws SQLException {
    List<PhysicalSlots.Slot> present = parts.queries().slots();
    @Nullable SQLException failure = null;
    for (PhysicalSlots.Step step : PhysicalSlots.steps(present, wanted, ignored, replayed)) {
      try {
        parts.queries().change(step);
      } catch (SQLException e) {
        failure = failure == null ? e : failure;
      }
    }
    if (failure != null) {
      throw failure;
    }
    SortedMap<String, Lsn> positions = new TreeMap<>();
    for (PhysicalSlots.Slot slot : present) {
      if (slot.isPhysical()
          ? wanted.containsKey(slot.name())
          : logical.contains(slot.name()) && !slot.lost()) {
        slot.position().ifPresent(lsn -> positions.put(slot.name(), lsn));
      }
    }
    return positions;
  }
}
