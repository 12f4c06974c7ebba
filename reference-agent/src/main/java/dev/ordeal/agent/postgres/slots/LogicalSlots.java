package dev.ordeal.agent.postgres.slots;

import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.names.Lsn;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Plans the changes to permanent logical slots, so that a consumer can continue on the next leader
 * without losing changes. Pure.
 *
 * <p>The leader creates the slots. A replica cannot create one at an earlier position, so it copies
 * the leader's slot and advances it with the leader's consumer.
 */
public final class LogicalSlots {
  private static final String CREATE = "SELECT pg_create_logical_replication_slot(?, ?)";
  private static final String ADVANCE = "SELECT pg_replication_slot_advance(?, ?::pg_lsn)";

  private LogicalSlots() {}

  /** A configured logical slot. */
  public record Wanted(String database, String plugin) {
    boolean matches(PhysicalSlots.Slot slot) {
      return !slot.lost()
          && slot.database().filter(database::equals).isPresent()
          && slot.plugin().filter(plugin::equals).isPresent();
    }
  }

  /** A statement for a session in that database. */
  public record Step(String database, String sql, List<String> values) {}

  /**
   * @param toCopy names of slots to copy from the leader
   */
  public record Plan(List<Step> steps, SortedSet<String> toCopy) {}

  /**
   * Positions known to a replica.
   *
   * @param positions of the leader's slots
   */
  public record Replica(Map<String, Lsn> positions, Optional<Lsn> replayed) {}

  /** Configured slots by name; other logical slots belong to PostgreSQL or to their creators. */
  public static SortedMap<String, Wanted> wanted(DynamicSettings settings) {
    SortedMap<String, Wanted> wanted = new TreeMap<>();
    settings
        .logicalSlots()
        .forEach((name, slot) ->
            wanted.put(
                name,
                new Wanted(
                    String.valueOf(slot.get("database")), String.valueOf(slot.get("plugin")))));
    return wanted;
  }

  /**
   * @param replica empty on a leader
   */
  public static Plan plan(
      List<PhysicalSlots.Slot> present,
      SortedMap<String, Wanted> wanted,
      Optional<Replica> replica) {
    List<Step> steps = new ArrayList<>();
    SortedSet<String> toCopy = new TreeSet<>();
    Map<String, PhysicalSlots.Slot> byName = new TreeMap<>();
    present.forEach(slot -> byName.put(slot.name(), slot));
    wanted.forEach((name, slot) -> {
      PhysicalSlots.Slot found = byName.get(name);
      if (found != null && (found.active() || isLeftToServer(found, replica.isPresent()))) {
        return;
      }
      if (found != null && slot.matches(found)) {
        replica.flatMap(local -> advance(found, slot, local)).ifPresent(steps::add);
        return;
      }
      if (found != null) {
        PhysicalSlots.Step drop = PhysicalSlots.drop(name);
        steps.add(new Step(slot.database(), drop.sql(), drop.values()));
      }
      if (replica.isPresent()) {
        toCopy.add(name);
      } else {
        steps.add(new Step(slot.database(), CREATE, List.of(name, slot.plugin())));
      }
    });
    return new Plan(steps, toCopy);
  }

  /** On a replica PostgreSQL advances only the slots that it has copied itself. */
  private static boolean isLeftToServer(PhysicalSlots.Slot slot, boolean replica) {
    return slot.synchronizedByServer() && (slot.synced() || !replica);
  }

  private static Optional<Step> advance(PhysicalSlots.Slot slot, Wanted wanted, Replica local) {
    Lsn leaderPosition = local.positions().get(slot.name());
    if (leaderPosition == null || local.replayed().isEmpty() || slot.confirmed().isEmpty()) {
      return Optional.empty();
    }
    Lsn to =
        leaderPosition.compareTo(local.replayed().get()) < 0
            ? leaderPosition
            : local.replayed().get();
    return to.compareTo(slot.confirmed().get()) > 0
        ? Optional.of(new Step(wanted.database(), ADVANCE, List.of(slot.name(), to.toString())))
        : Optional.empty();
  }
}
