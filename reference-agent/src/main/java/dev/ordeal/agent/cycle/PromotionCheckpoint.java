package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.synchronous.ExpectedStandbys;
import dev.ordeal.world.Task;
import dev.ordeal.world.TaskGroup;
import org.jspecify.annotations.Nullable;

/**
 * Writes the checkpoint after a promotion, however that ended: diverged members delay their rewind
 * until then.
 */
final class PromotionCheckpoint {
  private final AgentParts parts;
  private final TaskGroup group;
  private final AgentState agentState;
  private @Nullable Task task;

  PromotionCheckpoint(AgentParts parts, TaskGroup group, AgentState agentState) {
    this.parts = parts;
    this.group = group;
    this.agentState = agentState;
  }

  /** Call this after the slots have been created: a checkpoint removes WAL that no slot retains. */
  void beginIfDue(Observation seen) {
    boolean isIdle = task == null || task.isDone();
    if (isIdle
        && seen.server().isPrimary()
        && seen.job().isEmpty()
        && !ExpectedStandbys.delayCheckpoint(seen)
        && !agentState.hasCheckpointAfterPromotion()) {
      CycleChannel cycle = agentState.channel();
      long promotions = agentState.promotions();
      task = group.spawn("checkpoint after promotion", () -> write(cycle, promotions));
    }
  }

  private void write(CycleChannel cycle, long promotions) {
    try {
      parts.postgres().checkpoint();
      cycle.report(new Report.CheckpointWritten(promotions));
    } catch (PortFailure e) {
      parts.log().warning("could not run a checkpoint after the promotion: " + e.getMessage());
    }
  }
}
