package dev.ordeal.simulation.etcd;

import java.util.ArrayList;
import java.util.List;

/**
 * The disk of an etcd member: term, vote, the log from its first entry, and the applied state (etcd
 * keeps a snapshot and the log after it). Index 0 is before the first entry.
 */
final class EtcdDisk {
  long term;
  int votedFor = -1;
  long applied;
  final KeyValues keys = new KeyValues();
  final SlowWrites writes = new SlowWrites();
  private final List<RaftEntry> log = new ArrayList<>();

  /** A disk that has applied {@code entries} and knows nothing later. */
  static EtcdDisk restoredFrom(List<RaftEntry> entries) {
    EtcdDisk disk = new EtcdDisk();
    for (RaftEntry entry : entries) {
      disk.append(entry);
      disk.keys.apply(entry.command());
    }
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

  RaftEntry at(long index) {
    return log.get((int) index - 1);
  }

  void append(RaftEntry entry) {
    log.add(entry);
  }

  /** The entries after {@code index}. */
  List<RaftEntry> after(long index) {
    return index >= log.size() ? List.of() : List.copyOf(log.subList((int) index, log.size()));
  }

  void truncateAfter(long index) {
    log.subList((int) index, log.size()).clear();
  }
}
