package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.policy.replication.PermanentSlots;
import dev.ordeal.agent.policy.replication.ReplicationSources;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.Task;
import dev.ordeal.world.TaskGroup;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Maintains the permanent logical slots in a task of its own, so that no cycle waits for it. */
final class LogicalSlotTask {
  private final AgentParts parts;
  private final TaskGroup group;
  private final Runnable restart;
  private volatile String lastProblem = "";
  private volatile boolean restartRequested;
  private volatile Set<String> reported = Set.of();

  /** Whether records of slots may exist, which a leader removes once no slot is configured. */
  private volatile boolean mayHaveRecords = true;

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
    boolean configured = !seen.settings().logicalSlots().isEmpty();
    boolean mayKeep =
        (configured || leads && mayHaveRecords)
            && !seen.settings().paused()
            && seen.knowsSlots()
            && seen.job().isEmpty()
            // Slots that wait for that restart would be copied again, and cause a second one.
            && !seen.wanted().restart()
            && (leads || follows);
    if (configured) {
      mayHaveRecords = true;
    }
    if (mayKeep) {
      Runnable work = leads ? () -> lead(seen) : () -> follow(seen.store(), leader.orElseThrow());
      task = group.spawn("keep logical slots", () -> logFailure(work));
    }
  }

  private void lead(Observation seen) {
    Map<String, Lsn> created = new TreeMap<>();
    try {
      parts
          .postgres()
          .createLogicalSlots(
              seen.store(),
              name -> {
                created.put(name, SlotPositions.NONE);
                if (!parts.dcs().writeStatus(seen.store().status().withSlots(created), seen.me())) {
                  throw new PortFailure.Refused(
                      "did not create replication slot \""
                          + name
                          + "\": this node is no longer the leader");
                }
              });
      mayHaveRecords = !seen.settings().logicalSlots().isEmpty();
    } finally {
      report(parts.postgres().lostSlots());
    }
  }

  private void report(Set<String> lost) {
    for (String name : lost) {
      if (!reported.contains(name)) {
        parts
            .log()
            .warning(
                "logical replication slot \""
                    + name
                    + "\" is lost, and a new one would skip changes;"
                    + " switch over to a member that has it, or create it with"
                    + " pg_create_logical_replication_slot() and resynchronize its consumer");
      }
    }
    reported = lost;
  }

  private void follow(StoreView store, Upstream leader) {
    reported = Set.of();
    if (parts.postgres().copyLogicalSlots(store, leader)) {
      parts.log().info("restarting the replica to load the logical slots copied from the leader");
      restartRequested = true;
      restart.run();
    }
  }

  private void logFailure(Runnable work) {
    String problem = "";
    try {
      work.run();
    } catch (PortFailure e) {
      problem = e.getMessage();
      if (!problem.equals(lastProblem)) {
        parts.log().warning(problem);
      }
    }
    lastProblem = problem;
  }
}
