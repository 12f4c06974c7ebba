package dev.ordeal.containers.faults;

import dev.ordeal.environment.AppliedFault;
import dev.ordeal.environment.FaultUnavailable;
import dev.ordeal.environment.InjectedFault;
import dev.ordeal.environment.NoFaultTarget;
import dev.ordeal.environment.fault.DeleteKeys;
import java.time.Duration;
import java.util.Optional;

/** Deletes keys directly at the store and not through a link. */
final class KeyDeleting {
  private static final Duration LIMIT = Duration.ofSeconds(10);

  private KeyDeleting() {}

  static AppliedFault apply(FaultContext context, DeleteKeys fault) throws FaultUnavailable {
    String keys = context.agentKeys().prefix() + fault.keys().path();
    long deleted =
        context
            .store()
            .deleteBelow(keys, LIMIT)
            .orElseThrow(() ->
                new FaultUnavailable(
                    "the store does not answer; a majority of its members must be running"));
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
}
