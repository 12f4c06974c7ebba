package dev.ordeal.engine;

import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.Waiting;
import dev.ordeal.environment.plan.Replication;
import dev.ordeal.environment.running.Operation;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.environment.running.Probes.ClusterView;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Moves the leadership to the node that a scenario names as {@code first-leader}, before anything
 * is observed.
 */
final class FirstLeader {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Duration PROBE_LIMIT = Duration.ofSeconds(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private FirstLeader() {}

  /**
   * @throws EnvironmentFailed if the agents refuse it, or the cluster does not settle
   */
  static void establish(RunContext run, TargetResolver resolver, NodeName wanted) {
    try (var _ = Waiting.begin(run.world(), wanted + " to become the first leader")) {
      NodeName leader =
          resolver.awaitLeader().orElseThrow(() -> new EnvironmentFailed(resolver.whyNoLeader()));
      if (leader.equals(wanted)) {
        return;
      }
      if (run.environment().plan().agent().configuration().containsKey("slots")) {
        awaitLogicalSlots(run, resolver, leader, wanted);
      }
      // In synchronous mode, only a failover may go to another standby. Nothing is being written.
      ClusterView view = resolver.cluster();
      boolean isEligible =
          run.environment().plan().replication().mode() == Replication.Mode.ASYNCHRONOUS
              || view.synchronousStandbys().contains(wanted);
      var answer =
          run.environment()
              .operations()
              .perform(
                  isEligible
                      ? new Operation.Switchover(leader, Optional.of(wanted))
                      : new Operation.Failover(wanted),
                  LIMIT);
      if (!answer.accepted()) {
        throw new EnvironmentFailed(
            "could not make %s the first leader: %s".formatted(wanted, answer.text().strip()));
      }
      boolean leads =
          run.interruption()
              .await(
                  () -> resolver.cluster().leader().equals(Optional.of(wanted)),
                  POLL_INTERVAL,
                  LIMIT);
      if (!leads || !new Settling(run, resolver, false).settle(LIMIT).isMet()) {
        throw new EnvironmentFailed("the cluster did not settle under its first leader " + wanted);
      }
    }
  }

  /** A new replica restarts to load the leader's logical slots, and cannot take over meanwhile. */
  private static void awaitLogicalSlots(
      RunContext run, TargetResolver resolver, NodeName leader, NodeName wanted) {
    Probes probes = run.environment().probes();
    BooleanSupplier loaded =
        () ->
            probes
                .logicalSlots(leader, PROBE_LIMIT)
                .flatMap(all ->
                    probes.logicalSlots(wanted, PROBE_LIMIT).filter(own -> own.containsAll(all)))
                .isPresent();
    if (!run.interruption().await(loaded, POLL_INTERVAL, LIMIT)) {
      throw new EnvironmentFailed(
          "could not confirm that %s has loaded the logical slots of %s; see the logs of both"
              .formatted(wanted, leader));
    }
    if (!new Settling(run, resolver, false).settle(LIMIT).isMet()) {
      throw new EnvironmentFailed(
          "the cluster did not settle after " + wanted + " loaded its slots");
    }
  }
}
