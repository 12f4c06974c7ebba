package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.ClusterRecord;
import dev.ordeal.world.TaskGroup;

/**
 * Saves this node's {@link ClusterRecord} in a task of its own, so that no cycle waits for the
 * disk.
 */
final class RecordKeeper {
  private final AgentParts parts;
  private final TaskGroup group;
  private volatile ClusterRecord wanted;
  private volatile ClusterRecord saved;
  private volatile boolean failureLogged;
  private boolean saving;

  RecordKeeper(AgentParts parts, TaskGroup group, ClusterRecord saved) {
    this.parts = parts;
    this.group = group;
    this.wanted = saved;
    this.saved = saved;
  }

  /** Returns at once. After a failure, the next call tries again. */
  synchronized void keep(ClusterRecord record) {
    wanted = record;
    if (!saving && !record.equals(saved)) {
      saving = true;
      group.spawnDedicated("save the cluster record", this::run);
    }
  }

  private void run() {
    boolean succeeded = false;
    try {
      ClusterRecord record = wanted;
      parts.postgres().saveRecord(record);
      saved = record;
      succeeded = true;
    } catch (PortFailure e) {
      if (!failureLogged) {
        parts.log().warning(e.getMessage());
      }
    } finally {
      failureLogged = !succeeded;
      ended(succeeded);
    }
  }

  private synchronized void ended(boolean succeeded) {
    saving = false;
    if (succeeded) {
      keep(wanted);
    }
  }
}
