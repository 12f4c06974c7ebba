package dev.ordeal.containers.faults;

import dev.ordeal.environment.fault.RevokeLease;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.InjectedFault;
import dev.ordeal.live.probes.StoreProbes;
import java.time.Duration;
import java.util.Optional;

/** Revokes the lease of a node directly at the store and not through a link. */
final class LeaseRevoking {
  private static final Duration LIMIT = Duration.ofSeconds(10);

  private LeaseRevoking() {}

  static AppliedFault apply(FaultContext context, RevokeLease fault) throws FaultUnavailable {
    String key = context.agentKeys().member(fault.node());
    String lease =
        context
            .store()
            .get(key, LIMIT)
            .flatMap(StoreProbes.Entry::lease)
            .orElseThrow(() ->
                new FaultUnavailable(
                    fault.node()
                        + " has no lease, or the store does not answer; both must be running"));
    context.store().revoke(lease, LIMIT);
    return InjectedFault.momentary(
        context.world(),
        fault,
        "lease revoke",
        () ->
            context
                .store()
                .get(key, LIMIT)
                .filter(now -> !now.lease().equals(Optional.of(lease)))
                .map(_ -> "the lease of " + fault.node() + " no longer exists"),
        "for the agents to repair");
  }
}
