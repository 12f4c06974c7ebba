package dev.ordeal.containers;

import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.environment.Wait;
import dev.ordeal.environment.running.Operation;
import dev.ordeal.live.machine.Parallel;
import dev.ordeal.live.operations.PatroniManager;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.Optional;

/**
 * Freezes and thaws a whole environment. Leases expire while it is frozen; in maintenance mode the
 * primary keeps running and acquires the leader key again, so that no failover follows.
 */
record EnvironmentFreezer(ContainerEnvironment environment, Wait timeout) {
  private static final Duration PROBE_LIMIT = Duration.ofSeconds(1);

  /** Freezes every container, after every agent has entered maintenance mode. */
  void freeze() {
    maintenance(true);
    Parallel.forEach(environment.containers().all(), MemberContainer::pause);
  }

  /** Thaws every container and ends maintenance mode; the leader stays the same. */
  void thaw() {
    Parallel.forEach(environment.containers().all(), MemberContainer::resume);
    // Queries the agents, because the store may still show a key whose lease has expired.
    timeout.until(
        () -> environment.plan().nodes().stream().anyMatch(this::isLeader),
        "timed out waiting for a primary in the spare environment");
    maintenance(false);
  }

  private boolean isLeader(NodeName node) {
    return environment.probes().agent(node, PROBE_LIMIT).primaryStatus().equals(Optional.of(200));
  }

  private void maintenance(boolean on) {
    PatroniManager operations = environment.clients().patroni();
    String failure =
        "timed out waiting for %s to " + (on ? "enter" : "leave") + " maintenance mode";
    timeout.until(
        () -> operations.perform(new Operation.Maintenance(on), PROBE_LIMIT).accepted(),
        failure.formatted("the spare environment"));
    for (NodeName node : environment.plan().nodes()) {
      timeout.until(
          () -> operations.isPaused(node, PROBE_LIMIT).equals(Optional.of(on)),
          failure.formatted(node));
    }
  }
}
