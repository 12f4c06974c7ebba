package dev.ordeal.simulation.raft;

import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;

/**
 * A leader's progress record of every member, itself included: matched and next index, recent
 * activity, and confirmed reads.
 */
final class Followers {
  private final int me;
  private final int members;
  private final long[] match;
  private final long[] next;
  private final long[] confirmedRead;
  private final boolean[] active;

  Followers(int me, int members) {
    this.me = me;
    this.members = members;
    this.match = new long[members];
    this.next = new long[members];
    this.confirmedRead = new long[members];
    this.active = new boolean[members];
  }

  int majority() {
    return members / 2 + 1;
  }

  /**
   * Resets the progress of all members for a new leader.
   *
   * @param last the last index of the leader's log
   * @param reads the number of the latest read
   */
  void begin(long last, long reads) {
    Arrays.fill(match, 0);
    Arrays.fill(next, last + 1);
    Arrays.fill(active, true);
    Arrays.fill(confirmedRead, reads);
  }

  /** Whether the matched index of {@code member} is still unknown. */
  boolean isProbed(int member) {
    return match[member] == 0;
  }

  /** The index up to which {@code member}'s log is known to match the leader's. */
  long match(int member) {
    return match[member];
  }

  /** The follower with the highest matched index. */
  int longest() {
    return IntStream.range(0, members)
        .filter(member -> member != me)
        .boxed()
        .max(Comparator.comparingLong(this::match))
        .orElseThrow();
  }

  /** The first index not yet sent to {@code member}. */
  long next(int member) {
    return next[member];
  }

  void sentUpTo(int member, long last) {
    next[member] = last + 1;
  }

  /** {@code member} has answered an append that carried the read number {@code reads}. */
  void answered(int member, long reads) {
    active[member] = true;
    confirmedRead[member] = Math.max(confirmedRead[member], reads);
  }

  /** Records a matched index; returns whether it has advanced. */
  boolean matched(int member, long upTo) {
    if (upTo <= match[member]) {
      return false;
    }
    match[member] = upTo;
    next[member] = Math.max(next[member], upTo + 1);
    return true;
  }

  /** {@code member} has rejected an append; its log may match up to {@code hint}. */
  void disagreed(int member, long hint) {
    next[member] = Math.max(1, Math.min(next[member] - 1, hint + 1));
    match[member] = 0;
  }

  /** Whether a majority has answered since the last call. */
  boolean hasQuorum() {
    int seen = 1;
    for (int i = 0; i < members; i++) {
      if (i != me && active[i]) {
        seen++;
      }
      active[i] = false;
    }
    return seen >= majority();
  }

  /** The highest index that is on the disks of a majority. */
  long agreed() {
    return majorityMinimum(match);
  }

  /** The highest read number that a majority has confirmed. */
  long confirmedReads() {
    return majorityMinimum(confirmedRead);
  }

  private long majorityMinimum(long[] each) {
    long[] sorted = each.clone();
    Arrays.sort(sorted);
    return sorted[members - majority()];
  }
}
