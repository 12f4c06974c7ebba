package dev.ordeal.simulation.postgres;

import dev.ordeal.agent.postgres.slots.LogicalSlots;
import dev.ordeal.agent.postgres.slots.PhysicalSlots;
import dev.ordeal.environment.running.ChangeStream;
import dev.ordeal.names.Lsn;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The logical slots of a data directory. A slot needs the WAL from its confirmed position on;
 * catalog rows, snapshots and invalidation are not simulated.
 */
public final class SimulatedLogicalSlots {
  private record State(LogicalSlots.Wanted slot, long confirmed) {}

  private final SimulatedDataDirectory data;
  private final SortedMap<String, State> slots = new TreeMap<>();
  private final SortedMap<String, State> fetched = new TreeMap<>();
  private boolean accepted;

  SimulatedLogicalSlots(SimulatedDataDirectory data) {
    this.data = data;
  }

  public boolean arePossible() {
    return "logical".equals(data.files().parameters().get("wal_level"));
  }

  /** A new slot begins at the end of the WAL. */
  public void create(LogicalSlots.Wanted slot) {
    slots.put(slot.name(), new State(slot, data.flushed));
  }

  public void drop(String name) {
    slots.remove(name);
  }

  /** A slot never moves back. */
  public void advance(String name, long position) {
    slots.computeIfPresent(
        name,
        (_, old) -> new State(old.slot, Math.max(old.confirmed, Math.min(position, data.flushed))));
  }

  /** Copies slots of {@code leader}, and the WAL that they need. */
  public void fetch(SimulatedLogicalSlots leader, List<String> names) {
    accepted = false;
    fetched.clear();
    fetched.putAll(leader.slots);
    fetched.keySet().retainAll(names);
  }

  /** Lets {@link #install} use the fetched slots; false if there are none. */
  public boolean accept() {
    accepted = !fetched.isEmpty();
    return accepted;
  }

  public void discard() {
    fetched.clear();
  }

  public void install() {
    if (accepted) {
      fetched.forEach(slots::putIfAbsent);
      data.receiveWalFrom(oldest());
    }
    fetched.clear();
  }

  /** The agent's replication origins. */
  public Set<String> origins() {
    return data.tables.origins();
  }

  long oldest() {
    return slots.values().stream().mapToLong(State::confirmed).min().orElse(Long.MAX_VALUE);
  }

  void clear() {
    slots.clear();
    fetched.clear();
  }

  /** The flushed changes after the confirmed position, also those that wait for a standby. */
  QueryResult read(String name) {
    State state = slots.get(name);
    if (state == null) {
      return new QueryResult.Failed("42704", "replication slot \"" + name + "\" does not exist");
    }
    List<ChangeStream.Append> appends = new ArrayList<>();
    Optional<Lsn> end = Optional.empty();
    for (int i = data.wal.indexOf(state.confirmed);
        i < data.wal.size() && data.wal.at(i).end() <= data.flushed;
        i++) {
      end = Optional.of(new Lsn(data.wal.at(i).end()));
      if (data.wal.at(i).change() instanceof WalChange.Append(String writer, long number)) {
        appends.add(new ChangeStream.Append(writer, number));
      }
    }
    return new QueryResult.Changes(new ChangeStream.Batch(appends, end, true, Optional.empty()));
  }

  /** Their rows in {@code pg_replication_slots}. */
  public List<PhysicalSlots.Slot> rows() {
    return slots.values().stream()
        .map(state ->
            new PhysicalSlots.Slot(
                state.slot.name(),
                "logical",
                false,
                Optional.of(new Lsn(state.confirmed)),
                Optional.of(new Lsn(state.confirmed)),
                Optional.of(state.slot.database()),
                Optional.of(state.slot.plugin()),
                false,
                false,
                false,
                false))
        .toList();
  }
}
