package dev.ordeal.agent.postgres.slots;

import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.replication.PermanentSlots;
import dev.ordeal.agent.policy.replication.SlotNames;
import dev.ordeal.names.Lsn;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Determines which physical replication slots to create, advance or drop. Pure. For permanent
 * logical slots see {@link LogicalSlots}.
 */
public final class PhysicalSlots {
  private static final String PHYSICAL = "physical";

  private PhysicalSlots() {}

  /**
   * An existing slot.
   *
   * @param restart oldest WAL that the slot retains; empty before its first use
   * @param confirmed position confirmed by the consumer of a logical slot
   * @param holdsRows whether it prevents the removal of dead rows ({@code xmin})
   * @param lost whether the WAL or rows that it needs were removed
   * @param synchronizedByServer whether PostgreSQL synchronizes it to standbys ({@code failover})
   * @param synced whether it is such a copy of a primary's slot
   */
  public record Slot(
      String name,
      String type,
      boolean active,
      Optional<Lsn> restart,
      Optional<Lsn> confirmed,
      Optional<String> database,
      Optional<String> plugin,
      boolean holdsRows,
      boolean lost,
      boolean synchronizedByServer,
      boolean synced) {
    public boolean isPhysical() {
      return type.equals(PHYSICAL);
    }

    /** The position that the leader publishes: the next leader must retain WAL from there. */
    public Optional<Lsn> position() {
      return isPhysical() ? restart : confirmed;
    }
  }

  /**
   * A required physical slot.
   *
   * @param position position to advance the slot to on a replica
   * @param usedElsewhere whether its standby streams from another node
   */
  public record Wanted(Optional<Lsn> position, boolean usedElsewhere) {}

  /**
   * A change of one slot.
   *
   * @param position only for {@link Kind#ADVANCE}
   */
  public record Step(Kind kind, String name, Optional<Lsn> position) {
    /** What happens to the slot. */
    public enum Kind {
      CREATE,
      DROP,
      ADVANCE
    }

    public String sql() {
      return switch (kind) {
        // After a promotion, its job and the cycle may both find the slot missing.
        case CREATE ->
            "SELECT count(pg_create_physical_replication_slot(wanted, true))"
                + " FROM CAST(? AS name) AS wanted WHERE NOT EXISTS (SELECT FROM"
                + " pg_get_replication_slots() WHERE slot_name = wanted"
                + " AND slot_type = 'physical' AND NOT temporary)";
        case DROP -> "SELECT pg_drop_replication_slot(?)";
        case ADVANCE -> "SELECT pg_replication_slot_advance(?, ?::pg_lsn)";
      };
    }

    /** The parameters of {@link #sql}. */
    public List<String> values() {
      return position.map(to -> List.of(name, to.toString())).orElse(List.of(name));
    }
  }

  /**
   * @param wanted physical slots by name
   * @param ignored whether to keep a slot that is not required
   * @param replayed a replica's replay position; empty on the leader
   */
  public static List<Step> steps(
      List<Slot> present,
      SortedMap<String, Wanted> wanted,
      Predicate<Slot> ignored,
      Optional<Lsn> replayed) {
    List<Step> steps = new ArrayList<>();
    Map<String, Slot> byName = new TreeMap<>();
    present.forEach(slot -> byName.put(slot.name(), slot));
    for (Slot slot : present) {
      boolean unwanted = !wanted.containsKey(slot.name()) && !ignored.test(slot);
      if (unwanted && !slot.active()) {
        steps.add(drop(slot.name()));
      }
    }
    wanted.forEach((name, target) -> {
      Slot slot = byName.get(name);
      if (slot == null) {
        steps.add(create(name));
      } else if (slot.isPhysical() && mustBeRecreated(slot, target)) {
        steps.add(drop(name));
        steps.add(create(name));
      } else if (slot.isPhysical()) {
        advance(slot, target.position(), replayed).ifPresent(steps::add);
      }
    });
    return steps;
  }

  /** A slot whose standby streams from another member would retain its old {@code xmin} forever. */
  private static boolean mustBeRecreated(Slot slot, Wanted wanted) {
    return !slot.active() && (slot.lost() || slot.holdsRows() && wanted.usedElsewhere());
  }

  public static Step drop(String name) {
    return new Step(Step.Kind.DROP, name, Optional.empty());
  }

  private static Step create(String name) {
    return new Step(Step.Kind.CREATE, name, Optional.empty());
  }

  private static Optional<Step> advance(Slot slot, Optional<Lsn> target, Optional<Lsn> replayed) {
    if (slot.active() || target.isEmpty() || slot.restart().isEmpty()) {
      return Optional.empty();
    }
    Lsn to = replayed.filter(end -> end.compareTo(target.get()) < 0).orElse(target.get());
    return to.compareTo(slot.restart().get()) > 0
        ? Optional.of(new Step(Step.Kind.ADVANCE, slot.name(), Optional.of(to)))
        : Optional.empty();
  }

  /**
   * Selects slots that the agent must not drop: those synchronized by PostgreSQL, permanent logical
   * slots, and matches of {@code ignore_slots}, in which all properties must match. All slots in
   * maintenance mode.
   *
   * <p>A former primary's own {@code failover} slots are dropped: they never advance on a standby,
   * and PostgreSQL synchronizes no slot whose name is taken.
   *
   * @param logical names of the permanent logical slots on this member
   * @param followsPrimary see {@link #followsPrimary}
   */
  public static Predicate<Slot> ignored(
      DynamicSettings settings, Set<String> logical, boolean followsPrimary) {
    return slot ->
        settings.paused()
            || (slot.synchronizedByServer() && (slot.synced() || !followsPrimary))
            || logical.contains(slot.name())
            || settings.slots().ignored().stream().anyMatch(matcher -> matches(matcher, slot));
  }

  /**
   * Whether the server streams while another member runs as the primary. Until then it may be
   * promoted again and need its own slots.
   */
  public static boolean followsPrimary(StoreView store, String ownName, Server server) {
    return server.isReplica()
        && server.replication().streaming()
        && !store.isLeader(ownName)
        && store.leaderMember().filter(leader -> leader.role() == MemberRole.PRIMARY).isPresent();
  }

  private static boolean matches(Map<String, Object> matcher, Slot slot) {
    return matcher.entrySet().stream()
        .allMatch(property ->
            switch (property.getKey()) {
              case "name" -> slot.name().equals(property.getValue());
              case "type" -> slot.type().equals(property.getValue());
              case "database" -> slot.database().filter(property.getValue()::equals).isPresent();
              case "plugin" -> slot.plugin().filter(property.getValue()::equals).isPresent();
              default -> false;
            });
  }

  /**
   * Slots for present and absent members and the permanent slots; on a replica with their positions
   * on the leader.
   *
   * @param retained slots of members that may be absent
   */
  public static SortedMap<String, Wanted> wanted(
      StoreView store,
      DynamicSettings settings,
      String ownName,
      boolean isLeader,
      Set<String> retained) {
    SortedMap<String, Wanted> wanted = new TreeMap<>();
    boolean retains = settings.slots().memberTtl().isPositive();
    boolean mayBecomeLeader = isLeader || PermanentSlots.keepsPhysical(store, ownName);
    Set<String> always = mayBecomeLeader ? permanent(settings) : Set.of();
    for (Member member : store.membersBut(ownName)) {
      String name = SlotNames.of(member.name());
      boolean streamsHere =
          isLeader ? !streamsElsewhere(store, member, ownName) : streamsFrom(member, ownName);
      boolean isRequired = streamsHere || mayBecomeLeader && retains || always.contains(name);
      if (!member.tags().noStream() && isRequired) {
        Optional<Lsn> position =
            isLeader && streamsHere ? Optional.empty() : position(published(store, name), member);
        wanted.put(name, new Wanted(position, !streamsHere));
      }
    }
    Set<String> others = new TreeSet<>(always);
    others.addAll(mayBecomeLeader && retains ? retained : Set.of());
    for (String name : others) {
      Optional<Lsn> position = isLeader ? Optional.empty() : published(store, name);
      wanted.putIfAbsent(name, new Wanted(position, false));
    }
    wanted.remove(SlotNames.of(ownName));
    return wanted;
  }

  private static boolean streamsFrom(Member member, String name) {
    return member.tags().replicateFrom().filter(name::equals).isPresent();
  }

  private static boolean streamsElsewhere(StoreView store, Member member, String ownName) {
    return member
        .tags()
        .replicateFrom()
        .filter(name ->
            !name.equals(ownName) && !name.equals(member.name()) && store.member(name).isPresent())
        .isPresent();
  }

  private static Optional<Lsn> published(StoreView store, String name) {
    return Optional.ofNullable(store.status().slots().get(name));
  }

  /** The leader's slot does not advance for a member that streams from another member. */
  private static Optional<Lsn> position(Optional<Lsn> published, Member member) {
    boolean isBehind =
        member.tags().replicateFrom().isPresent()
            && member
                .replication()
                .position()
                .filter(own -> published.filter(lsn -> lsn.compareTo(own) >= 0).isEmpty())
                .isPresent();
    return isBehind
        ? member.replication().position()
        : published.or(() -> member.replication().position());
  }

  /** Names of the permanent physical slots for this {@code cluster_type}. */
  private static Set<String> permanent(DynamicSettings settings) {
    String kind = settings.standbyCluster().isPresent() ? "standby" : "primary";
    return settings.slots().permanent().entrySet().stream()
        .filter(slot -> slot.getValue().getOrDefault("type", PHYSICAL).equals(PHYSICAL))
        .filter(slot -> slot.getValue().getOrDefault("cluster_type", kind).equals(kind))
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }
}
