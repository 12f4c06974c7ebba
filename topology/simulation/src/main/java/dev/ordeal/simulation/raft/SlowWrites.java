package dev.ordeal.simulation.raft;

/**
 * Simulates the time that a store member's log takes to reach a slow disk. One fsync runs at a
 * time, the next one takes along all that was written meanwhile.
 */
final class SlowWrites {
  private long extraNanos;

  /** When the latest fsync that has begun did so, and when it ends. */
  private long begin;

  private long end;

  /** When the fsync after that ends; the same as {@link #end} if none is due. */
  private long nextEnd;

  /** Adds {@code nanos} to every fsync from now on. */
  void slow(long nanos) {
    extraNanos = nanos;
  }

  long extraNanos() {
    return extraNanos;
  }

  /**
   * The time until something that is written now is on the disk.
   *
   * @param fsync what an fsync takes on a disk of usual speed
   */
  long untilWritten(long now, long fsync) {
    proceedTo(now);
    if (extraNanos == 0 && now >= end) {
      return fsync;
    }
    if (now >= end) {
      begin = now;
      end = now + fsync + extraNanos;
      nextEnd = end;
    } else if (nextEnd == end) {
      nextEnd = end + fsync + extraNanos;
    }
    return nextEnd - now;
  }

  /** The time until the member sends again; what it sends as a write begins goes out at once. */
  long untilSent(long now) {
    proceedTo(now);
    return now > begin && now < end ? end - now : 0;
  }

  private void proceedTo(long now) {
    if (now >= end && nextEnd > end) {
      begin = end;
      end = nextEnd;
    }
  }
}
