package dev.ordeal.containers.faults;

import dev.ordeal.environment.fault.DeleteKeys;
import dev.ordeal.environment.fault.WriteKey;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.InjectedFault;
import dev.ordeal.environment.running.NoFaultTarget;
import java.time.Duration;
import java.util.Optional;

/** Deletes and writes keys directly at the store and not through a link. */
final class KeyFaults {
  private static final Duration LIMIT = Duration.ofSeconds(10);

  private KeyFaults() {}

  static AppliedFault delete(FaultContext context, DeleteKeys fault) throws FaultUnavailable {
    String keys = context.agentKeys().prefix() + fault.keys().path();
    long deleted = context.store().deleteBelow(keys, LIMIT).orElseThrow(KeyFaults::noAnswer);
    if (deleted == 0) {
      throw new NoFaultTarget("there is no key " + keys);
    }
    return InjectedFault.momentary(
        context.world(),
        fault,
        "range delete",
        () -> Optional.of("the store has deleted " + deleted + " keys"),
        "for the agents to repair");
  }

  static AppliedFault write(FaultContext context, WriteKey fault) throws FaultUnavailable {
    if (!context.store().put(context.agentKeys().prefix() + fault.key(), fault.value(), LIMIT)) {
      throw noAnswer();
    }
    return InjectedFault.momentary(
        context.world(),
        fault,
        "put",
        () -> Optional.of("the store has confirmed the write"),
        "for the agents to repair");
  }

  private static FaultUnavailable noAnswer() {
    return new FaultUnavailable(
        "the store does not answer; a majority of its members must be running");
  }
}
