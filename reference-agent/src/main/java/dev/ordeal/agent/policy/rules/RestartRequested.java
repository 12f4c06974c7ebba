package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.replication.ReplicationSources;
import dev.ordeal.agent.policy.synchronous.SynchronousStandbyExit;
import dev.ordeal.agent.policy.synchronous.SynchronousSteps;
import dev.ordeal.agent.policy.takeover.Suspicion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Carries out {@code POST /restart}; for a synchronous standby see {@link SynchronousStandbyExit}.
 */
final class RestartRequested extends Rule {
  RestartRequested() {
    super(
        "restart-wanted",
        "On request, restart PostgreSQL (or start it in maintenance mode) and keep the lease. A"
            + " synchronous standby first waits until commits no longer depend on it.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    if (!seen.wanted().restart() || !canBeStarted(seen)) {
      return Optional.empty();
    }
    if (!SynchronousStandbyExit.waits(seen)) {
      Action.Restart restart = restart(seen);
      List<Action> actions =
          new ArrayList<>(
              restart.primary() ? SynchronousSteps.beforeStartAsPrimary(seen) : List.of());
      actions.add(restart);
      return decide("restart in progress", actions);
    }
    return Suspicion.exists(seen)
        ? Optional.empty()
        : decide("restart: waiting until this node is no longer a synchronous standby");
  }

  /**
   * A stopped server can be started on request in maintenance mode only; otherwise it is started
   * anyway.
   */
  private static boolean canBeStarted(Observation seen) {
    Server server = seen.server();
    return server.isRunning()
        || server.state() == ServerState.STARTING
        || server.isDown()
            && server.data().directory() == Server.DataDirectory.VALID
            && seen.settings().paused();
  }

  private static Action.Restart restart(Observation seen) {
    Server server = seen.server();
    if (server.isRunning()) {
      // The observed upstream may be from before a vote.
      boolean mayHaveVoted = seen.settings().failover().fastTimeout().isPresent();
      return new Action.Restart(
          server.isPrimary(),
          mayHaveVoted ? ReplicationSources.upstream(seen) : server.replication().upstream());
    }
    boolean anotherLeads = seen.otherLeader().isPresent();
    return new Action.Restart(
        !server.data().standbySignal() && !anotherLeads, ReplicationSources.upstream(seen));
  }
}
