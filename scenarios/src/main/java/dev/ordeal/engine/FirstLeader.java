package dev.ordeal.engine;

import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.Operation;
import dev.ordeal.environment.Probes.ClusterView;
import dev.ordeal.environment.Waiting;
import dev.ordeal.environment.plan.Replication;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.Optional;

/** Makes the node that a scenario asks for the leader, before anything is observed. */
final class FirstLeader {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private FirstLeader() {}

  /**
   * @throws EnvironmentFailed if the agents refuse it, or the cluster does not settle
   */
  static void establish(RunContext run, TargetResolver resolver, NodeName wanted) {
    try (var _ = Waiting.begin(run.world(), wanted + " to become the first leader")) {
      NodeName leader =
          resolver
              .awaitLeader()
              .orElseThrow(() -> new EnvironmentFailed("no node holds the leader key"));
      if (leader.equals(wanted)) {
        return;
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
}
