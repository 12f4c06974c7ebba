package dev.ordeal.environment.running;

import dev.ordeal.environment.fault.Fault;

/** Applies faults to an environment. */
public interface Faults {
  /**
   * Applies {@code fault} and returns once it is in force.
   *
   * @throws FaultUnavailable when it cannot be applied here, with the reason; {@link NoFaultTarget}
   *     if it has no target at this moment
   */
  AppliedFault apply(Fault fault) throws FaultUnavailable;
}
