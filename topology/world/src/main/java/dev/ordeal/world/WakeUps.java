package dev.ordeal.world;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A queue, by (time, sequence), of what is due at later instants: actions ({@link Runnable}) and
 * the timeouts of waits ({@link Waiter}). It is the busiest structure of a simulated world. Usually
 * it has a few dozen actions, and a new one is due soon, so the next actions are in a sorted array,
 * the first at its end: polling is free, and adding moves few entries. Further actions are in a
 * heap. Timeouts have a heap of their own, since most are removed before they are due.
 *
 * <p>One {@link java.util.PriorityQueue} for everything costs at least 10 % more CPU time in the
 * scenario of {@code scenarios/benchmarks/measure --simulation}.
 */
final class WakeUps {
  private static final int NEAR = 256;

  /** Time and sequence of each action, side by side. */
  private final long[] keys = new long[2 * NEAR];

  private final @Nullable Object[] entries = new @Nullable Object[NEAR];
  private final WakeUpHeap far = new WakeUpHeap();
  private final WakeUpHeap timeouts = new WakeUpHeap();
  private int near;

  int size() {
    return near + far.size() + timeouts.size();
  }

  /** Adds the timeout of a wait, which has none yet. */
  void add(long time, long sequence, Waiter waiter) {
    timeouts.add(time, sequence, waiter);
  }

  /**
   * @param sequence higher than that of every entry added before
   */
  void add(long time, long sequence, Runnable added) {
    if (!far.isEmpty() && !far.isAfter(time, sequence)) {
      far.add(time, sequence, added);
      return;
    }
    if (near == NEAR) {
      moveToHeap(NEAR / 2);
      add(time, sequence, added);
      return;
    }
    int at = near++;
    // The new entry comes after all that have the same time.
    while (at > 0 && keys[2 * at - 2] <= time) {
      keys[2 * at] = keys[2 * at - 2];
      keys[2 * at + 1] = keys[2 * at - 1];
      entries[at] = entries[at - 1];
      at--;
    }
    keys[2 * at] = time;
    keys[2 * at + 1] = sequence;
    entries[at] = added;
  }

  /** The time of the first entry; {@link Long#MAX_VALUE} if there is none. */
  long firstTime() {
    long action = firstActionTime();
    return timeouts.isEmpty() ? action : Math.min(action, timeouts.firstTime());
  }

  private long firstActionTime() {
    if (near == 0) {
      refillFromHeap();
    }
    return near == 0 ? Long.MAX_VALUE : keys[2 * near - 2];
  }

  /** Removes and returns the first entry; null if there is none. */
  @Nullable Object poll() {
    long action = firstActionTime();
    if (!timeouts.isEmpty() && (near == 0 || !timeouts.isAfter(action, keys[2 * near - 1]))) {
      return timeouts.poll();
    }
    if (near == 0) {
      return null;
    }
    Object first = entries[--near];
    entries[near] = null;
    return first;
  }

  /** Removes the timeout of a wait, if it has one. */
  void remove(Waiter waiter) {
    if (waiter.heapIndex >= 0) {
      timeouts.remove(waiter);
    }
  }

  /** Removes the timeout of a wait, which must have one; returns its time. */
  long removeTimeout(Waiter waiter) {
    long time = timeouts.timeOf(waiter);
    timeouts.remove(waiter);
    return time;
  }

  /** Moves the {@code count} last actions of the array to the heap. */
  private void moveToHeap(int count) {
    for (int i = 0; i < count; i++) {
      Object last = entries[i];
      if (last != null) {
        far.add(keys[2 * i], keys[2 * i + 1], last);
      }
    }
    near -= count;
    System.arraycopy(keys, 2 * count, keys, 0, 2 * near);
    System.arraycopy(entries, count, entries, 0, near);
    Arrays.fill(entries, near, near + count, null);
  }

  /** Refills the empty array with the first actions of the heap. */
  private void refillFromHeap() {
    int count = Math.min(NEAR / 2, far.size());
    for (int at = count - 1; at >= 0; at--) {
      keys[2 * at] = far.firstTime();
      keys[2 * at + 1] = far.firstSequence();
      entries[at] = far.poll();
    }
    near = count;
  }
}
