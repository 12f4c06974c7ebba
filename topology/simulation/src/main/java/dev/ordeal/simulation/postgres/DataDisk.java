package dev.ordeal.simulation.postgres;

/** The disk of a data directory. Emptying the directory does not change it. */
public final class DataDisk {
  private boolean filled;
  private boolean hasReserve = true;
  private long slowerFsyncNanos;

  /** Fills the disk or frees it. On a freed disk, the agent reserves space again. */
  public void fill(boolean full) {
    filled = full;
    hasReserve |= !full;
  }

  public boolean isFilled() {
    return filled;
  }

  /** On a full disk, frees the agent's reserved space; that suffices until the disk is freed. */
  public void useReserveIfFull() {
    hasReserve &= !filled;
  }

  /** Whether no space is left, not even the agent's reserve. */
  public boolean isFull() {
    return filled && hasReserve;
  }

  /** Adds {@code nanos} to every fsync. */
  public void slow(long nanos) {
    slowerFsyncNanos = nanos;
  }

  public long slowerFsyncNanos() {
    return slowerFsyncNanos;
  }
}
