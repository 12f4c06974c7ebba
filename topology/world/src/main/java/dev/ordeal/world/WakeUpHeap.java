package dev.ordeal.world;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A binary heap of actions and timeouts, by (time, sequence). The keys are in arrays of their own,
 * so that comparing entries reads no object.
 *
 * <p>Two of {@link java.util.PriorityQueue} instead cost about 3 % more CPU time in the scenario of
 * {@code scenarios/benchmarks/measure --simulation}.
 */
final class WakeUpHeap {
  private @Nullable Object[] entries = new @Nullable Object[16];
  private long[] times = new long[16];
  private long[] sequences = new long[16];
  private int size;

  int size() {
    return size;
  }

  boolean isEmpty() {
    return size == 0;
  }

  /** Whether every entry comes after this key; the heap must not be empty. */
  boolean isAfter(long time, long sequence) {
    return isBefore(time, sequence, 0);
  }

  long firstTime() {
    return times[0];
  }

  long firstSequence() {
    return sequences[0];
  }

  void add(long time, long sequence, Object added) {
    if (size == entries.length) {
      entries = Arrays.copyOf(entries, size * 2);
      times = Arrays.copyOf(times, size * 2);
      sequences = Arrays.copyOf(sequences, size * 2);
    }
    siftUp(size++, time, sequence, added);
  }

  /** Removes and returns the first entry; the heap must not be empty. */
  Object poll() {
    Object first = get(0);
    removeAt(0);
    if (first instanceof Waiter waiter) {
      waiter.heapIndex = -1;
    }
    return first;
  }

  /** The timeout of {@code waiter}, which must be in the heap. */
  long timeOf(Waiter waiter) {
    return times[waiter.heapIndex];
  }

  /** Removes an entry, which must be in the heap. */
  void remove(Waiter removed) {
    removeAt(removed.heapIndex);
    removed.heapIndex = -1;
  }

  private void removeAt(int index) {
    Object last = get(--size);
    entries[size] = null;
    if (index == size) {
      return;
    }
    long time = times[size];
    long sequence = sequences[size];
    if (index > 0 && isBefore(time, sequence, (index - 1) >>> 1)) {
      siftUp(index, time, sequence, last);
    } else {
      siftDown(index, time, sequence, last);
    }
  }

  private boolean isBefore(long time, long sequence, int other) {
    return time != times[other] ? time < times[other] : sequence < sequences[other];
  }

  private void siftUp(int from, long time, long sequence, Object entry) {
    int index = from;
    while (index > 0) {
      int parent = (index - 1) >>> 1;
      if (!isBefore(time, sequence, parent)) {
        break;
      }
      put(index, times[parent], sequences[parent], get(parent));
      index = parent;
    }
    put(index, time, sequence, entry);
  }

  private void siftDown(int from, long time, long sequence, Object entry) {
    int index = from;
    int half = size >>> 1;
    while (index < half) {
      int child = 2 * index + 1;
      if (child + 1 < size && isBefore(times[child + 1], sequences[child + 1], child)) {
        child++;
      }
      if (isBefore(time, sequence, child)) {
        break;
      }
      put(index, times[child], sequences[child], get(child));
      index = child;
    }
    put(index, time, sequence, entry);
  }

  private void put(int index, long time, long sequence, Object entry) {
    entries[index] = entry;
    times[index] = time;
    sequences[index] = sequence;
    if (entry instanceof Waiter waiter) {
      waiter.heapIndex = index;
    }
  }

  private Object get(int index) {
    Object found = entries[index];
    if (found == null) {
      throw new IllegalStateException("the wake-up heap has no entry at index " + index);
    }
    return found;
  }
}
