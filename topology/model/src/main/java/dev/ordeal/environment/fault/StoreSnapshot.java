package dev.ordeal.environment.fault;

import java.util.List;

/**
 * A snapshot of the store is taken, or all members are restarted from the latest one, with its
 * older keys and revisions. Only the simulation can apply it.
 */
public record StoreSnapshot(Use use) implements Fault.OnKeys {
  /** What is done with the snapshot. */
  public enum Use {
    TAKE,
    RESTORE
  }

  @Override
  public FaultType type() {
    return FaultType.STORE_SNAPSHOT;
  }

  @Override
  public List<String> targets() {
    return List.of(use == Use.TAKE ? "a copy of the keys" : DeleteKeys.Keys.ALL.words());
  }
}
