package dev.ordeal.simulation.raft;

import java.util.ArrayList;
import java.util.List;

/**
 * The disk of a member: term, vote, the log from its first entry, and how much of it is applied.
 * Index 0 is before the first entry.
 */
final class RaftDisk<C> {
  long term;
  int votedFor = -1;
  long applied;
  final SlowWrites writes = new SlowWrites();
  private final List<RaftEntry<C>> log = new ArrayList<>();

  /** A disk that has applied {@code entries} and knows nothing later. */
  static <C> RaftDisk<C> restoredFrom(List<RaftEntry<C>> entries) {
    RaftDisk<C> disk = new RaftDisk<>();
    entries.forEach(disk::append);
    disk.applied = disk.last();
    disk.term = disk.termAt(disk.last());
    return disk;
  }

  long last() {
    return log.size();
  }

  long termAt(long index) {
    return index == 0 ? 0 : log.get((int) index - 1).term();
  }

  RaftEntry<C> at(long index) {
    return log.get((int) index - 1);
  }

  void append(RaftEntry<C> entry) {
    log.add(entry);
  }

  /** The entries after {@code index}. */
  List<RaftEntry<C>> after(long index) {
    return index >= log.size() ? List.of() : List.copyOf(log.subList((int) index, log.size()));
  }

  void truncateAfter(long index) {
    log.subList((int) index, log.size()).clear();
  }
}
