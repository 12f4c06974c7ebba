package dev.ordeal.agent.postgres.slots;

import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.names.Lsn;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Plans the changes to permanent logical slots, so that a consumer can continue on the next leader
 * without losing changes, or else gets an error. Pure.
 *
 * <p>A new slot begins at the end of the WAL, so the leader creates each slot only once. A replica
 * copies the leader's slot and advances it with the leader's consumer.
 *
 * <p>Two records show that a slot has existed. Its replication origin travels with the WAL, and so
 * survives copies, rewinds and the loss of the store. Its entry in the key {@code status} survives
 * the loss of that WAL in an asynchronous failover, and is written by Patroni too.
 */
public final class LogicalSlots {
  /** The beginning of the names of the agent's replication origins. */
  public static final String ORIGIN_PREFIX = "ordeal slot ";

  private LogicalSlots() {}

  /** A configured logical slot. */
  public record Wanted(String name, String database, String plugin) {
    /** With another database or plugin it is a new slot. */
    public String origin() {
      return ORIGIN_PREFIX + String.join(" ", name, database, plugin);
    }

    private boolean describes(PhysicalSlots.Slot slot) {
      return slot.database().filter(database::equals).isPresent()
          && slot.plugin().filter(plugin::equals).isPresent();
    }

    private boolean isUsable(PhysicalSlots.Slot slot) {
      return describes(slot) && !slot.lost();
    }
  }

  /**
   * @param toRecord origins to create, of slots that the agent did not create itself
   * @param toForget origins to drop, of slots that are no longer configured
   * @param lost slots that have existed and are missing or invalid
   */
  public record LeaderPlan(
      List<Wanted> toCreate,
      SortedSet<String> toRecord,
      SortedSet<String> toForget,
      SortedSet<String> lost) {}

  /**
   * @param toAdvance the confirmed positions of the usable slots
   */
  public record ReplicaPlan(List<String> toDrop, List<Wanted> toCopy, Map<Wanted, Lsn> toAdvance) {}

  /** The configured slots; other logical slots belong to PostgreSQL or to their creators. */
  public static List<Wanted> wanted(DynamicSettings settings) {
    return settings.logicalSlots().entrySet().stream()
        .map(slot ->
            new Wanted(
                slot.getKey(),
                String.valueOf(slot.getValue().get("database")),
                String.valueOf(slot.getValue().get("plugin"))))
        .toList();
  }

  /**
   * An invalid slot stays: a consumer might replace a missing one by itself.
   *
   * @param origins the agent's replication origins
   * @param published the names of the slots in the key {@code status}
   */
  public static LeaderPlan onLeader(
      List<PhysicalSlots.Slot> present,
      List<Wanted> wanted,
      Set<String> origins,
      Set<String> published) {
    var plan =
        new LeaderPlan(new ArrayList<>(), new TreeSet<>(), new TreeSet<>(origins), new TreeSet<>());
    for (Wanted slot : wanted) {
      Optional<PhysicalSlots.Slot> found = find(present, slot);
      boolean hasExisted =
          origins.contains(slot.origin())
              || found.map(slot::describes).orElseGet(() -> published.contains(slot.name()));
      plan.toForget.remove(slot.origin());
      if (hasExisted && !origins.contains(slot.origin())) {
        plan.toRecord.add(slot.origin());
      }
      if (hasExisted && found.filter(slot::isUsable).isEmpty()) {
        plan.lost.add(slot.name());
      }
      if (!hasExisted && found.filter(it -> it.active() || it.synchronizedByServer()).isEmpty()) {
        plan.toCreate.add(slot);
      }
    }
    return plan;
  }

  /** PostgreSQL advances only the slots that it has copied itself. */
  public static ReplicaPlan onReplica(List<PhysicalSlots.Slot> present, List<Wanted> wanted) {
    var plan = new ReplicaPlan(new ArrayList<>(), new ArrayList<>(), new LinkedHashMap<>());
    for (Wanted slot : wanted) {
      PhysicalSlots.Slot found = find(present, slot).orElse(null);
      if (found != null && (found.active() || found.synced())) {
        continue;
      }
      if (found != null && slot.isUsable(found)) {
        found.confirmed().ifPresent(position -> plan.toAdvance.put(slot, position));
        continue;
      }
      if (found != null) {
        plan.toDrop.add(slot.name());
      }
      plan.toCopy.add(slot);
    }
    return plan;
  }

  /** The confirmed position of {@code slot}, if it is among {@code present} and usable. */
  public static Optional<Lsn> position(List<PhysicalSlots.Slot> present, Wanted slot) {
    return find(present, slot).filter(slot::isUsable).flatMap(PhysicalSlots.Slot::confirmed);
  }

  private static Optional<PhysicalSlots.Slot> find(List<PhysicalSlots.Slot> present, Wanted slot) {
    return present.stream().filter(each -> each.name().equals(slot.name())).findAny();
  }
}
