package dev.ordeal.environment.fault;

import java.util.List;

/** The Kubernetes operator that manages the cluster does not run. */
public record StopOperator() implements Fault.OnKubernetes {
  @Override
  public FaultType type() {
    return FaultType.STOP_OPERATOR;
  }

  @Override
  public List<String> targets() {
    return List.of("operator");
  }
}
