package dev.ordeal.environment.fault;

import java.util.List;

/** The cluster's store account may still read the leader key, but no longer change it. */
public record RevokeAccess() implements Fault.OnKeys {
  @Override
  public FaultType type() {
    return FaultType.REVOKE_ACCESS;
  }

  @Override
  public List<String> targets() {
    return List.of(DeleteKeys.Keys.LEADER.words());
  }
}
