package dev.ordeal.simulation;

import static dev.ordeal.environment.running.InjectedFault.effectIf;

import dev.ordeal.environment.fault.DeleteKeys;
import dev.ordeal.environment.fault.RevokeLease;
import dev.ordeal.environment.fault.StoreSnapshot;
import dev.ordeal.environment.fault.WriteKey;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.InjectedFault;
import dev.ordeal.environment.running.NoFaultTarget;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.agent.SimulatedAgent;
import dev.ordeal.simulation.store.StoreInspection;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** Faults that change the contents of the simulated store. */
final class StoreFaults {
  private static final Duration WRITE_LIMIT = Duration.ofSeconds(2);

  private final SimulatedCluster cluster;
  private Optional<Runnable> restore = Optional.empty();

  StoreFaults(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  AppliedFault revoke(RevokeLease fault) throws FaultUnavailable {
    String key = SimulatedAgent.memberKey(cluster.plan(), fault.node());
    OptionalLong lease = cluster.store().revokeLeaseOf(key);
    if (lease.isEmpty()) {
      throw new FaultUnavailable(fault.node() + " has no lease, or the store has no leader");
    }
    return InjectedFault.momentary(
        cluster.world(),
        fault,
        "lease revoke",
        () ->
            effectIf(
                cluster.store().hasForgotten(lease.getAsLong()),
                "the lease of " + fault.node() + " no longer exists"),
        "for the agents to repair");
  }

  AppliedFault delete(DeleteKeys fault) throws FaultUnavailable {
    String keys = SimulatedAgent.prefix(cluster.plan()) + fault.keys().path();
    int deleted = cluster.store().deleteBelow(keys);
    if (deleted == 0) {
      throw new NoFaultTarget("there is no key " + keys + ", or the store has no leader");
    }
    return InjectedFault.momentary(
        cluster.world(),
        fault,
        "range delete",
        () -> Optional.of("the store has deleted " + deleted + " keys"),
        "for the agents to repair");
  }

  AppliedFault write(WriteKey fault) throws FaultUnavailable {
    String key = SimulatedAgent.prefix(cluster.plan()) + fault.key();
    StoreInspection store = cluster.store().inspect(cluster.judge());
    NodeName leader = store.leader(WRITE_LIMIT).orElseThrow(StoreFaults::noLeader);
    if (store.write(leader, key, fault.value(), WRITE_LIMIT) != Reach.ANSWERED) {
      throw noLeader();
    }
    return InjectedFault.momentary(
        cluster.world(),
        fault,
        "put",
        () -> Optional.of("the store has confirmed the write"),
        "for the agents to repair");
  }

  AppliedFault snapshot(StoreSnapshot fault) throws FaultUnavailable {
    switch (fault.use()) {
      case TAKE -> {
        if (!cluster.store().hasLeader()) {
          throw noLeader();
        }
        restore = Optional.of(cluster.store().snapshot());
      }
      case RESTORE ->
          restore
              .orElseThrow(
                  () -> new NoFaultTarget("no snapshot was taken; add `store-snapshot: take`"))
              .run();
    }
    String effect =
        fault.use() == StoreSnapshot.Use.TAKE
            ? "the snapshot was taken"
            : "all members start from the snapshot";
    return InjectedFault.momentary(
        cluster.world(),
        fault,
        "a copy of the log",
        () -> Optional.of(effect),
        "for the agents to repair");
  }

  private static NoFaultTarget noLeader() {
    return new NoFaultTarget("the store has no leader that answers");
  }
}
