package dev.ordeal.simulation.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Reads that wait until a majority has confirmed that this member is still the leader (Ongaro,
 * Consensus: Bridging Theory and Practice, section 6.4). Each append carries the number of the
 * latest read, and each answer to it confirms all reads up to that number.
 */
final class ReadIndex {
  private final int me;
  private final Followers followers;
  private final List<Read> waiting = new ArrayList<>();
  private long latest;

  private record Read(long number, Consumer<Long> then) {}

  ReadIndex(int me, Followers followers) {
    this.me = me;
    this.followers = followers;
  }

  /** The number of the latest read; 0 before the first. */
  long latest() {
    return latest;
  }

  void add(Consumer<Long> then) {
    latest++;
    followers.answered(me, latest);
    waiting.add(new Read(latest, then));
  }

  /** Completes all reads that a majority has confirmed, with the index {@code commit}. */
  void confirm(long commit) {
    if (waiting.isEmpty()) {
      return;
    }
    long confirmed = followers.confirmedReads();
    List<Read> ready = new ArrayList<>();
    waiting.removeIf(read -> read.number() <= confirmed && ready.add(read));
    ready.forEach(read -> read.then().accept(commit));
  }

  /** Drops all reads without an answer: the member is no longer the leader. */
  void clear() {
    waiting.clear();
  }
}
