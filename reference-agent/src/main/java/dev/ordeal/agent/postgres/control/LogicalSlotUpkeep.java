package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.postgres.slots.LogicalSlotAccess;
import dev.ordeal.agent.postgres.slots.LogicalSlots;
import dev.ordeal.agent.postgres.slots.PhysicalSlots;
import dev.ordeal.names.Lsn;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Runs the plans of {@link LogicalSlots}.
 *
 * <p>A replica's slot must never be ahead of the consumer in the WAL that this replica would
 * continue after a promotion. So it takes only positions that it has replayed, and only from a
 * primary on its own timeline; the key {@code status} may have those of an abandoned one.
 */
public final class LogicalSlotUpkeep {
  /**
   * Slots that can be installed once the replica has replayed {@code timeline} to {@code until}.
   */
  private record Fetched(int timeline, Lsn until) {}

  private final ServerComponents parts;
  private final ServerInspection inspection;
  private final LogicalSlotAccess access;
  private volatile Optional<Fetched> fetched = Optional.empty();
  private volatile SortedSet<String> lost = new TreeSet<>();

  public LogicalSlotUpkeep(
      ServerComponents parts, ServerInspection inspection, LogicalSlotAccess access) {
    this.parts = parts;
    this.inspection = inspection;
    this.access = access;
  }

  /** As of the last {@link #lead}; empty unless the server is a primary. */
  public SortedSet<String> lost() {
    return inspection.last().filter(Server::isPrimary).isPresent() ? lost : new TreeSet<>();
  }

  /**
   * An error for one slot does not prevent the creation of others.
   *
   * @param publish adds a slot's name to the key {@code status}
   */
  public void lead(StoreView store, Consumer<String> publish) {
    discard();
    List<SQLException> failures = new ArrayList<>();
    try {
      LogicalSlots.LeaderPlan plan =
          LogicalSlots.onLeader(
              parts.queries().slots(), wanted(), access.origins(), store.status().slots().keySet());
      lost = plan.lost();
      for (String origin : plan.toRecord()) {
        access.createOrigin(origin);
      }
      for (String origin : plan.toForget()) {
        access.dropOrigin(origin);
      }
      for (LogicalSlots.Wanted slot : plan.toCreate()) {
        try {
          access.create(
              slot,
              () -> {
                publish.accept(slot.name());
                access.createOrigin(slot.origin());
              });
        } catch (SQLException e) {
          failures.add(e);
        }
      }
    } catch (SQLException e) {
      failures.add(e);
    }
    if (!failures.isEmpty()) {
      throw failure(failures.getFirst());
    }
  }

  /** Returns whether copied slots need a restart. */
  public boolean follow(StoreView store, Upstream leader) {
    lost = new TreeSet<>();
    try {
      LogicalSlots.ReplicaPlan plan = LogicalSlots.onReplica(parts.queries().slots(), wanted());
      for (String name : plan.toDrop()) {
        parts.queries().change(PhysicalSlots.drop(name));
      }
      Optional<Server.Wal> wal =
          inspection.last().filter(server -> server.replication().streaming()).map(Server::wal);
      Optional<Integer> timeline = wal.flatMap(Server.Wal::timeline);
      Optional<Lsn> replayed = wal.flatMap(Server.Wal::replayed);
      if (timeline.isEmpty() || replayed.isEmpty() || !hasWork(plan, store)) {
        return false;
      }
      LogicalSlotAccess.OfLeader there = access.read(leader);
      if (there.timeline() != timeline.get()) {
        return false;
      }
      for (var slot : plan.toAdvance().entrySet()) {
        Lsn to =
            LogicalSlots.position(there.slots(), slot.getKey())
                .map(position -> Collections.min(List.of(position, replayed.get())))
                .orElse(slot.getValue());
        if (to.compareTo(slot.getValue()) > 0) {
          access.advance(slot.getKey(), to);
        }
      }
      return hasLogicalWalLevel() && copy(leader, there, plan.toCopy(), replayed.get());
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  /** Spares the leader a connection while its consumers are idle. */
  private static boolean hasWork(LogicalSlots.ReplicaPlan plan, StoreView store) {
    return !plan.toCopy().isEmpty()
        || plan.toAdvance().entrySet().stream()
            .anyMatch(slot ->
                store
                        .status()
                        .slots()
                        .getOrDefault(slot.getKey().name(), slot.getValue())
                        .compareTo(slot.getValue())
                    > 0);
  }

  private boolean copy(
      Upstream leader,
      LogicalSlotAccess.OfLeader there,
      List<LogicalSlots.Wanted> missing,
      Lsn replayed)
      throws SQLException {
    List<LogicalSlots.Wanted> slots =
        missing.stream()
            .filter(slot -> LogicalSlots.position(there.slots(), slot).isPresent())
            .toList();
    if (slots.isEmpty()) {
      discard();
      return false;
    }
    if (fetched.filter(it -> it.timeline == there.timeline()).isEmpty()) {
      fetched = Optional.empty();
      LogicalSlotAccess.OfLeader after =
          access.fetch(leader, slots.stream().map(LogicalSlots.Wanted::name).toList(), replayed);
      List<Lsn> positions =
          slots.stream().flatMap(it -> LogicalSlots.position(after.slots(), it).stream()).toList();
      if (after.timeline() == there.timeline() && positions.size() == slots.size()) {
        fetched = Optional.of(new Fetched(after.timeline(), Collections.max(positions)));
      }
    }
    if (fetched.filter(it -> it.until.compareTo(replayed) <= 0).isEmpty()) {
      return false;
    }
    fetched = Optional.empty();
    return access.installAtNextStart();
  }

  /** Their WAL may take much space. */
  private void discard() {
    if (fetched.isPresent()) {
      fetched = Optional.empty();
      access.discard();
    }
  }

  /** With a lower {@code wal_level}, a server that has logical slots refuses to start. */
  private boolean hasLogicalWalLevel() {
    return parts.configuration().parameter("wal_level").filter("logical"::equals).isPresent();
  }

  private List<LogicalSlots.Wanted> wanted() {
    return LogicalSlots.wanted(parts.configuration().dynamic());
  }

  private static PortFailure failure(SQLException cause) {
    return new PortFailure.Unavailable(
        "could not update the logical replication slots: " + cause.getMessage(), cause);
  }
}
