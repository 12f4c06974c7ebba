package dev.ordeal.containers.engine;

import dev.ordeal.names.NodeName;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** The ext4 file system of one member, on a loop device of a {@link DiskKeeper}. */
public final class BlockDisk {
  public enum State {
    WORKING,
    FROZEN,
    FAILED
  }

  private final DiskKeeper keeper;
  private final NodeName member;
  private final String device;
  private final AtomicLong changes = new AtomicLong();
  private State state = State.WORKING;

  BlockDisk(DiskKeeper keeper, NodeName member, String device) {
    this.keeper = keeper;
    this.member = member;
    this.device = device;
  }

  public DiskKeeper keeper() {
    return keeper;
  }

  /** Its path on the engine's machine. */
  public String device() {
    return device;
  }

  /** Begins a fault, and returns whether it still lasts; empty if the disk has one already. */
  public synchronized Optional<BooleanSupplier> begin(State fault) {
    if (state != State.WORKING) {
      return Optional.empty();
    }
    long change = change(fault == State.FROZEN ? "freeze" : "fail", fault);
    return Optional.of(() -> changes.get() == change);
  }

  /** Discards what was not synced, and fails until {@link #recover}. */
  synchronized void losePower() {
    change("fail", State.FAILED);
  }

  public synchronized void thaw() {
    if (state == State.FROZEN) {
      change("thaw", State.WORKING);
    }
  }

  /** Ends a failure; the member's container must have ended. */
  synchronized void recover() {
    if (state == State.FAILED) {
      change("remount", State.WORKING);
    }
  }

  public void sync() {
    ask("sync");
  }

  /** What happens to a new file: {@code created}, {@code blocked}, or the name of the error. */
  public String probe() {
    return ask("probe");
  }

  public boolean isEmpty() {
    return ask("list").isEmpty();
  }

  void requireAttached() {
    keeper.requireRunning();
  }

  private long change(String action, State next) {
    ask(action);
    state = next;
    return changes.incrementAndGet();
  }

  private String ask(String action) {
    return keeper.ask(action + " " + member);
  }
}
