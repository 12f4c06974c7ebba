package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.policy.replication.PermanentSlots;
import dev.ordeal.agent.policy.replication.ReplicationSources;
import dev.ordeal.world.Task;
import dev.ordeal.world.TaskGroup;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Maintains the permanent logical slots in a task of its own, so that no cycle waits for it. */
final class LogicalSlotTask {
  private final AgentParts parts;
  private final TaskGroup group;
  private final Runnable restart;
  private volatile String lastProblem = "";
  private volatile boolean restartRequested;
  private @Nullable Task task;

  /**
   * @param restart requests a restart of the replica
   */
  LogicalSlotTask(AgentParts parts, TaskGroup group, Runnable restart) {
    this.parts = parts;
    this.group = group;
    this.restart = restart;
  }

  void keep(Observation seen) {
    if (task != null && !task.isDone()) {
      return;
    }
    if (restartRequested) {
      // This observation may be older than the request; the next one is not.
      restartRequested = false;
      return;
    }
    boolean leads =
        (seen.leads() || seen.fromPeers().failsafeAgreed()) && seen.server().isPrimary();
    Optional<Upstream> leader = ReplicationSources.leader(seen);
    boolean follows =
        seen.server().isReplica()
            && leader.isPresent()
            && PermanentSlots.keepsLogical(seen.store(), seen.me(), seen.tags());
    boolean mayKeep =
        !seen.settings().logicalSlots().isEmpty()
            && !seen.settings().paused()
            && seen.knowsSlots()
            && seen.job().isEmpty()
            // Slots that wait for that restart would be copied again, and cause a second one.
            && !seen.wanted().restart()
            && (leads || follows);
    if (mayKeep) {
      task = group.spawn("keep logical slots", () -> keep(seen.store(), leader));
    }
  }

  private void keep(StoreView store, Optional<Upstream> leader) {
    String problem = "";
    try {
      if (parts.postgres().keepLogicalSlots(store, leader)) {
        parts.log().info("restarting the replica to load the logical slots copied from the leader");
        restartRequested = true;
        restart.run();
      }
    } catch (PortFailure e) {
      problem = e.getMessage();
      if (!problem.equals(lastProblem)) {
        parts.log().warning(problem);
      }
    }
    lastProblem = problem;
  }
}
