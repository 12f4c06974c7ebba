package dev.ordeal.simulation.postgres;

import dev.ordeal.agent.policy.model.ClusterRecord;
import java.util.Optional;

/** The disk of a data directory. Emptying the directory does not change it. */
public final class DataDisk {
  private boolean filled;
  private boolean hasReserve = true;
  private long slowerFsyncNanos;
  private Optional<ClusterRecord> record = Optional.empty();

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

  /** Writes or deletes the agent's file beside the data directory. */
  public void saveRecord(Optional<ClusterRecord> latest) {
    record = latest;
  }

  public Optional<ClusterRecord> record() {
    return record;
  }
}
